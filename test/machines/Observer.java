import java.io.File;
import java.io.FileOutputStream;
import java.io.IOException;
import java.net.ServerSocket;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.StandardWatchEventKinds;
import java.util.List;
import java.util.TreeMap;

/** Prints what it can see of its machine, and lets each answer change its run. */
public class Observer {

  static void see(String name, Object value) throws InterruptedException {
    String text = String.valueOf(value).replace('\\', '/').replace("C:", "");
    System.out.println(name + " " + text);
    Thread.sleep(Math.floorMod(text.hashCode(), 200));
  }

  /** The loop is so long that the JVM compiles it. */
  static boolean isMathStrict() {
    for (double x = 0.001; x < 100; x += 0.001) {
      if (Math.pow(1.6, x) != StrictMath.pow(1.6, x) || Math.exp(x) != StrictMath.exp(x)) return false;
      if (Math.log(x) != StrictMath.log(x) || Math.tanh(x) != StrictMath.tanh(x)) return false;
    }
    return true;
  }

  public static void main(String[] arguments) throws Exception {
    see("strict", isMathStrict());
    TreeMap<Object, Object> properties = new TreeMap<>(System.getProperties());
    properties.keySet().removeAll(List.of("java.home", "path.separator"));
    see("properties", properties.toString().replace("\n", ""));
    see("version", Runtime.version());
    see("line", String.format("%,.1f%n", 1234.5).replace("\n", "LF"));
    Path file = Files.createDirectories(Path.of("data", "deep".repeat(55))).resolve("grün-锁.txt");
    see("new", Files.notExists(file) && !new File("a*b").exists());
    Files.writeString(file, "x");
    // The next run must not find these files, although they stay open.
    new FileOutputStream("data/B").write(1);
    see("locked", FileChannel.open(Path.of("data/a"), StandardOpenOption.CREATE, StandardOpenOption.WRITE).tryLock());
    see("folder", List.of(new File("data").getCanonicalPath(), Path.of("data").toRealPath()));
    see("parent", Files.isDirectory(Path.of("").toAbsolutePath().getParent()));
    see("names", List.of(file.getParent().toFile().list()));
    see("order", Files.list(Path.of("data")).limit(2).toList());
    see("time", Files.getLastModifiedTime(Files.move(file, Path.of("moved"))));
    see("temporary", List.of(Files.createTempFile("a", "b"), File.createTempFile("abc", "d")));
    see("reuses", new ServerSocket(0).getReuseAddress());
    try (var watcher = file.getFileSystem().newWatchService()) {
      see(
        "watched",
        Path.of("data").toAbsolutePath().register(watcher, StandardWatchEventKinds.ENTRY_CREATE).watchable()
      );
    }
    try {
      new FileOutputStream("missing/file").close();
    } catch (IOException e) {
      see("error", e.getMessage());
    }
    System.exit(0);
  }
}
