import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.curator.framework.recipes.leader.LeaderLatch;
import org.apache.curator.framework.state.ConnectionState;

/** Latch with a new LeaderLatch after each lost session. */
public class CarefulLatch {

  static LeaderLatch latch;

  public static void main(String[] args) throws Exception {
    var client = App.connect();
    var isLost = new AtomicBoolean();
    client.getConnectionStateListenable().addListener((ignored, state) -> {
      if (state == ConnectionState.LOST) isLost.set(true);
    });
    latch = Latch.started(client);
    App.keepsBecoming("takes part", () -> {
      if (isLost.getAndSet(false)) {
        latch.close(LeaderLatch.CloseMode.NOTIFY_LEADER);
        latch = Latch.started(client);
      }
      return Latch.takesPart(latch);
    });
  }
}
