// Mistake: isOwnedByCurrentThread() guards a write to a database. It only looks at local memory, and stays true
// after the session has ended. The twin also makes its write conditional on what it has read.
import java.util.*;
import java.util.concurrent.*;
import org.apache.curator.framework.*;
import org.apache.curator.framework.recipes.locks.*;
import org.apache.curator.retry.*;
import org.apache.zookeeper.*;
import zabsim.Sim;

public class Main {
  static final int SESSION_MS = 5000;
  static boolean wrong;

  public interface Account {
    long balance();
    void deposit(long newBalance);
    boolean depositIf(long oldBalance, long newBalance);
  }

  public static class FakeAccount implements Account {
    long balance;

    public long balance() { return balance; }

    public void deposit(long newBalance) {
      if (newBalance != balance + 10) throw new AssertionError("a deposit was overwritten");
      balance = newBalance;
    }

    public boolean depositIf(long oldBalance, long newBalance) {
      if (balance != oldBalance) return false;
      deposit(newBalance);
      return true;
    }
  }

  public static void main(String[] args) throws Exception {
    wrong = args[0].equals("wrong");
    Account account = Sim.shared(Account.class, FakeAccount::new);
    CuratorFramework client = connect();
    ensure(client, "/lock", "");
    while (true) {
      Thread.sleep(1000);
      InterProcessMutex mutex = new InterProcessMutex(client, "/lock");
      try {
        if (!mutex.acquire(20, TimeUnit.SECONDS)) continue;
        try {
          long balance = account.balance();
          Thread.sleep(2000); // checks the payment
          if (!mutex.isOwnedByCurrentThread()) continue;
          if (wrong) account.deposit(balance + 10);
          else account.depositIf(balance, balance + 10);
        } finally {
          mutex.release();
        }
      } catch (Exception e) {
        System.out.println("trying again: " + e);
      }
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
