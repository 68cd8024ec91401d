// Mistake: a candidate becomes leader as soon as the znode before its own is deleted. That one may have been
// only another waiting candidate. The twin lists the candidates again.
import java.time.Duration;
import java.util.*;
import java.util.concurrent.*;
import org.apache.zookeeper.*;
import zabsim.Sim;

public class Main {
  static final int SESSION_MS = 6000;
  static boolean wrong;

  static void awaitTurn(ZooKeeper zk, String mine) throws Exception {
    while (true) {
      List<String> candidates = zk.getChildren("/election", false);
      Collections.sort(candidates);
      int place = candidates.indexOf(mine.substring("/election/".length()));
      if (place < 0) throw new KeeperException.NoNodeException(mine);
      if (place == 0) return;
      BlockingQueue<WatchedEvent> events = new LinkedBlockingQueue<>();
      if (zk.exists("/election/" + candidates.get(place - 1), events::add) == null) continue;
      WatchedEvent event = events.take();
      if (wrong && event.getType() == Watcher.Event.EventType.NodeDeleted) return;
    }
  }

  /** One term. Before each short step, a quorum confirms that the znode is still there. */
  static void lead(ZooKeeper zk, String mine) throws Exception {
    if (!confirmed(zk, mine)) return;
    Sim.enter("leader", Duration.ofSeconds(5));
    for (int step = 0; step < 30 && confirmed(zk, mine); step++) Thread.sleep(1000);
    Sim.leave("leader");
  }

  static boolean confirmed(ZooKeeper zk, String mine) throws InterruptedException {
    BlockingQueue<Boolean> answer = new LinkedBlockingQueue<>();
    zk.setData(mine, new byte[0], -1, (code, path, context, stat) -> answer.add(code == 0), null);
    return Boolean.TRUE.equals(answer.poll(1500, TimeUnit.MILLISECONDS));
  }

  public static void main(String[] args) throws Exception {
    wrong = args[0].equals("wrong");
    ensure("/election", "");
    Thread.sleep(2000L * (Integer.parseInt(args[1]) - 1));
    while (true) {
      ZooKeeper zk = zk();
      try {
        String mine = zk.create(
            "/election/n-", new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL_SEQUENTIAL);
        awaitTurn(zk, mine);
        lead(zk, mine);
      } catch (KeeperException e) {
        System.out.println("candidacy ended: " + e);
      }
      zk.close(); // each candidacy has its own session, so no znode is left behind
      Thread.sleep(1000);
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
