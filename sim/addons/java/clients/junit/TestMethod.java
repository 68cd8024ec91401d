package zabsim;

import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toList;

import java.io.IOException;
import java.lang.StackWalker.StackFrame;
import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** The test that has called Zabsim. It is read from the stack, so the jar depends on no test framework. */
final class TestMethod {

  /** JUnit 4 and TestNG have the first annotation. All kinds of test on the JUnit Platform lead to the second. */
  private static final Set<String> MARKS = Set.of("Test", "Testable");
  /** A user's annotation may have ParameterizedTest, which has TestTemplate, which has Testable. */
  private static final int MARK_DEPTH = 4;

  /** How many checks each test has started, in all and with the same inputs. */
  private static final Map<String, Integer> TURNS = new ConcurrentHashMap<>();

  private final Class<?> type;
  private final String name;

  private TestMethod(StackFrame frame) {
    type = frame.getDeclaringClass();
    // A dynamic test, or one with a timeout, has only a lambda on the stack, which is named after its method.
    name = frame.getMethodName().replaceFirst("^lambda\\$", "").replaceFirst("\\$.*", "");
  }

  /** The outermost test on the stack, or else the direct caller. */
  static TestMethod calling() {
    List<TestMethod> callers = StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE).walk(frames ->
      frames
        .map(TestMethod::new)
        .dropWhile(one -> one.type == TestMethod.class || one.type == Zabsim.class)
        .collect(toList())
    );
    return callers
      .stream()
      .filter(TestMethod::isTest)
      .reduce((inner, outer) -> outer)
      .orElse(callers.get(0));
  }

  /** It depends only on names, so a repeat still fits after a repair. */
  String id() {
    return String.format("%08x", (type.getName() + "." + name).hashCode());
  }

  /** Describes a check of this test as JSON. Call it once for each check, because it counts them. */
  String owner(List<Object> inputs) {
    String hash = String.format("%08x", inputs.hashCode());
    return String.format(
      Locale.ROOT,
      "{\"type\":%s,\"method\":%s,\"tests\":[%s],\"inputs\":\"%s\",\"turn\":%d,\"copy\":%d}",
      Json.quoted(type.getName()),
      Json.quoted(name),
      tests().stream().map(Json::quoted).collect(joining(",")),
      hash,
      TURNS.merge(id(), 1, Integer::sum) - 1,
      TURNS.merge(id() + hash, 1, Integer::sum) - 1
    );
  }

  boolean isTest() {
    return tests().contains(name);
  }

  /** The names of the test methods that the class declares. */
  private List<String> tests() {
    try {
      return Stream.of(type.getDeclaredMethods())
        .filter(one -> isMarked(one, MARK_DEPTH))
        .map(Method::getName)
        .distinct()
        .sorted()
        .collect(toList());
    } catch (LinkageError ofOptionalLibrary) {
      return List.of();
    }
  }

  /** The stack does not tell which class has inherited a test, so any class fits then. */
  Repeat.Selection selection() {
    if (!isTest()) return new Repeat.Selection("*", List.of());
    // A runner of JUnit 4 may add the parameters to the name.
    String end = annotationsOf(type).anyMatch(one -> one.getSimpleName().equals("RunWith")) ? "*" : "";
    return new Repeat.Selection(mayBeInherited() ? "*" : type.getName(), List.of(name + end));
  }

  /** Drops the frames of the test framework, which would be longer than the report. */
  <T extends Throwable> T thrown(T error) {
    StackTraceElement[] frames = error.getStackTrace();
    int end = frames.length;
    while (end > 0 && !frames[end - 1].getClassName().equals(type.getName())) end--;
    error.setStackTrace(Arrays.copyOf(frames, end));
    return error;
  }

  @Override
  public String toString() {
    return type.getName().replaceFirst(".*\\.", "") + "." + name;
  }

  private static boolean isMarked(AnnotatedElement element, int depth) {
    return (
      depth > 0 &&
      annotationsOf(element).anyMatch(one -> MARKS.contains(one.getSimpleName()) || isMarked(one, depth - 1))
    );
  }

  private static Stream<Class<?>> annotationsOf(AnnotatedElement element) {
    return Stream.of(element.getAnnotations()).map(Annotation::annotationType);
  }

  private boolean mayBeInherited() {
    if (Modifier.isAbstract(type.getModifiers())) return true;
    try {
      Path classes = Path.of(TestJvm.entryOf(type));
      try (Stream<Path> files = Files.walk(classes)) {
        return files.anyMatch(file -> isSubclass(classes.relativize(file).toString()));
      }
    } catch (IOException | RuntimeException unknown) {
      return true;
    }
  }

  private boolean isSubclass(String file) {
    if (!file.endsWith(".class")) return false;
    String other = file.replaceFirst("\\.class$", "").replace('/', '.');
    try {
      return Class.forName(other, false, type.getClassLoader()).getSuperclass() == type;
    } catch (ClassNotFoundException | LinkageError notLoadable) {
      return false;
    }
  }
}
