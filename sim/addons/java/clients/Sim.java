package zabsim;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.function.BiConsumer;
import java.util.function.Predicate;

/**
 * What a program tells Zabsim about itself. In a run, Zabsim replaces this class by its own copy. Outside of a run,
 * nothing is checked.
 */
public final class Sim {

  /** Zabsim compares tokens up to this one exactly. */
  private static final long MAX_TOKEN = (1L << 53) - 1;
  /** For each section, the thread of each entry that was not left yet. */
  private static final Map<String, List<Thread>> HOLDERS = new HashMap<>();

  /** Null outside of a run. */
  static BiConsumer<String, Object[]> events;

  static Sharing sharing = (type, factory) -> factory.call();

  interface Sharing {
    Object fakeOf(Class<?> type, Callable<?> factory) throws Exception;
  }

  private Sim() {}

  /** The name of this process in the scenario, such as worker-2. */
  public static String name() {
    return System.getProperty("zabsim.name", "client");
  }

  /** The servers that this process may connect to, such as zk1:2181,zk2:2181. */
  public static String connectString() {
    return System.getProperty("zabsim.connectString", "localhost:2181");
  }

  /**
   * The fake of this interface that all processes share. The first call in a run makes it, and it outlives crashes.
   * Each call of it is atomic. Arguments, results and exceptions are copied. Outside of a run, each fake is a new one.
   */
  public static <T> T shared(Class<T> type, Callable<? extends T> factory) {
    return fakeOf(type, factory, sharing);
  }

  static <T> T fakeOf(Class<T> type, Callable<?> factory, Sharing maker) {
    String name = type.getSimpleName();
    if (!type.isInterface()) {
      throw new IllegalArgumentException(name + " is a class; share the fake by an interface that it implements");
    }
    try {
      return type.cast(Objects.requireNonNull(maker.fakeOf(type, factory), "the fake of " + name + " is null"));
    } catch (RuntimeException error) {
      throw error;
    } catch (Exception error) {
      throw new IllegalStateException("the fake of " + name + " cannot be made: " + error, error);
    }
  }

  /**
   * Enters a section in which only one may be at a time (the check mutual-exclusion). Computing takes no virtual time,
   * so sleep or wait inside of the section. The thread that is in it may enter again, and then leaves as often.
   */
  public static void enter(String section) {
    enter(section, Duration.ZERO);
  }

  /** Two may be in the section for the time of the overlap, because a leader learns late that it was replaced. */
  public static void enter(String section, Duration overlap) {
    List<Thread> holders = holdersOf(section);
    boolean isOtherThread = !holders.isEmpty() && !holders.contains(Thread.currentThread());
    if (isOtherThread) emit("entered: section, overlapMs, isOtherThread", section, millisOf(overlap), true);
    else emit("entered: section, overlapMs", section, millisOf(overlap));
    holders.add(Thread.currentThread());
  }

  /** Any thread may leave for the one that has entered, as the listener of an election does. */
  public static void leave(String section) {
    if (events != null) {
      List<Thread> holders = holdersOf(section);
      if (holders.isEmpty()) throw new AssertionError(name() + " leaves `" + section + "`, but has not entered it");
      if (!holders.remove(Thread.currentThread())) holders.remove(0);
    }
    emit("left: section", section);
  }

  /** Whether this thread has entered a section, and not left it. */
  static boolean isInSection() {
    return HOLDERS.values()
      .stream()
      .anyMatch(holders -> holders.contains(Thread.currentThread()));
  }

  /** Outside of a simulation, nothing is remembered. */
  private static List<Thread> holdersOf(String section) {
    if (events == null) return new ArrayList<>();
    HOLDERS.putIfAbsent(section, new ArrayList<>());
    return HOLDERS.get(section);
  }

  /** A resource has accepted this fencing token. Its tokens must only rise (the check rising-tokens). */
  public static void useToken(String resource, long token) {
    if (events != null && (token > MAX_TOKEN || token < -MAX_TOKEN)) {
      throw new AssertionError("a fencing token has 53 bits at most, and " + token + " has more");
    }
    emit("tokenUsed: resource, token", resource, token);
  }

  /**
   * This process must report the name, or enter a section of that name, within this time (the check deadlines-met).
   * The time starts again after each fault.
   */
  public static void within(Duration time, String name) {
    emit("expected: name, withinMs", name, millisOf(time));
  }

