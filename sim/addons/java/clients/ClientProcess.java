package zabsim;

import static java.util.stream.Collectors.joining;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.security.CodeSource;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.regex.Pattern;
import zabsim.scheduler.Machine;
import zabsim.scheduler.Tcp;
import zabsim.scheduler.ThreadState;

/** Runs the main method of a user's class in a Machine. java-code.ts reads its reports. */
public final class ClientProcess implements Machine.Listener {

  private static final Pattern LIBRARIES = Pattern.compile(System.getProperty("zabsim.libraries"));
  /** PERF: each name of a class is matched only once. */
  private static final Map<String, Boolean> IS_OF_USER = new HashMap<>();
  private static final Set<String> USED = new HashSet<>();
  /** How often the user's code has slept or waited in each thread. */
  private static final ThreadLocal<Integer> WAITS = ThreadLocal.withInitial(() -> 0);

  /** For the processes of a setup, this is the class of the test. */
  static Class<?> mainClass;

  private ClientProcess() {}

  /** The first word is the name of the class. */
  public static void main(String[] words) throws Throwable {
    Machine machine = Machine.current();
    listen();
    Link.reports = machine.reports::append;
    machine.tcp = new Tcp(Sim.name(), System.getProperty("zabsim.hosts").split(","));
    System.setProperty("io.netty.transport.noNative", "true");
    Thrown.prepare();
    Method main = mainOf(words[0]);
    try {
      if (main != null) main.invoke(null, (Object) Arrays.copyOfRange(words, 1, words.length));
    } catch (InvocationTargetException e) {
      throw e.getCause();
    }
  }

  /** A process begins with this, and so do the commons. */
  static void listen() {
    Machine.current().listener = new ClientProcess();
    Machine.current().output = new ClientLog.Output();
    Sim.events = ClientProcess::onStatement;
    Sim.sharing = Fakes::ofType;
  }

  /** Assertions are on, as under Maven and Gradle. Otherwise an `assert` would be a check that cannot fail. */
  private static Method mainOf(String name) {
    ClassLoader loader = ClientProcess.class.getClassLoader();
    loader.setDefaultAssertionStatus(true);
    try {
      mainClass = loader.loadClass(name);
      Method main = mainClass.getMethod("main", String[].class);
      if (!Modifier.isStatic(main.getModifiers())) throw new NoSuchMethodException();
      main.setAccessible(true);
      return main;
    } catch (ClassNotFoundException e) {
      Link.report("missing: name", name);
    } catch (NoSuchMethodException e) {
      Link.report("failed: reason", name + " has no method `public static void main(String[] args)`");
    }
    return null;
  }

  /** The trace has no threads or source lines, so a report of its own has those of a deadline or section. */
  private static void onStatement(String header, Object[] values) {
    String event = header.substring(0, header.indexOf(':'));
    // A process that only states the intent of its test has come to no check.
    if (!event.equals("stated")) {
      String thread = Thread.currentThread().getName();
      String place = placeIn(new Throwable().getStackTrace());
      Link.report("statement: event, name, thread, place", event, values[0], thread, place);
    }
    Link.report(header, values);
  }

  static boolean isOfUser(String className) {
    return IS_OF_USER.computeIfAbsent(className, name -> !LIBRARIES.matcher(name).find() && !isProxy(name));
  }

  /** The proxy of a fake may be in the user's package, but has no source. */
  static boolean isProxy(String classOrFrame) {
    return classOrFrame.startsWith("$Proxy") || classOrFrame.contains(".$Proxy");
  }

  /**
   * A class is of the user's project if it is in a folder, or if its package begins like that of the main class. Any
   * other may belong to a library that Zabsim does not know, and such a library may catch its own assertions.
   */
  static boolean isOfProject(Class<?> type) {
    if (type.getClassLoader() != mainClass.getClassLoader() || !isOfUser(type.getName())) return false;
    CodeSource source = type.getProtectionDomain().getCodeSource();
    if (source != null && source.getLocation() != null && source.getLocation().getPath().endsWith("/")) return true;
    return domainOf(type).equals(domainOf(mainClass));
  }

