package zabsim;

import java.lang.StackWalker.StackFrame;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;

/**
 * A validation is a failed assertion that Sim.mayCatch names, and that the project's own code catches. It fails no run.
 * The stack tells in advance whether a handler will get it, so any other assertion still fails before a `finally` runs.
 */
public final class Validations {

  /** Collections and streams pass each error of a callback on. Futures and other libraries may not. */
  private static final Pattern PASSES_ON = Pattern.compile(
    "java\\.lang\\.Iterable|java\\.util\\.(stream\\.|function\\.|concurrent\\.(Concurrent|CopyOnWrite))?[^.]+"
  );

  /** The lines of each method in which a handler takes an AssertionError. */
  private static final Map<String, BitSet> GUARDED_LINES = new HashMap<>();

  private Validations() {}

  /** ThrowHooks calls this for each handler that takes an AssertionError, and may go on without it. */
  public static void guards(String method, int firstLine, int lastLine) {
    GUARDED_LINES.computeIfAbsent(method, _ -> new BitSet()).set(firstLine, lastLine + 1);
  }

  static boolean includes(Throwable error) {
    if (!(error instanceof AssertionError)) return false;
    String message = Objects.toString(error.getMessage(), "");
    return Sim.hasStated("mayCatch", text -> text.equals(fileOf(error)) || message.contains(text));
  }

  /** Fails the run with an assertion that the code catches, and names the file that Sim.mayCatch would need. */
  static void failCaught(Throwable error) {
    if (fileOf(error) != null) Link.report("caught: file", fileOf(error));
    ClientProcess.fail(error);
  }

  private static String fileOf(Throwable error) {
    StackTraceElement[] stack = error.getStackTrace();
    return stack.length == 0 || !ClientProcess.isOfUser(stack[0].getClassName()) ? null : stack[0].getFileName();
  }

  /** Whether an assertion that is thrown into these frames comes to a handler of the project before any library. */
  static boolean reachesHandler(List<StackFrame> frames) {
    for (StackFrame frame : frames) {
      if (PASSES_ON.matcher(frame.getClassName()).matches()) continue;
      if (!ClientProcess.isOfProject(frame.getDeclaringClass())) return false;
      BitSet lines = GUARDED_LINES.get(Thrown.methodOf(frame));
      if (lines != null && frame.getLineNumber() >= 0 && lines.get(frame.getLineNumber())) return true;
    }
    return false;
  }
}
