package fakes;

import fakes.SharingTest.FakeMailer;
import fakes.SharingTest.Mailer;
import java.sql.DriverManager;
import java.util.*;
import java.util.concurrent.*;
import java.util.concurrent.atomic.*;
import java.util.function.*;
import java.util.logging.Logger;
import zabsim.*;

/** Setups that Zabsim has to refuse or warn of, and their near misses. */
public class MistakesTest {

  private int count = 2;

  public Setup usesThis() {
    return sim -> sim.processes(count, p -> {});
  }

  public Setup fakeOutside() {
    Mailer mailer = new FakeMailer();
    return sim -> sim.processes(2, p -> mailer.send(1));
  }

  public Setup listOutside() {
    List<List<Integer>> sent = List.of(new ArrayList<>());
    return sim -> sim.processes(2, p -> sent.get(0).add(1));
  }

  public Setup assertsEarly() {
    return sim -> {
      assert sim.shared(Mailer.class, FakeMailer::new).count() == 1;
    };
  }

  public Setup noInterface() {
    return sim -> sim.shared(FakeMailer.class, FakeMailer::new);
  }

  public Setup noProcess() {
    return sim -> {};
  }

  public Setup badName() {
    return sim -> sim.processes("a': {", 1, p -> {});
  }

  public Setup blocks() {
    return sim -> {
      BlockingQueue<?> queue = sim.shared(BlockingQueue.class, LinkedBlockingQueue::new);
      sim.processes(1, p -> queue.take());
    };
  }

  public Setup startsThread() {
    return sim -> {
      Runnable fake = sim.shared(Runnable.class, () -> () -> CompletableFuture.runAsync(() -> {}));
      sim.processes(1, p -> fake.run());
    };
  }

  public Setup callsBack() {
    return sim -> {
      Executor fake = sim.shared(Executor.class, () -> Runnable::run);
      sim.processes(1, p -> fake.execute(() -> {}));
    };
  }

  public Setup openFuture() {
    return sim -> {
      Supplier<?> fake = sim.shared(Supplier.class, () -> CompletableFuture::new);
      sim.processes(1, p -> fake.get());
    };
  }

  public Setup byClass() {
    return sim -> {
      FakeMailer fake = new FakeMailer();
      sim.shared(Mailer.class, () -> fake);
      sim.processes(1, p -> fake.send(1));
    };
  }

  static final Mailer MAILER = new FakeMailer();
  static final AtomicBoolean BUSY = new AtomicBoolean();
  static final Map<String, List<Integer>> BY_CUSTOMER = new HashMap<>();
  static long total;

  public Setup ownCopies() {
    return sim -> {
      List<Integer> sent = new ArrayList<>();
      sim.processes(2, p -> {
        for (int invoice = 0; invoice < 4; invoice++) {
          Thread.sleep(100);
          BUSY.set(!BUSY.get());
          MAILER.send(invoice);
          total++;
          sent.add(invoice);
          BY_CUSTOMER.computeIfAbsent("ann", key -> new ArrayList<>()).add(invoice);
        }
        Sim.report("done");
      });
    };
  }

  public Setup saysPerProcess() {
    return sim -> {
      Sim.perProcess("MistakesTest.total");
      new MistakesTest().ownCopies().describe(sim);
    };
  }

  public Setup ownDatabases() {
    return sim -> sim.processes(2, p -> DriverManager.getConnection("jdbc:h2:mem:a;PASSWORD=secret"));
  }

  static final Logger LOG = Logger.getLogger("test");
  static final Random RANDOM = new Random();
  static final Map<Integer, String> NAMES = new HashMap<>();
  static final Map<Integer, String> CACHE = new HashMap<>();
  static final Map<String, String> SETTINGS = new HashMap<>();
  static int limit;

  public Setup harmlessStatics() {
    return sim ->
      sim.processes(2, p -> {
        SETTINGS.put("servers", p.connectString());
        for (int step = 0; step < 4; step++) {
          Thread.sleep(1 + RANDOM.nextInt(100));
          if (limit == 0) limit = 5;
          CACHE.put(step, SETTINGS.keySet().toString());
          LOG.info(NAMES.computeIfAbsent(step, String::valueOf));
          if (p.number() == 1) total++;
        }
      });
  }
}