  /** The first two names of the package, such as com.acme. */
  private static List<String> domainOf(Class<?> type) {
    return Arrays.stream(type.getPackageName().split("\\.")).limit(2).toList();
  }

  /** Fails the run, and ends the process. */
  static void fail(Throwable error) {
    Thrown.onReceived(error, mainClass);
    Link.report(
      "uncaught: thread, error, stack, isAssertion, waits",
      Thread.currentThread().getName(),
      error.toString(),
      ClientLog.stackOf(error),
      error instanceof AssertionError,
      WAITS.get()
    );
  }

  @Override
  public void onUncaught(String thread, Throwable error) {
    if (thread.startsWith("zabsim-")) onFailure(thread, error);
    else if (error instanceof NoClassDefFoundError && error.getCause() instanceof ClassNotFoundException missing) {
      Link.report("missing: name", missing.getMessage());
    } else fail(error);
  }

  @Override
  public void onDeadlock(List<ThreadState> threads) {
    Link.report("deadlock: names", threads.stream().map(ThreadState::name).toList());
  }

  @Override
  public void onUncontrolled(String call, String place) {
    if (Boolean.getBoolean("zookeeper.client.secure") && ServerProcess.isIdleReadOfNetty(call, place)) return;
    Link.report("uncontrolled: call, place", call, place);
  }

  @Override
  public void onExit(int code) {
    OwnCopies.compareNow();
    Link.report("exited: code, isAllowed", code, Sim.hasStated("mayExit", Integer.toString(code)::equals));
  }

  @Override
  public void onFailure(String what, Throwable cause) {
    Link.report("failed: reason", what + ClientLog.stackOf(cause).stream().map("\n    at "::concat).collect(joining()));
  }

  // ---------------------------------------------------------------------------------------------- for Transform

  /** A class with a call of this method of Sim is in use. */
  public static void uses(String method) {
    if (USED.add(method)) Link.report("uses: method", method);
  }

  public static void onWait() {
    OwnCopies.compare();
    WAITS.set(WAITS.get() + 1);
  }

  /** The fault `stretch` lengthens the sleep of a thread in a critical section, by answering late. */
  public static void onSlept() throws InterruptedException, ExecutionException {
    if (!Boolean.getBoolean("zabsim.marksWork") || !Sim.isInSection()) return;
    FakeCalls.readAnswers();
    Link.question("slept").get();
  }

  /** Where a request comes from: the fields of an Origin of curator/history.ts. */
  public static Object[] origin() {
    OwnCopies.compare();
    StackTraceElement[] stack = new Throwable().getStackTrace();
    StringBuilder methods = new StringBuilder();
    for (StackTraceElement frame : stack) {
      String type = frame.getClassName();
      if (!type.contains(".curator.framework.")) continue;
      methods
        .append(type.substring(type.lastIndexOf('.') + 1))
        .append('.')
        .append(frame.getMethodName())
        .append(' ');
    }
    return new Object[] { placeIn(stack), Thread.currentThread().getName(), methods.toString(), WAITS.get() };
  }

  /** The line that makes a request: the user's, or else that of a recipe which works in the background, or null. */
  static String placeIn(StackTraceElement[] stack) {
    StackTraceElement found = null;
    for (StackTraceElement frame : stack) {
      boolean isOfUser = isOfUser(frame.getClassName());
      if (isOfUser || (found == null && frame.getClassName().contains(".curator.framework.recipes."))) found = frame;
      if (isOfUser) break;
    }
    if (found == null) return null;
    boolean hasLine = found.getFileName() != null && found.getLineNumber() > 0;
    return hasLine ? found.getFileName() + ":" + found.getLineNumber() : found.getClassName();
  }

  /** ClientCnxnSocketNIO.doIO gives a request its xid just before it writes the request. */
  public static void onXid(Object[] origin, int xid) {
    if (origin == null) return;
    Link.report("origin: xid, place, thread, methods, waits", xid, origin[0], origin[1], origin[2], origin[3]);
  }
}
