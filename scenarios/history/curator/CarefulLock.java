import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.recipes.locks.InterProcessLock;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.framework.recipes.locks.InterProcessSemaphoreMutex;
import zabsim.Sim;

/** Mutex, LongWork or Leases with the ways around all defects of locks. The argument names the program. */
public class CarefulLock {

  public static void main(String[] args) throws Exception {
    if (args[0].equals("LongWork")) App.workMs = 10_000;
    while (true) {
      // The end of the session removes each znode that Curator has forgotten.
      try (var client = App.connect()) {
        var holder = new Holder(client);
        InterProcessLock lock = args[0].equals("Leases")
          ? new InterProcessSemaphoreMutex(client, "/semaphore")
          : new InterProcessMutex(client, "/lock");
        while (takeTurn(client, lock, holder)) Thread.sleep(100);
      } catch (Exception e) {
        System.out.println(e);
      }
    }
  }

  static boolean takeTurn(CuratorFramework client, InterProcessLock lock, Holder holder) throws Exception {
    Sim.within(App.timeForTurn(), "turn");
    client.blockUntilConnected();
    long session = sessionOf(client);
    if (!lock.acquire((App.workMs * 5) / 2, TimeUnit.MILLISECONDS)) return false;
    if (sessionOf(client) == session) holder.work(List.of("work"));
    lock.release();
    return true;
  }

  static long sessionOf(CuratorFramework client) throws Exception {
    return client.getZookeeperClient().getZooKeeper().getSessionId();
  }
}
