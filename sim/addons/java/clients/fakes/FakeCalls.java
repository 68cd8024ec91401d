package zabsim;

import static java.util.stream.Collectors.joining;

import java.lang.invoke.MethodHandles;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import zabsim.scheduler.Commons;
import zabsim.scheduler.Machine;

/**
 * Carries the calls of processes to one fake. The thread waits for Zabsim before and after each call, so that a fault
 * can come at exactly these moments.
 */
record FakeCalls(String name, Object fake) implements InvocationHandler {
  /** A line of the trace should fit on a screen. */
  private static final int LONGEST_TEXT = 60;
  /** The name of a lambda has an address, which differs in each JVM. */
  private static final Pattern ADDRESS = Pattern.compile("/0x\\p{XDigit}+");
  private static final Pattern INTERFACE_OF_VALUES = Pattern.compile(
    "java\\.(time|nio\\.file|util\\.stream)\\..*|java\\..*(Collection|List|Set|Map|Entry|Queue|Deque|Iterable|terator" +
      "|Enumeration|Future|CompletionStage|CharSequence|Comparable|Serializable)"
  );

  private static boolean readsAnswers;

  /** `text` is null for a method without a result. */
  private record Answer(Parcel value, String text, boolean isThrown) {}

  /** One object may be shared by several interfaces. Then `earlier` is its last proxy. */
  static Object proxyOf(Class<?> type, Object fake, Object earlier) {
    Set<Class<?>> types = new LinkedHashSet<>(List.of(type));
    if (earlier != null) types.addAll(List.of(earlier.getClass().getInterfaces()));
    FakeCalls calls = new FakeCalls((types.size() == 1 ? type : fake.getClass()).getSimpleName(), fake);
    return Proxy.newProxyInstance(FakeCalls.class.getClassLoader(), types.toArray(Class<?>[]::new), calls);
  }

  /** Null if the object is no proxy of a fake. */
  static Object fakeBehind(Object object) {
    return object instanceof Proxy && Proxy.getInvocationHandler(object) instanceof FakeCalls calls ? calls.fake : null;
  }

  @Override
  public Object invoke(Object proxy, Method method, Object[] given) throws Throwable {
    Object[] arguments = given == null ? new Object[0] : given;
    Class<?> owner = method.getDeclaringClass();
    if (owner == Object.class) return switch (method.getName()) {
      case "equals" -> fakeBehind(arguments[0]) == fake;
      case "hashCode" -> name.hashCode();
      default -> name;
    };
    // A default method that the fake inherits is production code, and may have a race between its calls.
    if (method.isDefault() && fake.getClass().getMethod(method.getName(), method.getParameterTypes()).equals(method)) {
      var inherited = MethodHandles.privateLookupIn(owner, MethodHandles.lookup()).unreflectSpecial(method, owner);
      return inherited.bindTo(proxy).invokeWithArguments(arguments);
    }
    return call(method, arguments);
  }

  private Object call(Method method, Object[] arguments) throws Throwable {
    String called = name + "." + method.getName();
    if (Commons.isVisited()) throw Fakes.refusal("a process has hidden " + name + " in an object that is not copied");
    refuseCallbacks(called, method, arguments);
    Parcel sent = Parcel.of(arguments);
    String texts = Arrays.stream(arguments).map(FakeCalls::textOf).collect(joining(", "));
    String place = ClientProcess.placeIn(new Throwable().getStackTrace());
    readAnswers();
    OwnCopies.compare();
    Link.ask("fakeCalling: method, args, place", called, texts, place);
    Answer answer = Fakes.visit(() -> answerTo(method, (Object[]) sent.open()));
    Link.ask(
      "fakeCalled: method, args, place, " + (answer.isThrown ? "error" : "result"),
      called,
      texts,
      place,
      answer.text
    );
    if (answer.isThrown) throw (Throwable) answer.value.open();
    return answer.value.open();
  }

  private Answer answerTo(Method method, Object[] arguments) throws ReflectiveOperationException {
    Class<?> type = method.getReturnType();
    try {
      method.setAccessible(true);
      Object result = method.invoke(fake, arguments);
      if (isService(type, result)) result = proxyOf(type, result, null);
      return new Answer(Parcel.of(result), type == void.class ? null : textOf(result), false);
    } catch (InvocationTargetException e) {
      Throwable error = e.getCause();
      String message = error.getMessage() == null ? "" : ": " + cut(error.getMessage());
      return new Answer(Parcel.of(error), error.getClass().getSimpleName() + message, true);
    }
  }

  /** An object that is known only by an interface, and is equal only to itself, is of no use as a copy. */
  private static boolean isService(Class<?> declared, Object object) throws NoSuchMethodException {
    if (object == null || !declared.isInterface() || declared.isSealed()) return false;
    if (INTERFACE_OF_VALUES.matcher(declared.getName()).matches() || fakeBehind(object) != null) return false;
    if (object instanceof Proxy || object instanceof AutoCloseable || object.getClass().isHidden()) return true;
    if (object.getClass().getMethod("equals", Object.class).getDeclaringClass() != Object.class) return false;
    return object.getClass().isAnonymousClass() || !Parcel.holdsNoState(object);
  }

  /** A function of its arguments alone, such as Integer::sum, works as a copy. A listener does not. */
  private static void refuseCallbacks(String called, Method method, Object[] arguments) throws NoSuchMethodException {
    for (int at = 0; at < arguments.length; at++) {
      Class<?> type = method.getParameterTypes()[at];
      if (!isService(type, arguments[at])) continue;
      boolean onlyComputes = Arrays.stream(type.getMethods()).noneMatch(one -> one.getReturnType() == void.class);
      if (onlyComputes && Parcel.holdsNoState(arguments[at])) continue;
      String remedy =
        ", but a shared fake cannot call back into a process. Pass a value with `equals`, or let the process ask";
      throw Fakes.refusal(called + " gets a " + type.getSimpleName() + remedy);
    }
  }

  static void readAnswers() {
    if (readsAnswers) return;
    readsAnswers = true;
    Link.daemon("fakes", () -> {
      while (true) Link.obey(Machine.current().nextCommand());
    });
  }

  private static String textOf(Object value) {
    if (value instanceof String text) return '"' + cut(text) + '"';
    String text = ClientLog.shown(value);
    if (value == null || !text.startsWith(value.getClass().getName() + "@")) return cut(text);
    return value.getClass().isHidden() ? "a function" : "a " + value.getClass().getSimpleName();
  }

  private static String cut(String whole) {
    String text = ADDRESS.matcher(whole).replaceAll("").replace("\n", "\\n");
    if (text.codePointCount(0, text.length()) <= LONGEST_TEXT) return text;
    return text.substring(0, text.offsetByCodePoints(0, LONGEST_TEXT)) + "…";
  }
}
