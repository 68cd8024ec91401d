package fakes;

import java.io.IOException;
import java.sql.*;
import java.time.Duration;
import java.util.*;
import java.util.concurrent.*;
import java.util.function.*;
import org.apache.zookeeper.*;
import zabsim.*;

/** Setups that use shared fakes rightly. */
public class SharingTest {

  interface Mailer {
    void send(int invoice);

    int count();

    default void sendNext() {
      send(count());
    }
  }

  static class FakeMailer implements Mailer {

    final Set<Integer> sent = new HashSet<>();

    public synchronized void send(int invoice) {
      assert sent.add(invoice) : "invoice " + invoice + " was sent twice";
    }

    public int count() {
      return sent.size();
    }
  }

  public Setup oneEach() {
    List<Duration> waits = List.of(Duration.ofSeconds(1));
    return sim -> {
      Mailer mailer = sim.shared(Mailer.class, FakeMailer::new);
      sim.processes(3, p -> {
        Thread.sleep(waits.get(0).multipliedBy(p.number()));
        mailer.send(p.number());
        System.out.println(p.name() + " sees " + mailer.count());
      });
      sim.atEnd(() -> {
        assert mailer.count() == 3 : "only " + mailer.count() + "\n were sent";
      });
    };
  }

  public Setup neverSends() {
    return sim -> {
      Mailer mailer = sim.shared(Mailer.class, FakeMailer::new);
      sim.processes(1, p -> mailer.count());
      sim.atEnd(() -> {
        assert mailer.count() == 1 : "\nwanted 1,\n-> at a.Frame\n got 0";
      });
    };
  }

  public Setup inherited() {
    return sim -> {
      Mailer mailer = sim.shared(Mailer.class, FakeMailer::new);
      sim.processes(1, p -> mailer.sendNext());
    };
  }

  public Setup seeded() {
    return sim -> {
      Mailer mailer = sim.shared(Mailer.class, FakeMailer::new);
      mailer.send(0);
      UUID id = UUID.randomUUID();
      System.setProperty("id", id.toString());
      Simulation.Code code = p -> System.out.println(mailer.count() + " " + id + " " + System.getProperty("id"));
      sim.processes("reader", 1, code);
      sim.processes(1, code);
    };
  }

  public Setup exits() {
    return sim -> {
      Sim.mayExit(1);
      Mailer mailer = sim.shared(Mailer.class, FakeMailer::new);
      sim.processes(1, p -> {
        mailer.sendNext();
        System.exit(mailer.count() < 3 ? 1 : 0);
      });
      sim.atEnd(() -> System.out.println(mailer.count()));
    };
  }

  public Setup polls() {
    return sim -> {
      Mailer mailer = sim.shared(Mailer.class, FakeMailer::new);
      sim.processes(2, p -> {
        int polls = 0;
        while (p.number() == 1 && mailer.count() == 0) polls++;
        if (p.number() == 1) System.out.println(polls);
        Thread.sleep(20_000);
        Sim.shared(Mailer.class, FakeMailer::new).send(p.number());
      });
    };
  }

  static volatile int counted;

  public Setup threads() {
    return sim -> {
      Runnable counter = sim.shared(Runnable.class, () -> () -> {
        for (int step = 0; step < 1000; step++) counted++;
      });
      sim.processes(2, p -> {
        for (int thread = 0; thread < 20; thread++) new Thread(counter).start();
      });
      sim.atEnd(() -> System.out.println(counted));
    };
  }

  enum State {
    NEW,
    SENT {},
  }

  record Invoice(long id, State state, Optional<State> next) {}

  static final class Marker {

    static final Marker NONE = new Marker();
  }

  @SuppressWarnings("serial")
  static class Refused extends IOException {

    final State state = State.SENT;
  }

  static List<Object> samples() {
    Invoice invoice = new Invoice(1L << 40, State.SENT, Optional.of(State.NEW));
    return Arrays.asList(
      null,
      1.5,
      "text",
      Duration.ZERO,
      State.SENT,
      invoice,
      Set.of(invoice),
      EnumSet.of(State.SENT),
      new EnumMap<>(Map.of(State.NEW, invoice)),
      new HashMap<>(Map.of(State.SENT, 1, Marker.NONE, 2)),
      new ConcurrentHashMap<>(Map.of(invoice, 1)),
      new TreeSet<>(Set.of(State.NEW, State.SENT)),
      new LinkedList<>(Collections.nCopies(2000, State.NEW)),
      new Timestamp(5)
    );
  }

  @SuppressWarnings("unchecked")
  public Setup values() {
    return sim -> {
      UnaryOperator<Object> echo = sim.shared(UnaryOperator.class, () -> value -> {
        assert samples().equals(value) && value.equals(samples());
        return value;
      });
      Callable<?> failing = sim.shared(Callable.class, () -> () -> {
        throw new Refused();
      });
      Map<String, Object> store = sim.shared(Map.class, HashMap::new);
      sim.processes(2, p -> {
        assert samples().equals(echo.apply(samples()));
        Set<State> own = new HashSet<>(Set.of(State.NEW));
        store.put(p.name(), own);
        own.clear();
        for (int time = 0; time < 2; time++) assert ((Set<?>) store.get(p.name())).remove(State.NEW);
        assert store.merge(p.name(), 1, (old, one) -> State.SENT) == State.SENT;
        store.put("future", CompletableFuture.completedFuture(new State[] { State.SENT }));
        assert ((Future<State[]>) store.get("future")).get()[0] == State.SENT;
        try {
          failing.call();
        } catch (Refused refused) {
          refused.addSuppressed(new Error());
          System.out.println(refused.state == State.SENT && refused.getCause() == null);
        }
      });
    };
  }

  interface Database {
    Connection connect() throws SQLException;
  }

