// Mistake: a service takes NodeExists for "I am registered". The ephemeral znode may belong to its previous
// session, and vanishes with that. The twin compares the owner, and waits.
import java.time.Duration;
import java.util.*;
import java.util.concurrent.*;
import org.apache.zookeeper.*;
import org.apache.zookeeper.data.Stat;
import zabsim.Sim;

public class Main {
  static final int SESSION_MS = 12000;
  static boolean wrong;

  static boolean register(ZooKeeper zk, String path) throws Exception {
    try {
      zk.create(path, new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
      return true;
    } catch (KeeperException.NodeExistsException e) {
      if (wrong) return true;
      Stat stat = zk.exists(path, false);
      return stat != null && stat.getEphemeralOwner() == zk.getSessionId();
    }
  }

  public static void main(String[] args) throws Exception {
    wrong = args[0].equals("wrong");
    ensure("/services", "");
    ZooKeeper registered = null;
    while (true) {
      Sim.within(Duration.ofSeconds(30), "listed");
      try {
        ZooKeeper zk = zk();
        if (registered != zk && register(zk, "/services/" + Sim.name())) registered = zk;
        if (zk.getChildren("/services", false).contains(Sim.name())) Sim.report("listed");
      } catch (KeeperException e) {
        System.out.println("registry unavailable: " + e);
      }
      Thread.sleep(2000);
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
