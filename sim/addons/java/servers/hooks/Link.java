package zabsim;

import java.io.BufferedReader;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Collection;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * The only connection of the JVM to the outside. Reports go to standard output as lines of JSON, and commands come
 * from standard input; sim/addons/java/proxy/jvm.ts lists both. Events, disk operations and packets share this one
 * pipe, so Zabsim sees every cause before its effect. The JVM ends when its standard input does, so it cannot outlive
 * Zabsim.
 */
final class Link {

  /** JavaScript represents integers up to this one exactly. */
  private static final long MAX_SAFE_INTEGER = (1L << 53) - 1;
  private static final int USUAL_REPORT_LENGTH = 256;

  /** In lockstep, ServerProcess collects the reports, and passes the commands on. */
  static Consumer<String> reports = Link::print;
  static Sockets sockets = Connection::obey;
  /** The process only inspects servers. What it does is no part of the run, and succeeds at once. */
  static boolean isAside;
  /** In lockstep: whether a fault lets this call to a file fail. If the call has to hang, the answer comes late. */
  static Predicate<String> fails = call -> false;

  private static final OutputStream OUTPUT = Clock.IS_VIRTUAL ? null : new FileOutputStream(FileDescriptor.out);
  private static final AtomicInteger QUESTIONS = new AtomicInteger();
  private static final Map<Integer, CompletableFuture<Boolean>> ANSWERS = new ConcurrentHashMap<>();
  /** PERF: each header is split into its words only once. */
  private static final Map<String, String[]> HEADERS = new ConcurrentHashMap<>();
  private static final CompletableFuture<Void> START = new CompletableFuture<>();

  /** A thread that has been at work within this time has not slept in between. */
  private static final long AWAKE_NANOS = 2_000_000;
  private static final ThreadLocal<Long> AWAKE_AT = ThreadLocal.withInitial(() -> System.nanoTime() - AWAKE_NANOS);
  private static volatile boolean isSlow;

  interface Sockets {
    void obey(String[] words) throws IOException;
  }

  private Link() {}

  /** The header has the type and the names of the values, as in "commit: zxid, acks". A null is left out. */
  static void report(String header, Object... values) {
    if (!isAside) reports.accept(object(header, values).append("}\n").toString());
  }

  /** Reports what the thread is about to do, and waits for the answer. False means that it fails. */
  static boolean ask(String header, Object... values) {
    return isAside || question(header, values).join();
  }

  /** Asks Zabsim without waiting for its answer. */
  static CompletableFuture<Boolean> question(String header, Object... values) {
    int question = QUESTIONS.incrementAndGet();
    CompletableFuture<Boolean> answer = new CompletableFuture<>();
    ANSWERS.put(question, answer);
    reports.accept(object(header, values).append(",\"question\":").append(question).append("}\n").toString());
    return answer;
  }

  /** Waits until Zabsim has seen all earlier reports, and until the JVM has seen all earlier commands. */
  static void catchUp() {
    ask("catchUp");
  }

  /** A thread is about to work. With the fault slowCpu it waits first, if it has just woken up or must yield. */
  static void schedule(boolean yields) {
    if (!isSlow) return;
    long awakeAt = AWAKE_AT.get();
    if (yields || System.nanoTime() - awakeAt >= AWAKE_NANOS) ask("schedule");
    AWAKE_AT.set(System.nanoTime());
  }

  /** The JVM is launched ahead of time, because that takes longer than a plan allows. Here it waits for its start. */
  static void awaitStart() {
    if (!Clock.IS_VIRTUAL) report("ready");
    START.join();
    Log.release();
  }

  static void fail(String what, Throwable cause) {
    cause.printStackTrace();
    MissingJar.check(cause);
    report("failed: reason", what + " failed: " + cause);
    Runtime.getRuntime().halt(1);
  }

  static void daemon(String name, Runnable work) {
    Thread thread = new Thread(work, "zabsim-" + name);
    thread.setDaemon(true);
    thread.start();
  }

  static void readCommands() {
    try (BufferedReader commands = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8))) {
      for (String line = commands.readLine(); line != null; line = commands.readLine()) obey(line);
    } catch (IOException e) {
      // Zabsim has ended.
    }
    Runtime.getRuntime().halt(1);
  }

  static void obey(String command) {
    try {
      obey(command.split(" "));
    } catch (IOException | RuntimeException e) {
      fail("a command", e);
    }
  }

  private static void obey(String[] words) throws IOException {
    switch (words[0]) {
      case "start":
        START.complete(null);
        break;
      case "clock":
        Clock.set(Double.parseDouble(words[1]), Double.parseDouble(words[2]), Double.parseDouble(words[3]));
        report("pong");
        break;
      case "slowCpu":
        isSlow = Boolean.parseBoolean(words[1]);
        break;
      case "answer":
        ANSWERS.remove(Integer.valueOf(words[1])).complete(Boolean.valueOf(words[2]));
        break;
      case "dataDamaged":
        ServerHooks.hasDamagedData = true;
        break;
      case "diskFails":
        DiskFile.refusesData = Boolean.parseBoolean(words[1]);
        break;
      default:
        sockets.obey(words);
    }
  }

  private static synchronized void print(String line) {
    try {
      OUTPUT.write(line.getBytes(StandardCharsets.US_ASCII));
    } catch (IOException e) {
      Runtime.getRuntime().halt(1);
    }
  }

  static StringBuilder object(String header, Object[] values) {
    String[] names = HEADERS.computeIfAbsent(header, key -> key.replace(":", "").replace(",", "").split(" "));
    StringBuilder text = new StringBuilder(USUAL_REPORT_LENGTH).append("{\"type\":\"").append(names[0]).append('"');
    for (int index = 0; index < values.length; index++) {
      if (values[index] != null) appendJson(
        text
          .append(",\"")
          .append(names[index + 1])
          .append("\":"),
        values[index]
      );
    }
    return text;
  }

  private static void appendJson(StringBuilder text, Object value) {
    if (value instanceof Long) text.append(Math.max(-MAX_SAFE_INTEGER, Math.min((Long) value, MAX_SAFE_INTEGER)));
    else if (value instanceof Integer || value instanceof Boolean) text.append(value);
    else if (value instanceof byte[]) text.append('"' + Base64.getEncoder().encodeToString((byte[]) value) + '"');
    else if (value instanceof Collection) appendList(text, (Collection<?>) value);
    else text.append(Json.quoted(value.toString()));
  }

  private static void appendList(StringBuilder text, Collection<?> values) {
    int start = text.append('[').length();
    for (Object value : values) appendJson(text.length() == start ? text : text.append(','), value);
    text.append(']');
  }
}
