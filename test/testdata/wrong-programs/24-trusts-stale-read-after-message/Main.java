// Mistake: a producer stores a schema in ZooKeeper, and then sends a message that uses it over a bus. Consumers
// take NoNode as final and reject the message, although their server may only lag. The twin keeps the message
// and asks again.
import java.util.*;
import java.util.concurrent.*;
import org.apache.zookeeper.*;
import zabsim.Sim;

public class Main {
  static final int SESSION_MS = 15000;
  static boolean wrong;

  public interface Bus {
    int size();
    void publish(int schema);
    /** The next message for this consumer, or -1. */
    int peek(String consumer);
    void finish(String consumer, int schema, boolean decoded);
  }

  public static class FakeBus implements Bus {
    final Map<String, Integer> offsets = new HashMap<>();
    int size;

    public int size() { return size; }

    public void publish(int schema) { size = Math.max(size, schema + 1); }

    public int peek(String consumer) {
      int next = offsets.getOrDefault(consumer, 0);
      return next < size ? next : -1;
    }

    public void finish(String consumer, int schema, boolean decoded) {
      if (!decoded) throw new AssertionError("valid message " + schema + " was rejected");
      offsets.put(consumer, schema + 1);
    }
  }

  static void produce(Bus bus) throws Exception {
    while (true) {
      int schema = bus.size();
      ensure("/schemas/" + schema, "fields");
      Thread.sleep(200); // encodes the message
      bus.publish(schema);
      Thread.sleep(1500);
    }
  }

  static void consume(Bus bus) throws Exception {
    while (true) {
      Thread.sleep(500);
      int schema = bus.peek(Sim.name());
      if (schema < 0) continue;
      try {
        zk().getData("/schemas/" + schema, false, null);
        bus.finish(Sim.name(), schema, true);
      } catch (KeeperException.NoNodeException e) {
        if (wrong) bus.finish(Sim.name(), schema, false);
      } catch (KeeperException e) {
        System.out.println("trying again: " + e);
      }
    }
  }

  public static void main(String[] args) throws Exception {
    wrong = args[0].equals("wrong");
    Bus bus = Sim.shared(Bus.class, FakeBus::new);
    ensure("/schemas", "");
    if (args[1].equals("1")) produce(bus);
    else consume(bus);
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
