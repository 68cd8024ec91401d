import org.apache.curator.framework.recipes.nodes.PersistentNode;
import org.apache.zookeeper.CreateMode;
import zabsim.Sim;

/** Each worker stays registered exactly once: with a plain znode, and with a protected, sequential one. */
public class Member {

  public static void main(String[] args) throws Exception {
    var client = App.connect();
    new PersistentNode(client, CreateMode.EPHEMERAL_SEQUENTIAL, true, "/members/" + Sim.name(), new byte[0]).start();
    new PersistentNode(client, CreateMode.EPHEMERAL, false, "/" + Sim.name(), new byte[0]).start();
    App.keepsBecoming("registered once", () -> {
      if (client.checkExists().forPath("/" + Sim.name()) == null) return false;
      return (
        client
          .getChildren()
          .forPath("/members")
          .stream()
          .filter(name -> name.contains(Sim.name()))
          .count() == 1
      );
    });
  }
}
