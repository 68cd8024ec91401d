package zabsim;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.io.ObjectOutputStream;
import java.io.OutputStream;
import java.io.Serializable;
import java.io.UncheckedIOException;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Map;
import java.util.StringJoiner;
import java.util.regex.Pattern;

/** Prepares a setup in the test's JVM. In the sealed JVM, SetupMain runs it. */
final class Setups {

  private static final Pattern FIXED_COLLECTION = Pattern.compile(
    "java\\.util\\.(ImmutableCollections|Arrays|Collections\\$(Empty|Singleton|Unmodifiable)).*"
  );

  private Setups() {}

  /** Writes the setup into a folder of the class path. Returns the value of the scenario's key `clients`. */
  static String clientsOf(Setup setup, Path folder) {
    write(setup, folder);
    Description description = described(setup);
    if (description.counts.isEmpty()) {
      throw new IllegalStateException("The setup starts no process; add sim.processes(3, p -> ...).");
    }
    String end = description.checks.isEmpty() ? "" : ", atEnd";
    StringJoiner clients = new StringJoiner(", ", "{ ", " }");
    description.counts.forEach((name, count) ->
      clients.add("'" + name + "': { count: " + count + ", java: zabsim.SetupMain, args: ['" + name + "'" + end + "] }")
    );
    return clients.toString();
  }

  /**
   * The serialized setup in this folder, if any, which has the values that its lambda captured. The lambda's name is
   * left out, because it changes when another lambda is inserted above.
   */
  static String valuesIn(Path folder) throws IOException {
    Path file = folder.resolve(Description.RESOURCE);
    return Files.exists(file) ? Files.readString(file, ISO_8859_1).replaceAll("(?s).lambda\\$[\\w$]+", "") : "";
  }

  /** A fake may leave something in this JVM, such as a database. So it is made only if the setup itself uses it. */
  private static Description described(Setup setup) {
    try {
      return new Description(setup, (type, factory) -> placeholderOf(type));
    } catch (Exception | AssertionError needsFakes) {
      return describedWithFakes(setup);
    }
  }

  private static Object placeholderOf(Class<?> type) {
    return Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] { type }, (proxy, method, arguments) -> {
      throw new UnsupportedOperationException();
    });
  }

  private static Description describedWithFakes(Setup setup) {
    try {
      return new Description(setup, (type, factory) -> factory.call());
    } catch (AssertionError error) {
      String remedy = "An assertion in the setup runs before any process; put it into sim.atEnd(() -> ...): ";
      throw new IllegalStateException(remedy + error.getMessage(), error);
    } catch (RuntimeException error) {
      throw error;
    } catch (Exception error) {
      throw new IllegalStateException("The setup threw " + error, error);
    }
  }

  private static void write(Setup setup, Path folder) {
    try (
      OutputStream file = Files.newOutputStream(Files.createDirectories(folder).resolve(Description.RESOURCE));
      ObjectOutputStream values = new FixedValues(file, setup.getClass())
    ) {
      values.writeObject(setup);
    } catch (IOException error) {
      throw new UncheckedIOException(error);
    }
  }

  /** Refuses what can change, because the runs would change a copy, and the test would check the original. */
  private static final class FixedValues extends ObjectOutputStream {

    private final Class<?> test;

    FixedValues(OutputStream file, Class<?> setup) throws IOException {
      super(file);
      // Older compilers of Kotlin make a class for each lambda, as Java does for an anonymous one.
      test = setup.getEnclosingClass() != null ? setup.getEnclosingClass() : setup.getNestHost();
      enableReplaceObject(true);
    }

    @Override
    protected Object replaceObject(Object value) {
      if (value instanceof Serializable && !canChange(value)) return value;
      throw new IllegalStateException("The setup runs in another JVM, so it cannot use " + remedyFor(value));
    }

    private String remedyFor(Object value) {
      if (test.isInstance(value)) {
        return (
          "`this`, a field or an instance method of " +
          test.getSimpleName() +
          ". Copy a value into a local variable, make a method static, and make a fake with sim.shared." +
          " An anonymous or inner class uses `this` too; write a static class instead."
        );
      }
      return (
        "the " +
        value.getClass().getTypeName() +
        " from outside. Make it inside of the setup: a fake with sim.shared, to be checked in sim.atEnd." +
        " Only serializable values that cannot change are taken along, such as a String or List.copyOf(...)."
      );
    }
  }

  private static boolean canChange(Object value) {
    Class<?> type = value.getClass();
    if (value instanceof Enum) return false;
    // Lambdas and big numbers are written with arrays of objects and of bytes.
    if (type.isArray()) return !(value instanceof Object[] || value instanceof byte[]);
    if (!type.getName().startsWith("java.")) return hasVariableField(type);
    if (value instanceof Collection || value instanceof Map) return !FIXED_COLLECTION.matcher(type.getName()).matches();
    return value instanceof Appendable || type.getName().startsWith("java.util.concurrent.");
  }

  private static boolean hasVariableField(Class<?> type) {
    if (type == null) return false;
    for (Field field : type.getDeclaredFields()) {
      if ((field.getModifiers() & (Modifier.STATIC | Modifier.FINAL | Modifier.TRANSIENT)) == 0) return true;
    }
    return hasVariableField(type.getSuperclass());
  }
}
