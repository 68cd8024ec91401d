package zabsim;

import java.lang.StackWalker.StackFrame;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.regex.Pattern;
import zabsim.scheduler.Commons;
import zabsim.scheduler.Overflows;
import zabsim.scheduler.ThreadState;

/**
 * Follows what is thrown through the user's code. A failed assertion is reported before anybody can swallow it,
 * unless it is one of the Validations. Any other exception is reported when it escapes into a library, and taken back
 * if the user's code gets it again.
 */
public final class Thrown {

  /** These methods call code that may fail. If they pass its error on, the next frame of the user sees it again. */
  private static final Pattern EXPECTS_FAILURE = Pattern.compile(
    "org\\.(awaitility|assertj|mockito)\\.|org\\.(junit|testng)\\..*\\.(assert|expect)Throws"
  );
  private static final Pattern CLIENT_LIBRARY = Pattern.compile("org\\.apache\\.(zookeeper|curator)\\.");
  private static final StackWalker WALKER = StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE);
  /** Only so many exceptions can be taken back, so that a callback which always fails needs no ever longer search. */
  private static final int MAX_ESCAPES = 1000;

  private record Escape(int number, Throwable error, boolean isOfProject) {}

  private static final Deque<Escape> ESCAPES = new ArrayDeque<>();
  private static final Set<String> RETRIED_LINES = new HashSet<>();
  /** The last error of each thread that a caller has waited for. */
  private static final ThreadLocal<Throwable> EXPECTED = new ThreadLocal<>();
  private static int escapes;

  private Thrown() {}

  /** Runs the initializer of this class, which must not be left to a thread whose stack is full. */
  static void prepare() {}

  // ---------------------------------------------------------------------------------------------- for ThrowHooks

  /** A loop tries this line again if an assertion fails in it. */
  public static void retries(String line) {
    RETRIED_LINES.add(line);
  }

  /** Code of this class has caught the error, or has got it as an argument. */
  public static void onReceived(Throwable error, Class<?> type) {
    if (Overflows.leavesNoRoom(error) || ESCAPES.isEmpty()) return;
    List<Throwable> causes = ThreadState.causesOf(error);
    boolean isOfProject = ClientProcess.isOfProject(type);
    for (Escape escape : List.copyOf(ESCAPES)) {
      if (escape.isOfProject && !isOfProject) continue;
      if (causes.stream().noneMatch(cause -> cause == escape.error)) continue;
      ESCAPES.removeIf(other -> other == escape);
      Link.report("received: number", escape.number);
    }
  }

  /** The handler of a loop that tries again has caught the error. */
  public static void onRetried(Throwable error, Class<?> type) {
    onReceived(error, type);
    EXPECTED.set(error);
    if (isAssertionOfUser(error)) onAttempt(false);
  }

  /** An attempt of such a loop has ended. One loop may serve many assertions, so its caller stands for them. */
  public static void onAttempt(boolean hasHeld) {
    List<StackFrame> frames = frames();
    StackFrame loop = frames.get(0),
      caller = frames.get(1);
    if (ClientProcess.isOfProject(caller.getDeclaringClass())) reportWait(caller.toString(), hasHeld, frames);
    else if (ClientProcess.isOfProject(loop.getDeclaringClass())) reportWait(methodOf(loop), hasHeld, frames);
  }

  /** The code calls Awaitility's untilAsserted, or that has returned. */
  public static void onUntilAsserted(boolean hasHeld) {
    List<StackFrame> frames = frames();
    reportWait(frames.getFirst().toString(), hasHeld, frames);
  }

  /** Any other handler has caught the error. */
  public static void onCaught(Throwable error, Class<?> type) {
    onReceived(error, type);
    if (!isAssertionOfUser(error) || !ClientProcess.isOfProject(type) || Validations.includes(error)) return;
    if (!isExpected(error, frames())) Validations.failCaught(error);
  }

  /** The error ends a method of this class. */
  public static void onLeaving(Throwable error, Class<?> type) {
    if (Overflows.leavesNoRoom(error)) return;
    onReceived(error, type);
    // A loader answers in this way when a library probes for an optional class.
    if (error instanceof ClassNotFoundException && ClassLoader.class.isAssignableFrom(type)) return;
    // PERF: a walk over the whole stack in each frame would make a deep recursion quadratic.
    Class<?> caller = WALKER.walk(all -> all.skip(2).findFirst())
      .orElseThrow()
      .getDeclaringClass();
    if (caller == type) return;
    boolean isOfProject = ClientProcess.isOfProject(type);
    if (!isOfProject && ClientProcess.isOfUser(caller.getName())) return;
    List<StackFrame> frames = frames();
    List<StackFrame> callers = frames.subList(1, frames.size());
    boolean isOutermost = callers.stream().noneMatch(frame -> ClientProcess.isOfUser(frame.getClassName()));
    if (!isOfProject && !isOutermost) return;
    if (isExpected(error, callers)) return;
    if (isAssertionOfUser(error) && Validations.reachesHandler(callers)) {
      if (!Validations.includes(error)) Validations.failCaught(error);
    } else if (isAssertionOfUser(error)) ClientProcess.fail(error);
    // Awaitility gives up with an exception whose cause is the assertion.
    else if (
      isOutermost && ThreadState.causesOf(error).stream().anyMatch(Thrown::isAssertionOfUser)
    ) ClientProcess.fail(error);
    else if (escapes(error, callers.getFirst())) addEscape(error, type);
  }

  // ---------------------------------------------------------------------------------------------- decisions

  /**
   * An assertion that is logged fails the run, also a library's own, unless a caller has waited for it. A validation
   * fails only at the level ERROR, with which the code itself calls it a defect.
   */
  static void onLogged(Throwable error, boolean isAsError) {
    boolean isExcused = error == EXPECTED.get() || (!isAsError && Validations.includes(error));
    if (error instanceof AssertionError && !isExcused) ClientProcess.fail(error);
    // Libraries log a missing optional class below the level ERROR, and go on without it.
    if (isAsError) ThreadState.causesOf(error)
      .stream()
      .filter(LinkageError.class::isInstance)
      .findFirst()
      .ifPresent(Thrown::reportLinkage);
  }

  private static void reportLinkage(Throwable error) {
    String place = ClientLog.stackOf(error)
      .stream()
      .filter(frame -> !frame.startsWith("java.base/"))
      .findFirst()
      .orElse("an unknown place");
    Link.report("linkage: error, place", error.toString().lines().findFirst().orElse(""), place);
  }

  private static List<StackFrame> frames() {
    return WALKER.walk(all -> all.dropWhile(frame -> frame.getDeclaringClass() == Thrown.class).toList());
  }

  static String methodOf(StackFrame frame) {
    return frame.getClassName() + "." + frame.getMethodName();
  }

  /** A wait inside of assertThrows is meant to be in vain. */
  private static void reportWait(String place, boolean hasHeld, List<StackFrame> frames) {
    if (frames.stream().anyMatch(frame -> EXPECTS_FAILURE.matcher(methodOf(frame)).find())) return;
    Link.report("awaited: place, hasHeld", place, hasHeld);
  }

  private static boolean isAssertionOfUser(Throwable error) {
    if (!(error instanceof AssertionError)) return false;
    StackTraceElement[] stack = error.getStackTrace();
    return stack.length == 0 || !CLIENT_LIBRARY.matcher(stack[0].getClassName()).find();
  }

  private static boolean isExpected(Throwable error, List<StackFrame> frames) {
    for (StackFrame frame : frames) {
      String method = methodOf(frame);
      if (EXPECTS_FAILURE.matcher(method).find() || RETRIED_LINES.contains(method + ":" + frame.getLineNumber())) {
        EXPECTED.set(error);
        return true;
      }
    }
    return false;
  }

  /** Curator's RetryLoop tries again or passes the exception on, so it swallows none. */
  private static boolean escapes(Throwable error, StackFrame caller) {
    // What a shared fake throws goes to the process that has called it.
    if (Commons.isVisited()) return false;
    if (ClientProcess.isOfProject(caller.getDeclaringClass())) return false;
    if (caller.getMethodName().equals("callWithRetry")) return false;
    // Each coroutine of Kotlin that is cancelled ends in this way.
    if (error instanceof CancellationException && caller.getClassName().startsWith("kotlin")) return false;
    return ThreadState.causesOf(error).stream().noneMatch(Thrown::isCancellation);
  }

  /** These exceptions are the usual way to end a task or a leadership. */
  private static boolean isCancellation(Throwable error) {
    return error instanceof InterruptedException || error.getClass().getName().endsWith(".CancelLeadershipException");
  }

  private static void addEscape(Throwable error, Class<?> type) {
    if (ESCAPES.size() == MAX_ESCAPES) ESCAPES.removeFirst();
    Escape escape = new Escape(++escapes, error, ClientProcess.isOfProject(type));
    ESCAPES.add(escape);
    String what = error.toString(),
      place = placeOf(error, type);
    boolean isAllowed = Sim.hasStated("mayThrow", text -> what.contains(text) || place.contains("(" + text + ":"));
    Link.report(
      "escaped: number, error, place, isOwed, isAllowed",
      escapes,
      what,
      place,
      escape.isOfProject,
      isAllowed
    );
  }

  private static String placeOf(Throwable error, Class<?> type) {
    for (StackTraceElement frame : error.getStackTrace()) {
      if (ClientProcess.isOfUser(frame.getClassName())) return frame.toString();
    }
    return type.getName();
  }
}
