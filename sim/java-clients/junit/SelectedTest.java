package zabsim;

import java.util.Map;
import java.util.stream.Stream;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.TestSource;
import org.junit.platform.engine.support.descriptor.AbstractTestDescriptor;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.engine.support.descriptor.MethodSource;

/** A test that the build has selected. It is a leaf of JUnit's tree, which nearly always is a method. */
final class SelectedTest {

  final TestDescriptor descriptor;
  /** The name of its class. */
  final String type;
  /** Empty if only its class can be selected. */
  final String method;

  private SelectedTest(TestDescriptor descriptor) {
    this.descriptor = descriptor;
    TestSource source = descriptor.getSource().orElse(null);
    method = source instanceof MethodSource ? ((MethodSource) source).getMethodName() : "";
    type = typeOf(descriptor);
  }

  static Stream<SelectedTest> below(TestDescriptor node) {
    if (node.getChildren().isEmpty()) return Stream.of(new SelectedTest(node));
    return node.getChildren().stream().flatMap(SelectedTest::below);
  }

  private static String typeOf(TestDescriptor node) {
    TestSource source = node.getSource().orElse(null);
    if (source instanceof MethodSource) return ((MethodSource) source).getClassName();
    if (source instanceof ClassSource) return ((ClassSource) source).getClassName();
    return node.getParent().map(SelectedTest::typeOf).orElse("*");
  }

  /** A test of a suite runs as if it were selected directly, which is what the command for a repeat does. */
  String id() {
    String id = descriptor.getUniqueId().toString();
    return method.isEmpty() ? id : id.substring(id.lastIndexOf("[engine:"));
  }

  /** These are the fields of a SelectedTest of test-series.ts. */
  Map<String, String> fields() {
    return Map.of("id", id(), "type", type, "name", toString());
  }

  /** A method with parameters is no test, and JUnit adds one for each invocation. Here one stands for all of them. */
  TestDescriptor addInvocation() {
    TestSource source = method.isEmpty() ? null : descriptor.getSource().orElse(null);
    TestDescriptor all = new AbstractTestDescriptor(
      descriptor.getUniqueId().append("zabsim", "all"),
      descriptor.getLegacyReportingName(),
      source
    ) {
      @Override
      public Type getType() {
        return Type.TEST;
      }
    };
    descriptor.addChild(all);
    return all;
  }

  /** JUnit 4 has a leaf for each set of parameters, and adds those to its name. */
  @Override
  public String toString() {
    String name = descriptor.getLegacyReportingName();
    String simple = type.replaceFirst(".*\\.", "");
    if (name.equals(type)) return simple;
    return simple + "." + (name.startsWith(method + "(") ? method : name);
  }
}
