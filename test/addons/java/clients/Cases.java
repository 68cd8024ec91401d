import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import org.apache.zookeeper.*;
import org.slf4j.LoggerFactory;
import org.slf4j.MarkerFactory;
import zabsim.Sim;

/** Small programs with ZooKeeper's own client. A comment names each line that a test looks for. */
class Cases {

  static ZooKeeper connect() throws Exception {
    CountDownLatch connected = new CountDownLatch(1);
    ZooKeeper zk = new ZooKeeper(Sim.connectString(), 4000, event -> connected.countDown());
    connected.await();
    return zk;
  }

  static void start(String name, Callable<?> work) {
    new Thread(new FutureTask<>(work), name).start();
  }
}

/** It does not know Zabsim. */
class Plain {

  public static void main(String[] args) throws Exception {
    ZooKeeper zk = new ZooKeeper(args[0].substring("--servers=".length()), 4000, event -> {});
    byte[] data = args[2].repeat(Integer.parseInt(args[3])).getBytes("UTF-8");
    zk.create("/" + args[1], data, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
    System.out.println(zk.getData("/" + args[1], false, null).length);
  }
}

/** Prints a count, the second of its wall clock, and whether it is connected. It exits at the count of its argument. */
class Ticker {

  static int count;

  public static void main(String[] args) throws Exception {
    Runtime.getRuntime().addShutdownHook(new Thread(() -> System.err.println("hook")));
    for (ZooKeeper zk = Cases.connect(); ; Thread.sleep(2000)) {
      if (List.of(args).contains("" + count)) System.exit(3);
      Sim.report("tick");
      long second = (System.currentTimeMillis() / 1000) % 3600;
      System.out.println(count++ + "@" + second + (zk.getState().isConnected() ? "" : " alone"));
    }
  }
}

/** Each argument is a call. */
class Script {

  public static void main(String[] calls) throws Exception {
    ZooKeeper zk = Cases.connect();
    for (String call : calls) {
      switch (call) {
        case "enter" -> Sim.enter("s");
        case "enterWithOverlap" -> Sim.enter("s", Duration.ofSeconds(2));
        case "lock" -> lock(zk);
        case "unlock" -> zk.delete("/lock", -1);
        case "fence" -> Sim.useToken("r", zk.exists("/lock", false).getCzxid());
        case "leave" -> Sim.leave("s");
        case "sleep" -> Thread.sleep(1000);
        case "within" -> Sim.within(Duration.ofSeconds(2), "s"); // the deadline
        case "always" -> Sim.alwaysWithin(Duration.ofSeconds(2), "s");
        case "group" -> Sim.group("s-*");
        case "noRival" -> Sim.needsNoRival("s-worker*");
        case "shared", "own" -> {
          String section = call.equals("own") ? "s-worker" + Sim.name() : "s-all";
          Sim.enter(section);
          Thread.sleep(1000);
          Sim.leave(section);
        }
        case "report" -> Sim.report("s", List.of(1, "ä"));
        case "somebody" -> Sim.somebodyWithin(Duration.ofSeconds(2), "s");
        case "heartbeat" -> Cases.start("heartbeat", () -> {
          for (; ; Thread.sleep(100)) zk.exists("/", false);
        });
        case "block" -> zk.sync("/", (code, path, context) -> new Semaphore(0).acquireUninterruptibly(), null); // blocks
        case "mismatch" -> LoggerFactory.getLogger("library").error("in a watcher", new NoSuchMethodError("gone"));
        case "optional" -> LoggerFactory.getLogger("library").warn("no codec", new NoClassDefFoundError("gone"));
        case "watch" -> zk.exists("/ready", true); // watches
        case "config" -> zk.getConfig(true, null);
        case "hang" -> new CountDownLatch(1).await(); // hangs
        default -> Sim.useToken(Sim.name(), Long.parseLong(call));
      }
    }
  }

  static void lock(ZooKeeper zk) throws Exception {
    try {
      zk.create("/lock", null, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
    } catch (KeeperException.NodeExistsException e) {
      Thread.sleep(300);
      lock(zk);
    }
  }
}

/** It has no session. Its numbers differ only in bits that a double lacks. */
class Values {

  public static void main(String[] args) {
    Sim.once("sent", args[0].equals("array") ? new int[0] : Long.MAX_VALUE - Long.parseLong(args[0]));
  }
}

/** It knows neither Zabsim nor ZooKeeper. */
class Peer {

  public static void main(String[] args) throws Exception {
    if (args[0].equals("listen")) new ServerSocket(9092).accept().getInputStream().read();
    Thread.sleep(500);
    if (args[0].equals("connect")) new Socket("a", 9092).getOutputStream().write(1);
  }
}

/** The JDK probes this loader for a class, or a task fails for the lack of one. */
class Probing extends ClassLoader {

  @Override
  protected Class<?> findClass(String name) throws ClassNotFoundException {
    throw new ClassNotFoundException(name);
  }

  public static void main(String[] args) {
    if (args[0].equals("loader")) Class.forName(new Probing().getUnnamedModule(), "Optional");
    else Cases.start("task", Task::load);
  }

  static class Task {

    static Object load() throws ClassNotFoundException {
      return new Probing().loadClass("Needed");
    }
  }
}

class Misdirected {

  public static void main(String[] args) throws Exception {
    new ZooKeeper("localhost:2181", 40_000, event -> {});
    Sim.report("started");
    Thread.sleep(60_000);
  }
}

class Failing {

  public static void main(String[] args) throws Exception {
    ZooKeeper zk = Cases.connect();
    switch (args[0]) {
      case "main" -> fail();
      case "thread" -> new Thread(Failing::fail, "billing").start();
      case "callback" -> zk.sync("/", (code, path, context) -> fail(), null);
      default -> {
        Cases.start("left", () -> lock("a", "b"));
        Cases.start("right", () -> lock("b", "a"));
      }
    }
    Thread.sleep(60_000);
  }

  static void fail() {
    assert false : new IllegalStateException("no money"); // fails
  }

  static Object lock(Object first, Object second) throws InterruptedException {
    synchronized (first) {
      Thread.sleep(100);
      synchronized (second) {
        return null;
      }
    }
  }
}

class Logging {

  public static void main(String[] args) throws Exception {
    var log = LoggerFactory.getLogger(Logging.class);
    log.debug("hidden");
    log.info("{} {} {}", 1, 2, 3);
    Thread.sleep(2000);
    log.warn(MarkerFactory.getMarker("m"), "größe {}\u001b[2J", 4);
    log.atError().log("fluent {}", 5);
    log.error("failed", new Exception("why"));
    for (int line = 0; line < Integer.parseInt(args[0]); line++) System.out.println(line);
  }
}

class Surroundings {

  public static void main(String[] args) throws Exception {
    Cases.connect().exists("/", false);
    switch (args[0]) {
      case "ruok" -> new Socket("zk1", 2181).getOutputStream().write("ruok".getBytes());
      case "port" -> new ServerSocket(8080).accept();
      case "file" -> Files.createFile(Path.of("left-over"));
      case "library" -> Deleted.call();
      default -> throw new Error(Files.readString(Path.of("/proc/self/stat")).split(" ")[0]);
    }
  }
}

/** The tests delete this class. */
class Deleted {

  static void call() {}
}
