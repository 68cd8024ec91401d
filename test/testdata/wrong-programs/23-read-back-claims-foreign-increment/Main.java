// Mistake: after a connection loss, an id generator reads the counter back, and takes the expected value as
// proof that its own write went through. Another process may have written the same value. The twin gives the id
// up.
import java.util.*;
import java.util.concurrent.*;
import org.apache.zookeeper.*;
import org.apache.zookeeper.data.Stat;
import zabsim.Sim;

public class Main {
  static final int SESSION_MS = 8000;
  static boolean wrong;

  static long read(Stat stat) throws Exception {
    while (true) {
      try {
        return Long.parseLong(new String(zk().getData("/ids", false, stat)));
      } catch (KeeperException e) {
        Thread.sleep(500);
      }
    }
  }

  static long nextId() throws Exception {
    while (true) {
      Stat stat = new Stat();
      long id = read(stat) + 1;
      try {
        zk().setData("/ids", Long.toString(id).getBytes(), stat.getVersion());
        return id;
      } catch (KeeperException.ConnectionLossException e) {
        if (wrong && read(new Stat()) == id) return id;
      } catch (KeeperException e) {
        System.out.println("trying again: " + e);
      }
      Thread.sleep(500);
    }
  }

  public static void main(String[] args) throws Exception {
    wrong = args[0].equals("wrong");
    ensure("/ids", "0");
    Thread.sleep(1000L * Integer.parseInt(args[1]));
    while (true) {
      Sim.once("order id", nextId());
      Thread.sleep(3000);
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
