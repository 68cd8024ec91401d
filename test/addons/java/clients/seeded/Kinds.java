package shop;

import static org.junit.jupiter.api.Assertions.*;

import io.netty.channel.epoll.EpollEventLoopGroup;
import java.io.File;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.ref.WeakReference;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.AccessController;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import javax.management.remote.*;
import javax.security.auth.Subject;
import org.junit.jupiter.api.*;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.runner.RunWith;
import org.junit.runners.Parameterized;
import org.junit.runners.Suite;
import org.mockito.Mockito;
import zabsim.Zabsim;

/** Tests that were not written for seeds, one of each kind. */
public class Kinds {

  static final AtomicInteger DEPTH = new AtomicInteger();

  static void overflow() {
    DEPTH.incrementAndGet();
    overflow();
  }

  static void startProcess() {
    assertDoesNotThrow(() -> new ProcessBuilder("true").start());
  }

  static Thread started(String name, Runnable work) {
    Thread thread = new Thread(work, name);
    thread.start();
    return thread;
  }

  static class Right {

    static int runs;

    @Test
    void hasNewStaticFields() {
      assertEquals(0, runs++);
    }

    @Test
    void changesOnlyCopiesOfFiles(@TempDir Path temporary) throws IOException {
      assertEquals("as committed", Files.readString(Path.of("src/note.txt")));
      Files.writeString(Path.of("src/note.txt"), "changed");
      Files.copy(Path.of("src/note.txt"), temporary.resolve("copy"));
      assertEquals("changed", Files.readString(temporary.resolve("copy")));
      assertTrue(new File("data/zookeeper").mkdirs());
    }

    @Test
    void getsTheSettingsOfTheBuild() {
      assertEquals("north", System.getProperty("shop.region"));
      assertEquals("3", System.getenv("SHOP_SHELVES"));
      assertEquals("3", System.getenv().getOrDefault("SHOP_SHELVES", "0"));
    }

    @Test
    void knowsTheNamesOfThreads() {
      assertTrue(
        Executors.defaultThreadFactory()
          .newThread(() -> {})
          .getName()
          .matches("pool-\\d+-thread-1")
      );
    }

    @Test
    void seesTheClockMove() {
      assertTrue(Instant.now().isBefore(Instant.now()));
      long before = System.currentTimeMillis();
      double sum = 0;
      for (int number = 0; number < 3_000_000; number++) sum += Math.sqrt(number);
      assertTrue(sum > 0 && System.currentTimeMillis() > before);
      while (System.currentTimeMillis() < before + 20);
    }

    @Test
    void readsBeans() throws IOException {
      var server = JMXConnectorServerFactory.newJMXConnectorServer(
        new JMXServiceURL("service:jmx:rmi://"),
        null,
        ManagementFactory.getPlatformMBeanServer()
      );
      server.start();
      JMXServiceURL address = server.getAddress();
      assertTrue(JMXConnectorFactory.connect(address).getMBeanServerConnection().getMBeanCount() > 0);
      server.stop();
      assertThrows(IOException.class, () -> JMXConnectorFactory.connect(address));
    }

    @Test
    void outlivesAnotherThread() throws InterruptedException {
      started("careless", () -> fail()).join();
    }

    @Test
    void hashesTheMethodOfALambda() throws Exception {
      Runnable lambda = () -> {};
      Thread.sleep(lambda.getClass().getMethod("run").hashCode() & 0xffff);
    }

    @Test
    void hashesItsFolder() throws Exception {
      Path note = Path.of("src/note.txt").toRealPath();
      assertEquals(note, Path.of(System.getProperty("basedir"), "src/note.txt"));
      assertEquals(note, Path.of(getClass().getResource("/note.txt").toURI()));
      assertEquals(12, getClass().getResourceAsStream("/note.txt").readAllBytes().length);
      Thread.sleep(note.toString().hashCode() & 0xffff);
    }

    @RepeatedTest(3)
    void isRepeated() {}
  }

  static class Overflowing {

    @Test
    void catchesOverflow() {
      assertThrows(StackOverflowError.class, Kinds::overflow);
    }
  }

  static class Wrong {

    final CountDownLatch closing = new CountDownLatch(1);

    @AfterEach
    void close() throws InterruptedException {
      closing.countDown();
      Thread.sleep(1000);
      System.out.println("closed");
    }

    @Test
    void losesAnUpdate() throws InterruptedException {
      started("guard", () -> assertDoesNotThrow(() -> closing.await()));
      Thread.sleep(90_000);
      System.out.println("the shop \u001b[2Jopens");
      AtomicInteger sold = new AtomicInteger();
      Runnable sell = () -> {
        for (int item = 0; item < 40; item++) sold.set(sold.get() + 1);
      };
      Thread other = started("seller", sell);
      sell.run();
      other.join();
      assertEquals(80, sold.get());
    }

