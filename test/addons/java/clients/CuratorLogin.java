import java.nio.charset.StandardCharsets;
import java.util.List;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.retry.RetryOneTime;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.apache.zookeeper.server.auth.DigestAuthenticationProvider;

/** Logs in with a password that's compiled in, protects a znode with it, prints it, and fails with it. */
public class CuratorLogin {

  private static final String LOGIN = "svc:pwOfTheClass1";

  public static void main(String[] args) throws Exception {
    CuratorFramework client = CuratorFrameworkFactory.builder()
      .connectString(args[0])
      .retryPolicy(new RetryOneTime(100))
      .authorization("digest", LOGIN.getBytes(StandardCharsets.UTF_8))
      .build();
    System.out.println("logging in as " + LOGIN);
    client.start();
    List<ACL> acl = List.of(
      new ACL(ZooDefs.Perms.ALL, new Id("digest", DigestAuthenticationProvider.generateDigest(LOGIN)))
    );
    client.create().withACL(acl).forPath("/own");
    client.setData().forPath("/own");
    throw new AssertionError(LOGIN + " reads its ACL back: " + client.getACL().forPath("/own").equals(acl));
  }
}
