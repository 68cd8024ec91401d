import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.recipes.cache.CuratorCache;
import zabsim.Sim;

/** Each worker registers a new address when it starts, and learns those of all workers from a CuratorCache. */
public class Registry {

  static final String ROOT = "/members";
  static Map<String, String> addresses;

  public static void main(String[] args) throws Exception {
    var client = App.connect();
    App.insist(() -> register(client));
    follow(client);
    App.keepsBecoming("up to date", () -> read(client).equals(addresses));
  }

  static void register(CuratorFramework client) throws Exception {
    String path = ROOT + "/" + Sim.name();
    client.delete().quietly().forPath(path);
    client.create().creatingParentsIfNeeded().forPath(path, UUID.randomUUID().toString().getBytes());
  }

  static CuratorCache follow(CuratorFramework client) {
    Map<String, String> copy = new ConcurrentHashMap<>();
    var cache = CuratorCache.build(client, ROOT);
    cache.listenable().addListener((type, old, node) -> {
      if (node == null) copy.remove(old.getPath());
      else if (!node.getPath().equals(ROOT)) copy.put(node.getPath(), new String(node.getData()));
    });
    cache.start();
    addresses = copy;
    return cache;
  }

  static Map<String, String> read(CuratorFramework client) throws Exception {
    Map<String, String> real = new HashMap<>();
    for (String name : client.getChildren().forPath(ROOT)) {
      String path = ROOT + "/" + name;
      real.put(path, new String(client.getData().forPath(path)));
    }
    return real;
  }
}