  public Setup database() {
    return sim -> {
      Database database = sim.shared(Database.class, () -> {
        DriverManager.getConnection("jdbc:h2:mem:a").createStatement().execute("create table sent(id int primary key)");
        return () -> DriverManager.getConnection("jdbc:h2:mem:a");
      });
      sim.processes(2, p -> {
        try (Connection connection = database.connect()) {
          System.out.println(connection.prepareStatement("insert into sent values (7)").executeUpdate());
        } catch (SQLIntegrityConstraintViolationException twice) {
          System.out.println("twice");
        }
      });
    };
  }

  public Setup unreachedCheck() {
    return sim ->
      sim.processes(1, p -> {
        if (p.number() == 2) enter();
      });
  }

  private static void enter() {
    Sim.enter("section");
  }

  /** Only a crash between the call and the next line sends an invoice twice. */
  public Setup sendsThenNotes() {
    return sim -> {
      Mailer mailer = sim.shared(Mailer.class, FakeMailer::new);
      sim.processes(1, p -> {
        for (int invoice = 0; invoice < 5; invoice++) {
          java.io.File note = new java.io.File("sent-" + invoice);
          if (!note.exists()) mailer.send(invoice);
          note.createNewFile();
        }
      });
    };
  }

  /** Who creates the znode sends the invoice, so it is sent at most once. */
  interface Ledger {
    long open(long term);

    void settle(long term, long batch);
  }

  static class FencedLedger implements Ledger {

    long newest;
    long last;

    public long open(long term) {
      newest = Math.max(newest, term);
      return last;
    }

    public void settle(long term, long batch) {
      if (term < newest) return;
      check(batch);
      last = batch;
    }

    void check(long batch) {}
  }

  static class CheckedLedger extends FencedLedger {

    @Override
    void check(long batch) {
      if (batch != last + 1) throw new AssertionError("a batch was settled twice");
    }
  }

  static void settle(String servers, Ledger ledger) throws Exception {
    ZooKeeper zk = new ZooKeeper(servers, 4000, event -> {});
    Thread.sleep(3000);
    try {
      zk.create("/leader", null, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
      long term = zk.exists("/leader", false).getCzxid();
      long batch = ledger.open(term) + 1;
      Thread.sleep(2000);
      ledger.settle(term, batch);
    } catch (KeeperException notLeader) {
      System.out.println(notLeader);
    }
  }

  public Setup fences() {
    return sim -> {
      Ledger ledger = sim.shared(Ledger.class, CheckedLedger::new);
      sim.processes(2, p -> settle(p.connectString(), ledger));
    };
  }

  public Setup fencesWithoutCheck() {
    return sim -> {
      Ledger ledger = sim.shared(Ledger.class, FencedLedger::new);
      sim.processes(2, p -> settle(p.connectString(), ledger));
    };
  }

  public Setup entersAgain() {
    return sim ->
      sim.processes(1, p -> {
        Sim.enter("db");
        Sim.enter("db");
        Sim.leave("db");
        Sim.leave("db");
      });
  }

  public Setup entersInTwoThreads() {
    return sim ->
      sim.processes(1, p -> {
        Sim.enter("db");
        new Thread(() -> Sim.enter("db")).start();
      });
  }

  public Setup claims() {
    return sim -> {
      Mailer mailer = sim.shared(Mailer.class, FakeMailer::new);
      sim.processes(2, p -> {
        ZooKeeper zk = new ZooKeeper(p.connectString(), 4000, event -> {});
        Thread.sleep(3000);
        try {
          zk.create("/7", null, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
          mailer.send(7);
        } catch (KeeperException notMine) {
          System.out.println(notMine);
        }
      });
      sim.atEnd(() -> {
        assert mailer.count() <= 1;
      });
    };
  }

  /** One process has no rival, so only a sabotage of its writes shows whether its check works. */
  private static Setup counts(boolean isChecked) {
    return sim -> {
      Mailer mailer = sim.shared(Mailer.class, FakeMailer::new);
      sim.processes(1, p -> {
        ZooKeeper zk = new ZooKeeper(p.connectString(), 4000, event -> {});
        Thread.sleep(3000);
        try {
          zk.create("/n", new byte[] { 0 }, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
          zk.setData("/n", new byte[] { 1 }, 0);
          if (zk.getData("/n", false, null)[0] != 1) mailer.send(1);
        } catch (KeeperException givesUp) {
          System.out.println(givesUp);
        }
      });
      sim.atEnd(() -> {
        assert mailer.count() <= (isChecked ? 0 : 1);
      });
    };
  }

  public Setup readsItsWrite() {
    return counts(true);
  }

  public Setup allowsAnyRead() {
    return counts(false);
  }

  public Setup eachReadsItsWrite() {
    return sim ->
      sim.processes(2, p -> {
        ZooKeeper zk = new ZooKeeper(p.connectString(), 4000, event -> {});
        Thread.sleep(3000);
        String path = zk.create("/" + p.name(), new byte[] { 0 }, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        zk.setData(path, new byte[] { 1 }, 0);
        // The message looks like that of an exception, but this is still an assertion.
        assert zk.getData(path, false, null)[0] == 1 : "LostWriteError: it is gone";
      });
  }

  public Setup progresses() {
    return sim -> {
      Sim.testsProgress();
      new SharingTest().fencesWithoutCheck().describe(sim);
    };
  }

  public Setup stalls() {
    return sim -> {
      Sim.testsProgress();
      new SharingTest().neverSends().describe(sim);
    };
  }

  public static class Main {

    static final Mailer MAILER = Sim.shared(Mailer.class, () -> {
      System.out.println("made");
      return new FakeMailer();
    });

    public static void main(String[] args) {
      MAILER.send(7);
    }
  }
}
