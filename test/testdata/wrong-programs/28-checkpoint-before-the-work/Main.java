// Mistake: an exporter commits its offset before it has stored the batch. If it dies in between, the batch is
// skipped for good. The twin stores first; the warehouse ignores repeats.
import java.util.*;
import java.util.concurrent.*;
import org.apache.curator.framework.*;
import org.apache.curator.retry.*;
import org.apache.zookeeper.*;
import zabsim.Sim;

public class Main {
  static final int SESSION_MS = 14000;
  static boolean wrong;

  public interface Warehouse {
    void store(String partition, int batch);
  }

  public static class FakeWarehouse implements Warehouse {
    final Map<String, Integer> next = new HashMap<>();

    public void store(String partition, int batch) {
      int expected = next.getOrDefault(partition, 0);
      if (batch > expected) throw new AssertionError("batch " + expected + " of " + partition + " is lost");
      if (batch == expected) next.put(partition, batch + 1);
    }
  }

  static <T> T persistently(Callable<T> call) throws InterruptedException {
    while (true) {
      try {
        return call.call();
      } catch (Exception e) {
        Thread.sleep(1000);
      }
    }
  }

  public static void main(String[] args) throws Exception {
    wrong = args[0].equals("wrong");
    Warehouse warehouse = Sim.shared(Warehouse.class, FakeWarehouse::new);
    CuratorFramework client = connect();
    String path = "/offsets/" + Sim.name();
    ensure(client, path, "0");
    int first = Integer.parseInt(new String(persistently(() -> client.getData().forPath(path))));
    for (int batch = first; ; batch++) {
      byte[] offset = Integer.toString(batch + 1).getBytes();
      if (wrong) persistently(() -> client.setData().forPath(path, offset));
      Thread.sleep(150); // converts the batch
      warehouse.store(Sim.name(), batch);
      if (!wrong) persistently(() -> client.setData().forPath(path, offset));
      Thread.sleep(2500);
    }
  }

  static CuratorFramework connect() {
    CuratorFramework client = CuratorFrameworkFactory.newClient(
        Sim.connectString(), SESSION_MS, 3000, new RetryNTimes(3, 1000));
    client.start();
    return client;
  }

  /** Creates a persistent znode unless it exists, however long that takes. */
  static void ensure(CuratorFramework client, String path, String data) throws InterruptedException {
    while (true) {
      try {
        client.create().creatingParentsIfNeeded().forPath(path, data.getBytes());
        return;
      } catch (KeeperException.NodeExistsException e) {
        return;
      } catch (Exception e) {
        Thread.sleep(500);
      }
    }
  }
}
