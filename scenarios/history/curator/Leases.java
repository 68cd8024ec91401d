import java.util.List;
import org.apache.curator.framework.recipes.locks.InterProcessSemaphoreMutex;

/** The same as Mutex, with an InterProcessSemaphoreV2 of one lease. */
public class Leases {

  public static void main(String[] args) throws Exception {
    var client = App.connect();
    var holder = new Holder(client);
    var lock = new InterProcessSemaphoreMutex(client, "/semaphore");
    while (true) holder.takeTurn(lock, List.of("work"));
  }
}
