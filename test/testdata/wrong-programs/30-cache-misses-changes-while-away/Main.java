// Mistake: a block list is loaded once, and then kept up by the events of a PersistentWatcher. Changes during a
// disconnection are never delivered. The twin loads again after each reset of the watcher, and now and then.
import java.time.Duration;
import java.util.*;
import java.util.concurrent.*;
import org.apache.curator.framework.*;
import org.apache.curator.framework.recipes.watch.*;
import org.apache.curator.retry.*;
import org.apache.zookeeper.*;
import zabsim.Sim;

public class Main {
  static final int SESSION_MS = 7000;
  static boolean wrong;
  static final Set<String> blocked = ConcurrentHashMap.newKeySet();
  static volatile boolean loaded;
  static volatile boolean loadDue;

  static void load(CuratorFramework client) {
    if (!loadDue) return;
    loadDue = false;
    try {
      blocked.addAll(client.getChildren().forPath("/blocked")); // entries are never removed
      loaded = true;
    } catch (Exception e) {
      loadDue = true;
    }
  }

  public static void main(String[] args) throws Exception {
    wrong = args[0].equals("wrong");
    CuratorFramework client = connect();
    ensure(client, "/blocked", "");
    PersistentWatcher watcher = new PersistentWatcher(client, "/blocked", true);
    watcher.getListenable().addListener(event -> {
      if (event.getType() == Watcher.Event.EventType.NodeCreated && event.getPath().startsWith("/blocked/")) {
        blocked.add(event.getPath().substring("/blocked/".length()));
      }
    });
    watcher.getResetListenable().addListener(() -> {
      if (!wrong || !loaded) loadDue = true;
    });
    watcher.start();
    ScheduledExecutorService loader = Executors.newSingleThreadScheduledExecutor();
    loader.scheduleWithFixedDelay(() -> load(client), 1, 1, TimeUnit.SECONDS);
    if (!wrong) loader.scheduleWithFixedDelay(() -> loadDue = true, 15, 15, TimeUnit.SECONDS);

    Thread.sleep(3000L * Integer.parseInt(args[1]));
    while (true) {
      try {
        client.create().withMode(CreateMode.PERSISTENT_SEQUENTIAL).forPath("/blocked/user-", new byte[0]);
        // The audit: what ZooKeeper has now must get into the cache.
        List<String> truth = client.getChildren().forPath("/blocked");
        Sim.within(Duration.ofSeconds(30), "cache complete");
        do Thread.sleep(1000);
        while (!blocked.containsAll(truth));
        Sim.report("cache complete");
      } catch (Exception e) {
        System.out.println("round failed: " + e);
      }
      Thread.sleep(8000);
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
