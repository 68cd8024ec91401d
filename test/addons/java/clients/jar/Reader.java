package shop;

import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooKeeper;
import zabsim.Sim;

/** Reads a znode again and again. Unless it is patient, it fails if it loses a connection that it has had. */
public class Reader {

  public static void main(String[] args) throws Exception {
    Sim.testsProgress();
    String mode = System.getProperty("mode", args[0]);
    assert mode.endsWith("patient") : "no such mode";
    ZooKeeper client = new ZooKeeper(Sim.connectString(), 4_000, event -> {});
    for (boolean hasRead = false; ; Thread.sleep(500)) {
      try {
        client.exists("/", false);
        hasRead = true;
      } catch (KeeperException error) {
        assert !hasRead || mode.equals("patient") : "the reader gave up \u001b[31m\nfor good";
      }
    }
  }
}