    @Test
    void waitsForEver() throws InterruptedException {
      synchronized (this) {
        started("second", this::lock).join();
      }
    }

    synchronized void lock() {}

    @Test
    void waitsBesideATimer() throws InterruptedException {
      Executors.newScheduledThreadPool(1).scheduleAtFixedRate(() -> {}, 1, 1, TimeUnit.SECONDS);
      closing.await();
    }

    @ParameterizedTest
    @ValueSource(ints = { 2, 3, 4 })
    void failsForOneValue(int value) {
      assertEquals(0, value % 2);
    }

    @Test
    @Timeout(30)
    void timesOut() throws InterruptedException {
      closing.await();
    }

    @Test
    void exits() {
      System.exit(0);
    }

    @Test
    void failsAfterHarmlessObstacles() throws Exception {
      assertThrows(IOException.class, () -> new Socket("stock.invalid", 80));
      try (var watcher = Path.of("").getFileSystem().newWatchService()) {
        watcher.poll();
      }
      assertThrows(AssertionError.class, Kinds::startProcess);
      System.gc();
      started("probe", Kinds::startProcess).join();
      assertTrue(new Random().nextBoolean());
    }

    /** Each JVM has started at another time. */
    @Test
    void readsTheRealMachine() throws InterruptedException {
      Thread.sleep(ProcessHandle.current().info().startInstant().orElseThrow().toEpochMilli() % 500_000);
      fail();
    }
  }

  static class Unfit {

    @Test
    void startsAProcess() {
      startProcess();
    }

    @Test
    void waitsForAProcess() throws InterruptedException {
      CountDownLatch done = new CountDownLatch(1);
      started("starter", () -> {
        startProcess();
        done.countDown();
      });
      done.await();
    }

    @Test
    void waitsForTheCollector() {
      WeakReference<Object> listener = new WeakReference<>(new Object());
      System.gc();
      assertNull(listener.get());
    }

    @Test
    void watchesFiles() throws IOException {
      try (var watcher = Path.of("").getFileSystem().newWatchService()) {
        assertNotNull(watcher.poll());
      }
    }

    @Test
    void usesEpoll() {
      new EpollEventLoopGroup(1);
    }

    @Test
    void mocksAnEnum() {
      Mockito.mock(TimeUnit.class);
    }

    @Test
    void stopsAThread() {
      new Thread().stop();
    }

    @Test
    void mocksAStaticMethod() {
      Mockito.mockStatic(Kinds.class);
    }

    @Test
    void suspendsAThread() {
      new Thread().suspend();
    }

    @Test
    void asksTheSecurityManager() {
      Subject.getSubject(AccessController.getContext());
    }

    @Test
    void callsAnotherHost() throws IOException {
      new Socket("stock.invalid", 80).close();
    }

    @Test
    @Disabled("out of stock")
    void isDisabled() {}

    @Test
    void skipsWhatCannotRun() {
      Assumptions.assumeFalse(Boolean.getBoolean("zabsim.isSealed"));
      startProcess();
    }

    @Test
    void assumesTooMuch() {
      Assumptions.assumeTrue(false, "it is Sunday");
    }
  }

  @TestMethodOrder(MethodOrderer.MethodName.class)
  static class Story {

    static boolean isOpen;

    @Test
    void step1() {
      isOpen = true;
    }

    @Test
    void step2() {
      assertTrue(isOpen);
    }

    @Test
    void step3() {
      assertTrue(isOpen && new Random().nextBoolean());
    }
  }

  static class Hasty {

    boolean isDone;

    @Test
    void onlySleepsForAThread() throws InterruptedException {
      started("worker", () -> isDone = true);
      Thread.sleep(1);
      assertTrue(isDone);
    }
  }

  @ParameterizedClass
  @ValueSource(ints = { 1, 2 })
  static class Sizes {

    @Parameter
    int size;

    @Test
    void holdsForAll() {
      assertTrue(size > 0);
    }

    @Test
    void holdsForOne() {
      assertEquals(1, size);
    }
  }

  @RunWith(Suite.class)
  @Suite.SuiteClasses(Old.class)
  public static class OldSuite {}

  static class Untidy {

    @AfterAll
    static void close() {
      fail("the door is open");
    }

    @Test
    void passesByItself() {}
  }

  static class Checking {

    @Test
    void callsZabsim() throws ClassNotFoundException {
      Zabsim.clients(2, Class.forName("TimeSlots")).duration(Duration.ofSeconds(30)).seed(1).runs(1).check();
    }
  }

  @RunWith(Parameterized.class)
  public static class Old {

    @Parameterized.Parameter
    public int seconds;

    @Parameterized.Parameters
    public static List<Integer> times() {
      return List.of(1, 100);
    }

    @org.junit.Test(timeout = 60_000)
    public void sleeps() throws InterruptedException {
      Thread.sleep(1000 * seconds);
    }
  }
}
