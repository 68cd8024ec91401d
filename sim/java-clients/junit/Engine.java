package zabsim;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.nio.file.attribute.UserPrincipal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Scanner;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/** Unpacks the simulator from this jar, and runs it with Node. Its side is reports/cli/junit/check.ts. */
final class Engine {

  private static final String MAIN = "dist/reports/cli/junit/main.js";
  private static final Set<PosixFilePermission> PRIVATE = PosixFilePermissions.fromString("rwx------");

  private Engine() {}

  /** Returns the fields of the result. The engine writes into the folder, and prints its progress. */
  static Map<String, String> run(
    Path folder,
    List<String> words,
    Map<String, String> variables,
    Consumer<String> progress
  ) throws IOException {
    if (File.separatorChar != '/') throw new IllegalStateException("Zabsim needs Linux or macOS; on Windows, use WSL.");
    List<String> command = new ArrayList<>(List.of(Node.find(), unpacked(folder).resolve(MAIN).toString()));
    command.add(folder.toString());
    command.addAll(words);
    ProcessBuilder builder = Node.process(command);
    builder.environment().putAll(variables);
    int status = await(builder.start(), progress);
    Path result = folder.resolve("result.json");
    if (Files.exists(result)) return Json.fieldsOf(Files.readString(result));
    throw new IllegalStateException("Zabsim's engine has ended with status " + status + ", and without a result.");
  }

  /** The engine ends when its standard input is closed, which the system also does if this JVM is killed. */
  private static int await(Process engine, Consumer<String> progress) throws IOException {
    // A timeout of JUnit cannot interrupt a thread that reads from a pipe.
    Scanner lines = new Scanner(engine.getInputStream(), UTF_8).useDelimiter("\n");
    Thread reader = new Thread(() -> lines.forEachRemaining(progress), "zabsim-progress");
    reader.setDaemon(true);
    reader.start();
    try {
      while (!engine.waitFor(1, TimeUnit.SECONDS)) {
        if (Build.hasEnded()) throw new IllegalStateException("Zabsim has stopped, because the build has ended.");
      }
      reader.join();
      return engine.exitValue();
    } catch (InterruptedException error) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("Zabsim was interrupted.", error);
    } finally {
      engine.getOutputStream().close();
    }
  }

  /** The folder of the build stands in for a cache that cannot be used. */
  private static Path unpacked(Path folderOfCheck) throws IOException {
    try {
      return unpackInto(cacheOf(Files.getOwner(folderOfCheck)));
    } catch (IOException unusable) {
      return unpackInto(folderOfCheck.resolveSibling("engine"));
    }
  }

  /** The cache holds code that will run, so this throws if another user could write it. */
  private static Path cacheOf(UserPrincipal user) throws IOException {
    Path given = Path.of(System.getenv().getOrDefault("XDG_CACHE_HOME", ""));
    Path caches = given.isAbsolute() ? given : Node.HOME.resolve(".cache");
    Path cache = caches.resolve("zabsim-engine");
    // Under sudo, the home folder may be that of another user.
    if (Files.getOwner(Files.exists(caches) ? caches : caches.getParent()).equals(user)) {
      if (!Files.exists(cache)) Files.createDirectories(cache, PosixFilePermissions.asFileAttribute(PRIVATE));
      boolean isPrivate = Files.getPosixFilePermissions(cache, NOFOLLOW_LINKS).equals(PRIVATE);
      if (isPrivate && Files.getOwner(cache).equals(user)) return cache;
    }
    throw new IOException(cache + " is not private");
  }

  /** Each check compares all files, and replaces each wrong one in one step. So parallel tests need no lock. */
  private static Path unpackInto(Path parent) throws IOException {
    try (
      InputStream version = resource("version.txt");
      ZipInputStream zip = new ZipInputStream(resource("engine.zip"))
    ) {
      Path engine = parent.resolve(new String(version.readAllBytes(), UTF_8));
      for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
        if (!entry.isDirectory()) restore(engine.resolve(entry.getName()), zip.readAllBytes());
      }
      return engine;
    }
  }

  private static void restore(Path file, byte[] content) throws IOException {
    if (Files.exists(file) && Arrays.equals(Files.readAllBytes(file), content)) return;
    Path draft = Files.createTempFile(Files.createDirectories(file.getParent()), "draft", null);
    try {
      Files.move(Files.write(draft, content), file, StandardCopyOption.ATOMIC_MOVE);
    } finally {
      Files.deleteIfExists(draft);
    }
  }

  private static InputStream resource(String name) {
    InputStream stream = Engine.class.getResourceAsStream(name);
    if (stream == null) throw new IllegalStateException("The jar zabsim-junit lacks its file zabsim/" + name + ".");
    return stream;
  }
}
