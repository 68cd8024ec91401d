import java.util.concurrent.TimeUnit;

/** Each worker asks ZooKeeper for a znode again and again, whenever Curator says that it is connected. */
public class Heartbeat {

  public static void main(String[] args) throws Exception {
    var client = App.connect();
    App.keepsBecoming("heartbeat", () -> {
      if (client.blockUntilConnected(10, TimeUnit.SECONDS)) return client.checkExists().forPath("/") != null;
      return false;
    });
  }
}
