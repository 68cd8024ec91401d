// Mistake: a configuration watcher only logs a failed reload. That read was also to set the next watch, so the
// process hears of no change for the rest of its session. The twin tries again.
import java.time.Duration;
import java.util.*;
import java.util.concurrent.*;
import org.apache.zookeeper.*;
import org.apache.zookeeper.data.Stat;
import zabsim.Sim;

public class Main {
  static final int SESSION_MS = 10000;
  static boolean wrong;
  static final Semaphore changed = new Semaphore(0);
  static final Watcher watcher = event -> {
    if (event.getType() != Watcher.Event.EventType.None) changed.release();
  };
  static volatile int loadedVersion = -1;

  static void watchConfig() throws Exception {
    ZooKeeper watching = null;
    while (true) {
      boolean due = changed.tryAcquire(1, TimeUnit.SECONDS);
      ZooKeeper zk = zk();
      if (!due && zk == watching) continue;
      try {
        Stat stat = new Stat();
        zk.getData("/config", watcher, stat);
        loadedVersion = Math.max(loadedVersion, stat.getVersion());
        watching = zk;
      } catch (KeeperException e) {
        System.out.println("cannot reload: " + e);
        if (!wrong) watching = null;
      }
    }
  }

  public static void main(String[] args) throws Exception {
    wrong = args[0].equals("wrong");
    ensure("/config", "initial");
    new Thread(() -> {
      try {
        watchConfig();
      } catch (Exception e) {
        throw new IllegalStateException(e);
      }
    }).start();
    // The admin page: a change that is saved here must take effect here.
    Thread.sleep(2000L * Integer.parseInt(args[1]));
    for (int n = 0; ; n++) {
      try {
        int saved = zk().setData("/config", ("limit=" + n).getBytes(), -1).getVersion();
        Sim.within(Duration.ofSeconds(25), "applied");
        while (loadedVersion < saved) Thread.sleep(500);
        Sim.report("applied");
      } catch (KeeperException e) {
        System.out.println("cannot save: " + e);
      }
      Thread.sleep(5000);
    }
  }

  static ZooKeeper handle;

  /** The current client; a new one once the session has ended. */
  static synchronized ZooKeeper zk() throws Exception {
    if (handle == null || !handle.getState().isAlive()) {
      handle = new ZooKeeper(Sim.connectString(), SESSION_MS, event -> {});
    }
    return handle;
  }

  /** Creates a persistent znode unless it exists, however long that takes. */
  static void ensure(String path, String data) throws Exception {
    while (true) {
      try {
        zk().create(path, data.getBytes(), ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        return;
      } catch (KeeperException.NodeExistsException e) {
        return;
      } catch (KeeperException e) {
        Thread.sleep(500);
      }
    }
  }
}
