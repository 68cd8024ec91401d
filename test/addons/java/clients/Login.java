import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooKeeper;

/** Prints its settings, logs in, and reads /vault. Arguments: the servers, the login, and the expected answer. */
public class Login {

  public static void main(String[] args) throws Exception {
    System.out.println(String.join(" ", args) + System.getenv("DB_PASSWORD"));
    System.out.println(System.getProperty("zookeeper.ssl.keyStore.password"));
    if (Files.exists(Path.of("jaas.conf"))) System.out.println(Files.readString(Path.of("jaas.conf")));
    ZooKeeper zk = new ZooKeeper(args[0], 10_000, event -> {});
    String login = args[1].contains(":") ? args[1] : args[1] + ":" + System.getenv("ZK_PASSWORD");
    zk.addAuthInfo("digest", login.getBytes(StandardCharsets.UTF_8));
    String answer = "OK";
    try {
      zk.getData("/vault", false, null);
    } catch (KeeperException refused) {
      answer = refused.code().name();
    }
    if (!answer.equals(args[2])) throw new AssertionError("the answer is " + answer);
    Thread.sleep(60_000);
  }
}
