import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.recipes.leader.LeaderLatch;
import org.apache.curator.framework.recipes.leader.LeaderLatchListener;
import zabsim.Sim;

/** One worker at most leads, and each stays a participant that knows whether it leads. */
public class Latch {

  public static void main(String[] args) throws Exception {
    var latch = started(App.connect());
    App.keepsBecoming("takes part", () -> takesPart(latch));
  }

  static LeaderLatch started(CuratorFramework client) throws Exception {
    var latch = new LeaderLatch(client, "/latch", Sim.name());
    latch.addListener(
      new LeaderLatchListener() {
        public void isLeader() {
          Sim.enter("leader", App.OVERLAP);
        }

        public void notLeader() {
          Sim.leave("leader");
        }
      }
    );
    latch.start();
    return latch;
  }

  static boolean takesPart(LeaderLatch latch) throws Exception {
    var own = latch
      .getParticipants()
      .stream()
      .filter(one -> one.getId().equals(Sim.name()))
      .findFirst();
    return own.isPresent() && own.get().isLeader() == latch.hasLeadership();
  }
}
