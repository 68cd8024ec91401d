package zabsim;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.BiConsumer;

/**
 * What a program tells Zabsim about itself. In a run, Zabsim replaces this class by its own copy. Outside of a run,
 * nothing is checked.
 */
public final class Sim {

  /** Zabsim compares tokens up to this one exactly. */
  private static final long MAX_TOKEN = (1L << 53) - 1;
  private static final List<String> SECTIONS = new ArrayList<>();

  /** Null outside of a run. */
  static BiConsumer<String, Object[]> events;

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
   * Enters a section in which only one may be at a time (the check mutual-exclusion). Computing takes no virtual time,
   * so sleep or wait inside of the section.
   */
  public static void enter(String section) {
    enter(section, Duration.ZERO);
  }

  /** Two may be in the section for the time of the overlap, because a leader learns late that it was replaced. */
  public static void enter(String section, Duration overlap) {
    emit("entered: section, overlapMs", section, millisOf(overlap));
    if (events != null) SECTIONS.add(section);
  }

  public static void leave(String section) {
    if (events != null && !SECTIONS.remove(section)) {
      throw new AssertionError(name() + " leaves `" + section + "`, but has not entered it");
    }
    emit("left: section", section);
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

  /** Meets the deadline of this name. */
  public static void report(String name) {
    report(name, null);
  }

  /** The trace shows the value. All but whole numbers, booleans and collections become text. */
  public static void report(String name, Object value) {
    emit("reported: name, value", name, value);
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
