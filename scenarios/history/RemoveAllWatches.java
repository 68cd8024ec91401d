import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Watcher.WatcherType;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.server.ServerCnxnFactory;
import org.apache.zookeeper.server.ZooKeeperServer;

/**
 * Shows ZABSIM-61 with ZooKeeper's own Java client, against a standalone server in this JVM. Run it with the jars of a
 * release: `java -cp 'lib/*' RemoveAllWatches.java`. It exits with status 1 if the client has the defect.
 */
public class RemoveAllWatches {

  private static final int SESSION_MS = 30_000;

  public static void main(String[] args) throws Exception {
    var folder = Files.createTempDirectory("zabsim-61-").toFile();
    var server = new ZooKeeperServer(folder, folder, 2000);
    var port = ServerCnxnFactory.createFactory(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    port.startup(server);
    String address = "localhost:" + port.getLocalPort();
    new ZooKeeper(address, SESSION_MS, event -> {}).create("/app", null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);

    var alice = new ZooKeeper(address + "/app", SESSION_MS, event -> {});
    alice.getData("/", event -> {}, null);
    boolean hasFailed = false;
    try {
      alice.removeAllWatches("/", WatcherType.Data, false);
    } catch (KeeperException.NoWatcherException e) {
      hasFailed = true;
    }
    int left = server.getZKDatabase().getDataTree().getWatchCount();
    System.out.println((hasFailed ? "NoWatcherException" : "Removed") + "; watches left on the server: " + left);
    System.exit(hasFailed ? 1 : 0);
  }
}
