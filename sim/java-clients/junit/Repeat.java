package zabsim;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toList;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Writes the command that repeats a failed run, and reads the setting in that command. */
final class Repeat {

  /** The test, the seed, and the number of the run. */
  private static final Pattern VALUE = Pattern.compile("([0-9a-f]{8}):(-?\\d+)/(\\d{1,9})");
  /** Gradle names the temporary folder of a test's JVM after its task. */
  private static final Pattern TASK = Pattern.compile(".*/tmp/([^/]+)/work");

  private static volatile boolean hasFitted;

  static {
    Build.setting("repeat").filter(VALUE.asMatchPredicate()).ifPresent(Repeat::warnAtExit);
  }

  /** Some methods of a class, or all if none is named. A name may have `*`. */
  static final class Selection {

    private final String type;
    private final List<String> methods;

    Selection(String type, List<String> methods) {
      this.type = pattern(type);
      this.methods = methods.stream().map(Selection::pattern).collect(toList());
    }

    /** A name in Kotlin may have signs such as `,` and `+`, which mean something in a filter. */
    private static String pattern(String name) {
      return name.replaceAll("[^\\w.$ ]+", "*");
    }

    List<String> forMaven() {
      if (methods.isEmpty()) return type.equals("*") ? List.of() : List.of("-Dtest=" + type);
      return List.of("-Dtest=" + type + "#" + String.join("+", methods));
    }

    List<String> forGradle() {
      if (methods.isEmpty()) return List.of("--tests", type);
      return methods
        .stream()
        .flatMap(method -> Stream.of("--tests", type + "." + method))
        .collect(toList());
    }
  }

  private Repeat() {}

  /** Empty if the test makes its usual runs. One run need not test everything, so a repeat is not strict. */
  static Optional<List<String>> optionsFor(TestMethod test) {
    String value = Build.setting("repeat").orElse(null);
    if (value == null) return Optional.empty();
    Matcher parts = VALUE.matcher(value);
    if (!parts.matches()) {
      throw new IllegalStateException("zabsim.repeat must be as a failed test prints it, like 1a2b3c4d:7/12: " + value);
    }
    if (!parts.group(1).equals(test.id())) {
      Build.print("! " + test + ": The repeat " + value + " is of another test, so this one makes its usual runs.");
      return Optional.empty();
    }
    hasFitted = true;
    return Optional.of(List.of("--seed=" + parts.group(2), "--only=" + parts.group(3)));
  }

  private static void warnAtExit(String value) {
    String warning = "! Zabsim: The repeat " + value + " fits no test of this JVM. Was its test renamed, or left out?";
    Runnable warn = () -> {
      if (!hasFitted) Build.REAL_ERROR.println(warning);
    };
    Runtime.getRuntime().addShutdownHook(new Thread(warn));
  }

  /** If no run has failed, something was not tested, and only all runs show that. */
  static String advice(TestMethod test, String seed, Optional<String> run) throws IOException {
    String title = run.isPresent() ? "To repeat this run" : "To repeat these runs";
    String setting = run.isPresent() ? "repeat" : "seed";
    String value = run.map(number -> test.id() + ":" + seed + "/" + number).orElse(seed);
    return advice(title, test.selection(), setting, value);
  }

  static String advice(String title, Selection test, String setting, String value) throws IOException {
    String property = "-Dzabsim." + setting + "=" + value;
    if (!Build.isMaven() && !Build.isGradle()) return title + ", give the JVM of the test:\n  " + property;
    Path root = Build.isMaven() ? mavenRoot() : gradleRoot();
    List<String> words = Build.isMaven()
      ? maven(test, root, property)
      : gradle(test, root, Build.variableOf(setting) + "=" + value);
    String where = root.equals(Build.MODULE) ? "" : ", in " + root;
    return title + where + ":\n  " + words.stream().map(Repeat::quoted).collect(joining(" "));
  }

  /** A module may need its siblings, which then have no such test. */
  private static List<String> maven(Selection test, Path root, String property) {
    List<String> words = new ArrayList<>(List.of(program(root, "mvn"), "test"));
    String module = root.relativize(Build.MODULE).toString();
    if (!module.isEmpty()) words.addAll(List.of("-pl", module, "-am", "-Dsurefire.failIfNoSpecifiedTests=false"));
    words.addAll(test.forMaven());
    words.add(property);
    return words;
  }

  /**
   * A variable is no input of a task, so Gradle needs --rerun. The filter is an input, so a green repeat does not make
   * the whole test up to date. A module is named by its folder, because its project may have any name.
   */
  private static List<String> gradle(Selection test, Path root, String variable) {
    Matcher folder = TASK.matcher(System.getProperty("org.gradle.internal.worker.tmpdir", ""));
    String task = folder.matches() ? folder.group(1) : "test";
    String module = root.relativize(Build.MODULE).toString();
    List<String> words = new ArrayList<>(List.of(variable, program(root, "gradle")));
    words.addAll(module.isEmpty() ? List.of(":" + task) : List.of("-p", module, task));
    words.add("--rerun");
    words.addAll(test.forGradle());
    return words;
  }

  private static String program(Path root, String tool) {
    return Files.isExecutable(root.resolve(tool + "w")) ? "./" + tool + "w" : tool;
  }

  /** A pom further up belongs to this build only if it lists the module. */
  private static Path mavenRoot() throws IOException {
    Path root = Build.MODULE;
    for (Path folder = root.getParent(); folder != null; folder = folder.getParent()) {
      Path pom = folder.resolve("pom.xml");
      if (!Files.isReadable(pom)) continue;
      String text = new String(Files.readAllBytes(pom), UTF_8).replaceAll("(?s)<!--.*?-->", "");
      String path = Pattern.quote(folder.relativize(root).toString());
      if (text.matches("(?s).*<(module|subproject)>\\s*(\\./)?" + path + "(/|/pom\\.xml)?\\s*<.*")) root = folder;
    }
    return root;
  }

  private static Path gradleRoot() {
    Stream<Path> upwards = Stream.iterate(Build.MODULE, Objects::nonNull, Path::getParent);
    return upwards
      .filter(folder -> Build.hasGradleFile(folder, "settings"))
      .findFirst()
      .orElse(Build.MODULE);
  }

  private static String quoted(String word) {
    return word.matches("[\\w./:=-]+") ? word : "'" + word.replace("'", "'\\''") + "'";
  }
}
