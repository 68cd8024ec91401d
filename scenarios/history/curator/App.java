import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.Callable;
import org.apache.curator.RetryPolicy;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.retry.ExponentialBackoffRetry;
import org.apache.zookeeper.KeeperException;
import zabsim.Sim;

/** What the programs share. Each runs as worker-1 to worker-3. */
final class App {

  static final List<String> WORKERS = List.of("worker-1", "worker-2", "worker-3");
  static final int SESSION_MS = 4000;
  /** A client notices a silent server after two thirds of its session. */
  static final Duration OVERLAP = Duration.ofSeconds(3);
  /** Longer than the overlap, because otherwise two holders could not break a check. */
  static final int USUAL_WORK_MS = 4000;
  static int workMs = USUAL_WORK_MS;
  /** Enough for the longest sleep before a retry (7 s), an expiry (6 s), and the work of both others. */
  static final Duration PATIENCE = Duration.ofSeconds(25);
  static final Random RANDOM = new Random();

  interface Step {
    void run() throws Exception;
  }

  /** A turn comes after the work of the others, so longer work needs more patience. */
  static Duration timeForTurn() {
    return PATIENCE.multipliedBy(workMs).dividedBy(USUAL_WORK_MS);
  }

  static CuratorFramework connect() {
    return connect(new ExponentialBackoffRetry(1000, 3));
  }

  static CuratorFramework connect(RetryPolicy retries) {
    var client = CuratorFrameworkFactory.newClient(Sim.connectString(), SESSION_MS, SESSION_MS / 2, retries);
    client.start();
    return client;
  }

  /** Returns false if ZooKeeper has refused a request, or was out of reach. A lease wraps that in an IOException. */
  static boolean attempt(Step step) throws Exception {
    try {
      step.run();
      return true;
    } catch (KeeperException | IOException e) {
      System.out.println(e);
      return false;
    }
  }

  static void insist(Step step) throws Exception {
    while (!attempt(step)) Thread.sleep(500);
  }

  /** The condition must be true again and again. */
  static void keepsBecoming(String name, Callable<Boolean> condition) throws Exception {
    while (true) {
      Sim.within(PATIENCE, name);
      Thread.sleep(3000);
      attempt(() -> {
        if (condition.call()) Sim.report(name);
      });
    }
  }

  /** Makes the step at random times for about 24 s, in a thread of its own. */
  static void forAWhile(Step step) {
    new Thread(() -> {
      try {
        for (int count = 0; count < 12; count++) {
          Thread.sleep(RANDOM.nextInt(4000));
          attempt(step);
        }
      } catch (Exception e) {
        throw new IllegalStateException(e);
      }
    }).start();
  }

  /** Fails if this number was taken before. */
  static void takeTicket(CuratorFramework client, long number) throws Exception {
    try {
      client
        .create()
        .idempotent()
        .forPath("/ticket-" + number, UUID.randomUUID().toString().getBytes());
    } catch (KeeperException.NodeExistsException e) {
      throw new AssertionError("the number " + number + " was given out twice");
    }
  }
}