  /**
   * Any process must report the name within this time, or be in a section of that name (the check deadlines-met). The
   * deadline outlives this process. Call it in a loop to say that there is always a leader again.
   */
  public static void somebodyWithin(Duration time, String name) {
    emit("expected: name, withinMs, isShared", name, millisOf(time), true);
  }

  /** Like within, but the time also runs during faults. Only a pause of this process stops it. It tests a timeout. */
  public static void alwaysWithin(Duration time, String name) {
    emit("expected: name, withinMs, isFirm", name, millisOf(time), true);
  }

  /** The test checks only that the code gets its work done. So it need not fail if locks and the like do not work. */
  public static void testsProgress() {
    emit("stated: names, word", "*", "testsProgress");
  }

  /** The sections, resources or deadlines that match a pattern such as "job-*" are one subject: one test serves all. */
  public static void group(String names) {
    emit("stated: names, word", notEmpty("group", names), "group");
  }

  /** No second process has to come to the sections or resources that match a pattern such as "*-cache". */
  public static void needsNoRival(String names) {
    emit("stated: names, word", notEmpty("needsNoRival", names), "needsNoRival");
  }

  /** The work in sections that match a pattern such as "job-*" is always short, so Zabsim doesn't stretch it. */
  public static void mayBeShort(String names) {
    emit("stated: names, word", notEmpty("mayBeShort", names), "mayBeShort");
  }

  /**
   * The code validates input with assertions, and may catch them: those in a file such as "Parser.java", or those
   * whose message contains the text.
   */
  public static void mayCatch(String fileOrMessage) {
    state("mayCatch", fileOrMessage);
  }

  /**
   * A task or a callback may end with an exception that nobody looks at: one in a file such as "Heartbeat.java", or one
   * whose class or message contains the text.
   */
  public static void mayThrow(String fileOrException) {
    state("mayThrow", fileOrException);
  }

  /** A process may exit with this status although it has lost no connection. */
  public static void mayExit(int status) {
    state("mayExit", Integer.toString(status));
  }

  /** Each process is meant to change its own copy of this, such as the static field "WorkerTest.attempts". */
  public static void perProcess(String name) {
    state("perProcess", name);
  }

  /** A statement is a system property, because each process inherits those that the setup of a test sets. */
  private static void state(String method, String text) {
    if (events != null) System.setProperty("zabsim." + method + "." + notEmpty(method, text), "true");
  }

  /** Whether this method of Sim was called with a text that fits. */
  static boolean hasStated(String method, Predicate<String> fits) {
    String prefix = "zabsim." + method + ".";
    for (String property : System.getProperties().stringPropertyNames()) {
      if (property.startsWith(prefix) && fits.test(property.substring(prefix.length()))) return true;
    }
    return false;
  }

  private static String notEmpty(String method, String text) {
    if (text == null || text.isEmpty()) throw new IllegalArgumentException("Sim." + method + " needs a text");
    return text;
  }

  /**
   * Makes a report that no process may make again with this method (the check only-once), as in once("invoice sent",
   * 27). Values are compared by their text.
   */
  public static void once(String name, Object value) {
    if (events != null) emit("reported: name, value, isOnce", name, textOf(value), true);
  }

  /** Meets the deadline of this name. */
  public static void report(String name) {
    report(name, null);
  }

  /** The trace shows the value. All but whole numbers, booleans and collections become text. */
  public static void report(String name, Object value) {
    emit("reported: name, value", name, value);
  }

  /** The text of Object.toString differs for equal values, so a check of it could not fail. */
  private static String textOf(Object value) {
    if (value == null) throw new AssertionError("Sim.once needs a value, but got null");
    if (value instanceof Collection) ((Collection<?>) value).stream().filter(Objects::nonNull).forEach(Sim::textOf);
    String text = value.toString();
    if (!text.equals(value.getClass().getName() + "@" + Integer.toHexString(value.hashCode()))) return text;
    String type = value.getClass().getTypeName();
    throw new AssertionError("Sim.once compares texts, but " + type + " has no toString; pass an id instead");
  }

  private static long millisOf(Duration time) {
    if (time.isNegative()) throw new AssertionError("a time cannot be negative: " + time);
    return time.toMillis();
  }

  private static void emit(String header, Object... values) {
    Objects.requireNonNull(values[0], "the name is null");
    if (events != null) events.accept(header, values);
  }
}
