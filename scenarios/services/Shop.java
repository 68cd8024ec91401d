package shop;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.retry.RetryNTimes;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.data.Stat;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;
import zabsim.Sim;

/** A service that numbers invoices. A lock in ZooKeeper guards the counter in its database. */
@SpringBootApplication
public class Shop {

  public static void main(String[] args) {
    SpringApplication.run(Shop.class, args);
  }

  @Bean(initMethod = "start")
  CuratorFramework curator(@Value("${shop.zookeeper}") String servers) {
    return CuratorFrameworkFactory.newClient(servers, 6000, 3000, new RetryNTimes(3, 500));
  }

  @RestController
  static class Invoices {

    /** With WRITE_DELAY=0, H2 writes a commit to its file before it answers. */
    private static final String DATABASE =
      "jdbc:h2:tcp://db/./shop;DB_CLOSE_DELAY=-1;WRITE_DELAY=0;NETWORK_TIMEOUT=5000";

    private final CuratorFramework curator;
    private final boolean isFenced;

    Invoices(CuratorFramework curator, @Value("${shop.fencing}") boolean isFenced) {
      this.curator = curator;
      this.isFenced = isFenced;
    }

    @PostMapping("/invoices")
    ResponseEntity<Object> create() throws Exception {
      try {
        return ResponseEntity.ok(nextNumber());
      } catch (IOException | SQLException | KeeperException e) {
        return ResponseEntity.status(HttpStatus.SERVICE_UNAVAILABLE).body(e.getMessage());
      }
    }

    private long nextNumber() throws Exception {
      Lock lock = new Lock(curator);
      if (!lock.acquire(10, TimeUnit.SECONDS)) throw new IOException("the lock is busy");
      try (Connection database = DriverManager.getConnection(DATABASE, "sa", "")) {
        Statement sql = database.createStatement();
        sql.execute("create table if not exists counter(id int primary key, invoice bigint, token bigint)");
        sql.execute("insert into counter select 1, 0, 0 where not exists (select * from counter)");
        return isFenced ? withFencing(sql, lock.token()) : withoutFencing(sql);
      } finally {
        lock.release();
      }
    }

    /** This is the bug: the session, and with it the lock, may end between the read and the write. */
    private static long withoutFencing(Statement sql) throws Exception {
      long number = prepareInvoice(sql);
      sql.executeUpdate("update counter set invoice = " + number);
      return number;
    }

    /** A holder stores its token before it reads. From then on, the database refuses the writes of earlier holders. */
    private static long withFencing(Statement sql, long token) throws Exception {
      sql.executeUpdate("update counter set token = " + token + " where token < " + token);
      long number = prepareInvoice(sql);
      int rows = sql.executeUpdate("update counter set invoice = " + number + " where token = " + token);
      if (rows == 0) throw new IOException("the database has refused invoice " + number + " of a former holder");
      return number;
    }

    /** The sleep stands for the work, because computing takes no virtual time. */
    private static long prepareInvoice(Statement sql) throws Exception {
      ResultSet row = sql.executeQuery("select invoice + 1 from counter");
      row.next();
      Thread.sleep(1000);
      return row.getLong(1);
    }
  }

  static class Lock extends InterProcessMutex {

    private final CuratorFramework curator;

    Lock(CuratorFramework curator) {
      super(curator, "/invoices");
      this.curator = curator;
    }

    /** The zxid that has created the holder's znode rises from holder to holder. */
    long token() throws Exception {
      Stat stat = new Stat();
      curator.getData().storingStatIn(stat).forPath(getLockPath());
      return stat.getCzxid();
    }
  }

  /** Orders from all shops in the arguments at the same time. Only this class knows Zabsim. */
  public static class Customers {

    private static final HttpClient HTTP = HttpClient.newHttpClient();
    private static final Map<String, String> SHOP_OF_INVOICE = new ConcurrentHashMap<>();

    public static void main(String[] shops) {
      for (String shop : shops) new Thread(() -> keepOrdering(shop), "customer of " + shop).start();
    }

    private static void keepOrdering(String shop) {
      try {
        while (true) {
          Sim.somebodyWithin(Duration.ofSeconds(40), "invoice sent");
          order(shop);
          Thread.sleep(500);
        }
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }

    private static void order(String shop) throws InterruptedException {
      HttpRequest request = HttpRequest.newBuilder(URI.create("http://" + shop + ":8080/invoices"))
        .POST(HttpRequest.BodyPublishers.noBody())
        .timeout(Duration.ofSeconds(20))
        .build();
      try {
        HttpResponse<String> response = HTTP.send(request, HttpResponse.BodyHandlers.ofString());
        if (response.statusCode() == 200) check(response.body(), shop);
        else System.out.println(shop + " answers: " + response.body());
      } catch (IOException e) {
        System.out.println(shop + " does not answer: " + e);
      }
    }

    private static void check(String invoice, String shop) {
      String earlier = SHOP_OF_INVOICE.put(invoice, shop);
      assert earlier == null : "invoice " + invoice + " was sent twice, by " + earlier + " and by " + shop;
      // The map is lost when this process crashes, but Sim.once remembers the values of the whole run.
      Sim.once("invoice sent", invoice);
    }
  }
}
