import java.util.List;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.recipes.locks.InterProcessLock;
import org.apache.curator.framework.state.ConnectionState;
import zabsim.Sim;

/** Works under a lock, and stops as soon as the connection is suspended or lost. */
final class Holder {

  private boolean isConnected = true;

  Holder(CuratorFramework client) {
    client.getConnectionStateListenable().addListener((ignored, state) -> onState(state));
  }

  private synchronized void onState(ConnectionState state) {
    isConnected = state.isConnected();
    if (!isConnected) notifyAll();
  }

  synchronized void work(List<String> sections) throws InterruptedException {
    if (!isConnected) return;
    Sim.report("turn");
    for (String section : sections) Sim.enter(section, App.OVERLAP);
    wait(App.workMs);
    sections.forEach(Sim::leave);
  }

  void takeTurn(InterProcessLock lock, List<String> sections) throws Exception {
    Sim.within(App.timeForTurn(), "turn");
    App.attempt(() -> {
      lock.acquire();
      try {
        work(sections);
      } finally {
        lock.release();
      }
    });
    Thread.sleep(100);
  }
}
