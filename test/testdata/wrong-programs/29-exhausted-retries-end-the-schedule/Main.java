// Mistake: a periodic task trusts Curator's retries, and rethrows what is left. After an outage that outlasts
// the retry policy, the executor silently never runs it again. The twin logs the error.
import java.time.Duration;
import java.util.*;
import java.util.concurrent.*;
import org.apache.curator.framework.*;
import org.apache.curator.retry.*;
import org.apache.zookeeper.*;
import zabsim.Sim;

public class Main {
  static final int SESSION_MS = 4000;
  static boolean wrong;

  public static void main(String[] args) throws Exception {
    wrong = args[0].equals("wrong");
    CuratorFramework client = connect();
    String path = "/load/" + Sim.name();
    ensure(client, path, "");
    Executors.newSingleThreadScheduledExecutor().scheduleWithFixedDelay(() -> {
      try {
        client.setData().forPath(path, "load=1".getBytes());
        Sim.report("load published");
      } catch (Exception e) {
        if (wrong) throw new IllegalStateException(e);
        System.out.println("next time: " + e);
      }
    }, 0, 2, TimeUnit.SECONDS);
    while (true) {
      Sim.within(Duration.ofSeconds(25), "load published");
      Thread.sleep(3000);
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
