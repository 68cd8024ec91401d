// Mistake: jobs are queued as sequential znodes under Curator's retry policy. A retry after a lost answer queues
// the job again. The twin advances a versioned cursor in the same transaction.
import java.util.*;
import java.util.concurrent.*;
import org.apache.curator.framework.*;
import org.apache.curator.retry.*;
import org.apache.zookeeper.*;
import org.apache.zookeeper.data.Stat;
import zabsim.Sim;

public class Main {
  static final int SESSION_MS = 9000;
  static boolean wrong;

  static void produce(CuratorFramework client, String cursor) throws Exception {
    if (wrong) {
      int number = client.setData().forPath(cursor).getVersion();
      client.create().withMode(CreateMode.PERSISTENT_SEQUENTIAL).forPath("/queue/job-", job(number));
    } else {
      Stat stat = new Stat();
      client.getData().storingStatIn(stat).forPath(cursor);
      client.transaction().forOperations(
          client.transactionOp().setData().withVersion(stat.getVersion()).forPath(cursor),
          client.transactionOp().create().withMode(CreateMode.PERSISTENT_SEQUENTIAL)
              .forPath("/queue/job-", job(stat.getVersion() + 1)));
    }
  }

  static byte[] job(int number) {
    return (Sim.name() + "#" + number).getBytes();
  }

  /** At most once: a job runs only after its deletion is confirmed. */
  static void consume(CuratorFramework client) throws Exception {
    for (String child : new TreeSet<>(client.getChildren().forPath("/queue"))) {
      String job = new String(client.getData().forPath("/queue/" + child));
      client.transaction().forOperations(client.transactionOp().delete().forPath("/queue/" + child));
      Sim.once("job", job);
    }
  }

  public static void main(String[] args) throws Exception {
    wrong = args[0].equals("wrong");
    CuratorFramework client = connect();
    String cursor = "/producers/" + Sim.name();
    ensure(client, "/queue", "");
    ensure(client, cursor, "");
    while (true) {
      try {
        if (args[1].equals("3")) consume(client);
        else produce(client, cursor);
      } catch (Exception e) {
        System.out.println("round failed: " + e);
      }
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
