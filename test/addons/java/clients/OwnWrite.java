import org.apache.zookeeper.*;
import zabsim.Sim;

/** Reads what it has written. With the argument `strong`, it also asserts what it has read. */
public class OwnWrite {

  public static void main(String[] args) throws Exception {
    var zk = new ZooKeeper(Sim.connectString(), 4000, event -> {});
    try {
      String path = zk.create("/n-", new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT_SEQUENTIAL);
      zk.setData(path, new byte[1], -1);
      byte[] read = zk.getData(path, false, null);
      if (args[0].equals("strong") && read.length != 1) throw new AssertionError("the write is lost");
    } catch (KeeperException failed) {
      System.exit(1);
    }
    zk.close();
  }
}
