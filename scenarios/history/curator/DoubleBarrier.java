import java.util.concurrent.TimeUnit;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.recipes.barriers.DistributedDoubleBarrier;
import org.apache.zookeeper.CreateMode;
import zabsim.Sim;

/** Every 6 s, the workers meet. None begins before all have come, and none goes on while another works. */
public class DoubleBarrier {

  public static void main(String[] args) throws Exception {
    var client = App.connect();
    while (true) {
      Sim.within(App.PATIENCE, "round");
      long round = System.currentTimeMillis() / 6000 + 1;
      Thread.sleep(round * 6000 - System.currentTimeMillis() + App.RANDOM.nextInt(1000));
      App.attempt(() -> meet(client, "/round-" + round));
    }
  }

  static void meet(CuratorFramework client, String round) throws Exception {
    var barrier = new DistributedDoubleBarrier(client, round + "/barrier", 3);
    String working = round + "/working/" + Sim.name();
    client
      .create()
      .creatingParentsIfNeeded()
      .forPath(round + "/come/" + Sim.name());
    client.create().creatingParentsIfNeeded().withMode(CreateMode.EPHEMERAL).forPath(working);
    boolean hasEntered = barrier.enter(2, TimeUnit.SECONDS);
    boolean haveAllCome =
      client
        .getChildren()
        .forPath(round + "/come")
        .size() == 3;
    // A round that a worker has missed rightly ends with a timeout.
    if (!haveAllCome) Sim.report("round");
    if (!hasEntered) return;
    assert haveAllCome : "began before all had come";
    Thread.sleep(App.RANDOM.nextInt(1000));
    client.delete().forPath(working);
    if (!leave(barrier)) return;
    assert client
      .getChildren()
      .forPath(round + "/working")
      .isEmpty() : "went on while another worked";
    Sim.report("round");
  }

  /** The barrier throws IllegalStateException if the member's znode has ended with its session. */
  static boolean leave(DistributedDoubleBarrier barrier) throws Exception {
    try {
      return barrier.leave(2, TimeUnit.SECONDS);
    } catch (IllegalStateException e) {
      return false;
    }
  }
}
