package zabsim;

import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import zabsim.scheduler.Machine;
import zabsim.scheduler.ThreadState;

/**
 * Reports what a process prints, and what it logs through SLF4J from the level INFO on. The library behind SLF4J is not
 * asked, so its configuration can neither hide the log nor slow down each start of a process.
 */
public final class ClientLog implements InvocationHandler {

  /** A chain of causes may be a circle. */
  private static final int MOST_CAUSES = 10;
  private static final int LONGEST_ENTRY = 4000;

  private static Method format;

  private final String logger;

  private ClientLog(String logger) {
    this.logger = logger;
  }

  /** Standard output and standard error. */
  static final class Output extends OutputStream {

    private final ByteArrayOutputStream line = new ByteArrayOutputStream();

    @Override
    public void write(int one) {
      if (one != '\n') line.write(one);
      if (one != '\n' && line.size() < LONGEST_ENTRY) return;
      report(null, null, line.toString(StandardCharsets.UTF_8));
      line.reset();
    }
  }

  /** Takes the place of LoggerFactory.getLogger, which gets a name or a class. */
  public static Object getLogger(Object owner, Class<?> type) {
    ClientLog log = new ClientLog(owner instanceof Class<?> named ? named.getName() : String.valueOf(owner));
    return Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] { type }, log);
  }

  @Override
  public Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
    if (method.isDefault()) return InvocationHandler.invokeDefault(proxy, method, arguments);
    return switch (method.getName()) {
      case "isInfoEnabled", "isWarnEnabled", "isErrorEnabled" -> true;
      case "isDebugEnabled", "isTraceEnabled" -> false;
      case "getName", "toString" -> logger;
      case "hashCode" -> logger.hashCode();
      case "equals" -> proxy == arguments[0];
      case "info", "warn", "error" -> {
        log(method, arguments);
        yield null;
      }
      default -> null;
    };
  }

  /** A marker may come before the pattern, and the last value may be an exception. */
  private void log(Method method, Object[] arguments) throws ReflectiveOperationException {
    int first = method.getParameterTypes()[0] == String.class ? 1 : 2;
    Object[] values = Arrays.copyOfRange(arguments, first, arguments.length);
    if (method.isVarArgs() && values[0] != null) values = (Object[]) values[0];
    String text = formatted(arguments[first - 1], values);
    Throwable cause = values.length > 0 && values[values.length - 1] instanceof Throwable last ? last : null;
    report(method.getName().toUpperCase(Locale.ROOT), logger, cause == null ? text : text + "\n" + textOf(cause));
    if (cause != null) onException(cause);
  }

  private static void onException(Throwable cause) {
    Machine.current().onException();
    Thrown.onLogged(cause);
  }

  private static String formatted(Object pattern, Object[] values) throws ReflectiveOperationException {
    if (format == null) {
      format = Class.forName("org.slf4j.helpers.MessageFormatter").getMethod(
        "arrayFormat",
        String.class,
        Object[].class
      );
    }
    Object tuple = format.invoke(null, pattern, values);
    return String.valueOf(tuple.getClass().getMethod("getMessage").invoke(tuple));
  }

  /** The libraries log each lost connection. Only the user's exceptions and unchecked ones are worth their stacks. */
  private String textOf(Throwable error) {
    boolean isUsual = error instanceof Exception && !(error instanceof RuntimeException);
    if (isUsual && !ClientProcess.isOfUser(logger)) return error.toString();
    return error + "\n    at " + String.join("\n    at ", stackOf(error)).replace("    at Caused by", "Caused by");
  }

  private static void report(String level, String logger, String text) {
    String cut = text.length() > LONGEST_ENTRY ? text.substring(0, LONGEST_ENTRY) + "…" : text;
    Link.report("log: thread, level, logger, text", Thread.currentThread().getName(), level, logger, cut);
  }

  /** The frames without those of Zabsim. Each cause follows with a line of its own. */
  static List<String> stackOf(Throwable error) {
    List<String> lines = new ArrayList<>();
    for (Throwable one : causesOf(error)) {
      if (one != error) lines.add("Caused by: " + one);
      lines.addAll(ThreadState.framesOf(one.getStackTrace()));
    }
    return lines;
  }

  /** The error itself comes first. The list is empty for null. */
  static List<Throwable> causesOf(Throwable error) {
    List<Throwable> causes = new ArrayList<>();
    for (Throwable one = error; one != null && causes.size() < MOST_CAUSES; one = one.getCause()) causes.add(one);
    return causes;
  }
}
