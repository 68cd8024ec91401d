package zabsim;

import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toList;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.platform.engine.ConfigurationParameters;
import org.junit.platform.engine.EngineExecutionListener;
import org.junit.platform.engine.ExecutionRequest;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.TestEngine;
import org.junit.platform.engine.TestExecutionResult;

/** Gives the selected tests to Zabsim's engine, and their results to the build. Its side is seeded-tests.ts. */
final class SeededTests implements AutoCloseable {

  /** Build tools add the jars of these classes by themselves, so the class path of the tests may lack them. */
  private static final List<String> OF_PLATFORM = List.of(
    "org.junit.platform.launcher.Launcher",
    "org.junit.platform.engine.TestEngine",
    "org.junit.platform.commons.JUnitException",
    "org.opentest4j.TestAbortedException"
  );
  private static final Pattern FRAME = Pattern.compile("(?:.*/)?(.+)\\.([^.]+)\\((.+):(\\d{1,9})\\)");

  private static final class Skipped extends RuntimeException {

    private static final long serialVersionUID = 1;

    Skipped(String reason) {
      super(reason, null, false, false);
    }
  }

  private final EngineExecutionListener listener;
  private final List<SelectedTest> tests;
  private final Map<String, String> configuration;
  private int done;
  private Engine engine;
  /** After this error, no further test gets a result. */
  private Exception fatal;

  SeededTests(ExecutionRequest request) {
    listener = request.getEngineExecutionListener();
    tests = SelectedTest.below(request.getRootTestDescriptor()).collect(toList());
    configuration = configurationOf(request.getConfigurationParameters());
  }

  private static Map<String, String> configurationOf(ConfigurationParameters parameters) {
    Set<String> keys;
    try {
      keys = parameters.keySet();
    } catch (IncompatibleClassChangeError beforeVersion1_9) {
      keys = System.getProperties().stringPropertyNames();
    }
    Map<String, String> all = new TreeMap<>();
    for (String key : keys)
      if (key.startsWith("junit.jupiter.")) parameters.get(key).ifPresent(one -> all.put(key, one));
    return all;
  }

  /** The engine answers in the order of the leaves. */
  void run(TestDescriptor node) {
    listener.executionStarted(node);
    if (node.getChildren().isEmpty() && !node.isTest()) listener.dynamicTestRegistered(StandIn.addTo(node));
    List<TestDescriptor> children = List.copyOf(node.getChildren());
    children.forEach(this::run);
    listener.executionFinished(
      node,
      children.isEmpty() ? resultOf(tests.get(done++)) : TestExecutionResult.successful()
    );
  }

  private TestExecutionResult resultOf(SelectedTest test) {
    if (fatal != null) return TestExecutionResult.failed(fatal);
    try {
      if (engine == null) engine = start();
      return reported(test, engine.next(line -> Build.print("Zabsim: " + line)));
    } catch (IOException | RuntimeException error) {
      Build.print("✘ Zabsim: " + (error instanceof IllegalStateException ? error.getMessage() : error));
      return TestExecutionResult.failed((fatal = error));
    }
  }

  private Engine start() throws IOException {
    Path folder = Build.newFolder("seeds");
    Map<String, Object> job = new TreeMap<>();
    job.put("seeds", Build.setting("seeds").orElseThrow());
    Build.setting("timeout").ifPresent(time -> job.put("timeout", time));
    job.put("classPath", classPath());
    job.put("tests", tests.stream().map(SelectedTest::fields).collect(toList()));
    Files.writeString(folder.resolve("tests.json"), Json.textOf(job));
    Map<String, String> properties = new TreeMap<>(configuration);
    properties.put("zabsim.assertions", Boolean.toString(getClass().desiredAssertionStatus()));
    return new Engine(folder, List.of("seeds"), properties);
  }

  private static String classPath() {
    List<Class<?>> needed = new ArrayList<>();
    ServiceLoader.load(TestEngine.class)
      .stream()
      .forEach(provider -> needed.add(provider.type()));
    try {
      for (String name : OF_PLATFORM) needed.add(Class.forName(name));
    } catch (ClassNotFoundException e) {
      throw new IllegalStateException("The tests lack the class " + e.getMessage() + " of JUnit.", e);
    }
    Stream<String> jars = needed.stream().map(TestJvm::entryOf);
    return Stream.concat(Stream.of(TestJvm.classPath().split(File.pathSeparator)), jars)
      .distinct()
      .collect(joining(File.pathSeparator));
  }

  /** `result` has the fields of a SeededResult of seeded-test-text.ts. */
  private TestExecutionResult reported(SelectedTest test, Map<String, String> result) throws IOException {
    String outcome = result.get("outcome");
    if (outcome.equals("callsZabsim")) return runHere(test);
    String report = result.get("report") + (result.containsKey("seeds") ? advice(test, result) : "");
    Build.print(report.stripTrailing());
    if (outcome.equals("passed")) return TestExecutionResult.successful();
    if (outcome.equals("skipped")) return TestExecutionResult.aborted(new Skipped(result.get("headline")));
    // Maven prints a message twice, and keeps the printed report. Gradle does neither.
    String message = Build.isMaven() ? result.get("headline") : report;
    Throwable error = outcome.equals("failed") ? new AssertionError(message) : new IllegalStateException(message);
    error.setStackTrace(framesIn(result.getOrDefault("stack", "")));
    return TestExecutionResult.failed(error);
  }

  private String advice(SelectedTest test, Map<String, String> result) throws IOException {
    boolean isWithClass = result.get("selection").equals("class");
    List<String> methods = tests
      .stream()
      .filter(other -> other == test || (isWithClass && other.type.equals(test.type)))
      .map(other -> other.method)
      .distinct()
      .collect(toList());
    boolean isWhole = methods.contains("") || test.suite().isPresent();
    Repeat.Selection selection = new Repeat.Selection(test.suite().orElse(test.type), isWhole ? List.of() : methods);
    return Repeat.advice(result.get("title"), selection, "seeds", result.get("seeds"));
  }

  /** A test that calls Zabsim.check makes its own runs. */
  private TestExecutionResult runHere(SelectedTest test) {
    Launch.Result result = Launch.run(List.of(test.id()), configuration).get(0);
    if (result.status == Launch.Status.PASSED) return TestExecutionResult.successful();
    if (result.status == Launch.Status.FAILED) return TestExecutionResult.failed(result.error);
    return TestExecutionResult.aborted(new Skipped(result.text));
  }

  private static StackTraceElement[] framesIn(String stack) {
    return stack
      .lines()
      .map(FRAME::matcher)
      .filter(Matcher::matches)
      .map(one -> new StackTraceElement(one.group(1), one.group(2), one.group(3), Integer.parseInt(one.group(4))))
      .toArray(StackTraceElement[]::new);
  }

  @Override
  public void close() {
    if (engine != null) engine.close();
  }
}
