import java.util.List;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;

/** One worker at a time holds the lock, and each gets its turn. */
public class Mutex {

  public static void main(String[] args) throws Exception {
    var client = App.connect();
    var holder = new Holder(client);
    var lock = new InterProcessMutex(client, "/lock");
    while (true) holder.takeTurn(lock, List.of("work"));
  }
}
