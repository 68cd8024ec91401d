import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.zookeeper.*;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import zabsim.Sim;

/** A lock around short work. The first argument says how the holder treats the loss of its connection. */
public class ShortWork {

  private static volatile boolean isLost;

  public static void main(String[] args) throws Exception {
    String mode = args[0];
    var holder = new AtomicReference<Thread>();
    var zk = new ZooKeeper(Sim.connectString(), 4000, event -> {
      if (event.getState() == KeeperState.SyncConnected || holder.get() == null) return;
      isLost = true;
      if (mode.equals("interrupts")) holder.get().interrupt();
    });
    try {
      lock(zk);
      holder.set(Thread.currentThread());
      work(mode);
      holder.set(null);
      zk.close();
    } catch (KeeperException | InterruptedException lost) {
      System.exit(1);
    }
  }

  private static void lock(ZooKeeper zk) throws KeeperException, InterruptedException {
    while (true) {
      try {
        zk.create("/lock", new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
        return;
      } catch (KeeperException.NodeExistsException taken) {
        Thread.sleep(500);
      }
    }
  }

  private static void work(String mode) throws InterruptedException {
    if (mode.equals("mayBeShort")) Sim.mayBeShort("job");
    Sim.enter("job", Duration.ofSeconds(3));
    try {
      if (mode.equals("checksEachStep")) for (int step = 0; step < 10 && !isLost; step++) Thread.sleep(100);
      else if (!mode.equals("neverWaits")) Thread.sleep(1000);
    } finally {
      Sim.leave("job");
    }
  }
}
