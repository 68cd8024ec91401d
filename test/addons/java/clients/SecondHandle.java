import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import zabsim.Sim;

/** Holds a lock with its second handle. Arguments: the servers, and how many ms it needs to leave after a disconnect. */
public class SecondHandle {

  public static void main(String[] args) throws Exception {
    new ZooKeeper(args[0], 10_000, event -> {}).exists("/", false);
    CountDownLatch lost = new CountDownLatch(1);
    ZooKeeper zk = new ZooKeeper(args[0], 4000, event -> {
      if (event.getState() == KeeperState.Disconnected) lost.countDown();
    });
    while (!tryLock(zk)) Thread.sleep(100);
    Sim.enter("work", Duration.ofSeconds(1));
    if (lost.await(10, TimeUnit.SECONDS)) Thread.sleep(Long.parseLong(args[1]));
    Sim.leave("work");
    System.exit(0);
  }

  private static boolean tryLock(ZooKeeper zk) throws Exception {
    try {
      zk.create("/lock", new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
      return true;
    } catch (KeeperException.NodeExistsException taken) {
      return false;
    }
  }
}
