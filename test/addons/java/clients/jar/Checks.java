package shop;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Test;
import zabsim.Sim;
import zabsim.Zabsim;

/** Tests as a user writes them. */
public class Checks {

  public interface Mailer {
    void send(int invoice);
  }

  static class FakeMailer implements Mailer {

    private final Set<Integer> sent = new HashSet<>();

    @Override
    public void send(int invoice) {
      assertTrue(sent.add(invoice), "invoice " + invoice + " was sent twice");
    }
  }

  static Zabsim reader(String mode) {
    return Zabsim.clients(1, Reader.class, mode).duration(Duration.ofSeconds(20)).runs(2).seed(1);
  }

  static class First {

    @Test
    void passes() {
      reader("patient").check();
    }
  }

  static class Second {

    @Test
    void passes() {
      reader("of the property").property("mode", "patient").check();
    }
  }

  @Test
  void failsAfterAFault() {
    reader("impatient").runs(50).check();
  }

  @Test
  void failsAtOnce() {
    Zabsim.test(sim -> {
      Mailer mailer = sim.shared(Mailer.class, FakeMailer::new);
      sim.processes(1, p -> {
        ZooKeeper client = new ZooKeeper(p.connectString(), 4_000, event -> {});
        mailer.send(27);
        for (int invoice = 100; invoice < 160; invoice++) {
          System.out.println("sending " + invoice);
          mailer.send(invoice);
          client.exists("/invoice-" + invoice, false, (code, path, context, stat) -> {}, null);
          Thread.sleep(20);
        }
        mailer.send(27);
      });
    })
      .duration(Duration.ofSeconds(20))
      .seed(1)
      .check();
  }

  @Test
  void isTooShort() {
    reader("patient").duration(Duration.ofSeconds(6)).check();
  }

  @Test
  void cannotFail() {
    Zabsim.scenario("slots.yaml").runs(2).seed(5).check();
  }

  @Test
  void isTooCalm() {
    Zabsim.scenario("slots.yaml").allowKnown().calm(Duration.ofMinutes(3)).check();
  }

  @Test
  void hasALongDeadline() {
    Zabsim.test(sim ->
      sim.processes(1, p -> {
        Sim.within(Duration.ofSeconds(150), "done");
        Thread.sleep(Long.MAX_VALUE);
      })
    )
      .seed(1)
      .check();
  }

  @Test
  void allowsAnUnknownDefect() {
    reader("patient").allowKnown("curator/missed-create", "curator/nul-path").check();
  }

  /** Starts the JVM of a test, as Maven does. */
  public static class Tool {

    public static void main(String[] command) throws Exception {
      new ProcessBuilder(command).start().waitFor();
    }
  }

  /** A line on standard input interrupts the check, as a timeout of JUnit does. The JVM lives on. */
  public static void main(String[] args) throws Exception {
    Thread check = new Thread(() -> reader("patient").runs(1_000_000).jobs(1).check());
    check.start();
    while (System.in.read() >= 0) check.interrupt();
  }
}
