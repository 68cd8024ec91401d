package zabsim;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.nio.file.attribute.UserPrincipal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Scanner;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/** Unpacks the simulator from this jar, and runs it with Node. Its side is reports/addons/java/junit/engine.ts. */
final class Engine implements AutoCloseable {

  private static final String MAIN = "dist/bin/junit.cjs";
  private static final String CACHE = "zabsim-engine";
  private static final Set<PosixFilePermission> PRIVATE = PosixFilePermissions.fromString("rwx------");

  private final Path folder;
  private final Process process;
  /** A thread of its own reads the lines, because a timeout of JUnit cannot interrupt that. The last one is empty. */
  private final BlockingQueue<Optional<String>> lines = new LinkedBlockingQueue<>();

  /** The engine writes into the folder. Its processes get these system properties, besides those of the build. */
  Engine(Path folder, List<String> words, Map<String, String> properties) throws IOException {
    this.folder = folder;
    Map<String, String> all = new HashMap<>(properties);
    all.putAll(JacocoAgent.properties(folder));
    Map<String, String> variables = TestJvm.environment(all);
    List<String> command = new ArrayList<>(List.of(Node.find(), unpacked(folder).resolve(MAIN).toString()));
    command.add(folder.toString());
    command.addAll(words);
    ProcessBuilder builder = Node.process(command);
    builder.environment().putAll(variables);
    // A toolchain or an IDE may have chosen a JDK that find-jdk.ts would find nowhere else.
    builder.environment().put("ZABSIM_TEST_JDK", System.getProperty("java.home"));
    process = builder.start();
    Thread reader = new Thread(this::read, "zabsim-progress");
    reader.setDaemon(true);
    reader.start();
  }

  private void read() {
    new Scanner(process.getInputStream(), UTF_8)
      .useDelimiter("\n")
      .forEachRemaining(line -> lines.add(Optional.of(line)));
    lines.add(Optional.empty());
  }

  /** Returns the fields of the next result, which is a line of JSON. All other lines are progress. */
  Map<String, String> next(Consumer<String> progress) {
    try {
      String line = nextLine();
      for (; !line.startsWith("{\""); line = nextLine()) progress.accept(line);
      Map<String, String> result = Json.fieldsOf(line);
      if (result.get("outcome").equals("refused")) throw new IllegalStateException(result.get("headline"));
      return result;
    } catch (InterruptedException error) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("Zabsim was interrupted.", error);
    }
  }

  private String nextLine() throws InterruptedException {
    while (!Build.hasEnded()) {
      Optional<String> line = lines.poll(1, TimeUnit.SECONDS);
      if (line == null) continue;
      if (line.isPresent()) return line.get();
      throw new IllegalStateException(
        "Zabsim's engine has ended with status " + process.waitFor() + ", and without a result."
      );
    }
    throw new IllegalStateException("Zabsim has stopped, because the build has ended.");
  }

  /** The engine ends when its standard input is closed, which the system also does if this JVM is killed. */
  @Override
  public void close() {
    try {
      process.getOutputStream().close();
      process.waitFor();
      JacocoAgent.collect(folder);
    } catch (InterruptedException error) {
      Thread.currentThread().interrupt();
    } catch (IOException error) {
      throw new UncheckedIOException(error);
    }
  }

  /** The folder of the build stands in for a cache that cannot be used. */
  private static Path unpacked(Path folderOfCheck) throws IOException {
    try {
      return unpackInto(Build.IS_ON_WINDOWS ? cacheOnWindows() : cacheOf(Files.getOwner(folderOfCheck)));
    } catch (IOException unusable) {
      return unpackInto(folderOfCheck.resolveSibling("engine"));
    }
  }

  /** Windows has no POSIX rights, and closes this folder to other users by itself. */
  private static Path cacheOnWindows() throws IOException {
    Path caches = Path.of(System.getenv().getOrDefault("LOCALAPPDATA", ""));
    if (!caches.isAbsolute()) throw new IOException("LOCALAPPDATA names no folder");
    return caches.resolve(CACHE);
  }

  /** The cache holds code that will run, so this throws if another user could write it. */
  private static Path cacheOf(UserPrincipal user) throws IOException {
    Path given = Path.of(System.getenv().getOrDefault("XDG_CACHE_HOME", ""));
    Path caches = given.isAbsolute() ? given : Path.of(Node.HOME, ".cache");
    Path cache = caches.resolve(CACHE);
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
    if (has(file, content)) return;
    // Files.createTempFile needs SecureRandom, which crashes the JVM under Wine 8.
    String name = "draft-" + ProcessHandle.current().pid() + "-" + Long.toHexString(new Random().nextLong());
    Path draft = Files.createFile(Files.createDirectories(file.getParent()).resolve(name));
    try {
      Files.move(Files.write(draft, content), file, StandardCopyOption.ATOMIC_MOVE);
    } catch (IOException error) {
      // Windows replaces no open file, and a parallel test may just have written and opened this one.
      if (!has(file, content)) throw error;
    } finally {
      Files.deleteIfExists(draft);
    }
  }

  private static boolean has(Path file, byte[] content) throws IOException {
    return Files.exists(file) && Arrays.equals(Files.readAllBytes(file), content);
  }

  private static InputStream resource(String name) {
    InputStream stream = Engine.class.getResourceAsStream(name);
    if (stream == null) throw new IllegalStateException("The jar zabsim-junit lacks its file zabsim/" + name + ".");
    return stream;
  }
}
