package zabsim.host;

import java.net.NetworkInterface;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Properties;
import java.util.Random;
import java.util.Timer;
import java.util.TimerTask;
import java.util.concurrent.*;
import zabsim.scheduler.Machine;

/**
 * Fails unless the rewritten JDK runs threads in virtual time, in an order that depends only on the seed. It uses the
 * private parts of the JDK that neither the compiler nor JdkRewriter checks. The argument is the folder of this class.
 */
public final class SelfTest {

  private static final long HOUR_MS = 3_600_000;

  private SelfTest() {}

  public static void main(String[] arguments) throws Throwable {
    // A wait in real time would last an hour.
    Thread.ofPlatform()
      .daemon()
      .start(() -> {
        try {
          Thread.sleep(60_000);
        } catch (InterruptedException e) {
          return;
        }
        System.err.println("a thread waited in real time");
        Runtime.getRuntime().halt(1);
      });
    Host.seal();
    Class<?> program = new Loader(Path.of(arguments[0], "none"), List.of(arguments)).loadClass(Program.class.getName());
    List<String> first = run(program, 1);
    List<String> sorted = first
      .stream()
      .map(line -> line.split(" ")[0])
      .sorted()
      .toList();
    List<String> expected = List.of("common@1", "join@4", "poll@1", "pool@1", "socket@0", "timer@1", "virtual@1");
    if (!sorted.equals(expected)) throw new IllegalStateException("threads woke as " + sorted + ", not " + expected);
    List<String> again = run(program, 1);
    if (!first.equals(again)) throw new IllegalStateException("one seed gave " + first + " and " + again);
    if (first.equals(run(program, 2))) throw new IllegalStateException("another seed gave the same run");
  }

  private static List<String> run(Class<?> program, long seed) throws Throwable {
    Machine machine = Host.machineOf(program, new String[0], (Properties) System.getProperties().clone());
    for (long at = 0; at >= 0; ) at = machine.turn(at, at, seed, 0);
    // The socket of the program adds reports in JSON to its notes.
    return machine.reports
      .toString()
      .lines()
      .filter(line -> !line.startsWith("{"))
      .toList();
  }

  public static final class Program extends TimerTask {

    private static int notes;

    private enum State {
      ONE,
    }

    public static void main(String[] arguments) throws Exception {
      ServerSocket port = new ServerSocket(0, 0, NetworkInterface.getByName("lo").getInetAddresses().nextElement());
      new Socket(port.getInetAddress(), port.getLocalPort()).getOutputStream().write(7);
      if (port.accept().getInputStream().read() == 7) note("socket");
      ScheduledExecutorService pool = Executors.newScheduledThreadPool(3);
      new Timer().schedule(new Program(), HOUR_MS);
      pool.schedule(() -> note("pool"), 1, TimeUnit.HOURS);
      pool.submit(() -> noteLater("poll"));
      ForkJoinPool.commonPool().submit(() -> noteLater("common"));
      Executors.newVirtualThreadPerTaskExecutor().submit(() -> noteLater("virtual"));
      Thread.sleep(HOUR_MS);
      Thread.currentThread().join(3 * HOUR_MS);
      boolean isOwn = State.valueOf("ONE") == State.ONE && Program.class.getDeclaredField("notes").getInt(null) > 0;
      if (isOwn && Machine.current().threads().getFirst().stack().length > 0) note("join");
    }

    @Override
    public void run() {
      note("timer");
    }

    private static Object noteLater(String name) throws InterruptedException {
      new LinkedBlockingQueue<>().poll(1, TimeUnit.HOURS);
      return note(name);
    }

    private static Object note(String name) {
      long number = new Random().nextLong() ^ ThreadLocalRandom.current().nextLong() ^ notes++;
      long hours = Instant.now().toEpochMilli() / HOUR_MS;
      Machine.current().reports.append(name + "@" + hours + " " + number + Thread.currentThread() + "\n");
      return null;
    }
  }
}
