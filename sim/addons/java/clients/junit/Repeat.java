package zabsim;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toList;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Writes the command that repeats a failed run, and reads the setting in that command. The command is the same on each
 * system, and suits sh, cmd.exe and PowerShell, because people copy it from the log of another machine.
 */
final class Repeat {

  /** The test, and then either the seed and the number of the run, or the rest of a token, which the engine reads. */
  private static final Pattern VALUE = Pattern.compile("([0-9a-f]{8}):(?:(-?\\d+)/(\\d{1,9})|[\\w/-]+:[\\w-]+)");
  /** Gradle names the temporary folder of a test's JVM after its task. */
  private static final Pattern TASK = Pattern.compile(".*/tmp/([^/]+)/work");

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

    /** sh and PowerShell expand the `$` of a nested class in double quotes, so a wildcard stands for it. */
    private static String withoutDollar(String filter, char wildcard) {
      return filter.replace('$', wildcard);
    }

    List<String> forMaven() {
      String filter = methods.isEmpty() ? type : type + "#" + String.join("+", methods);
      return filter.equals("*") ? List.of() : List.of("-Dtest=" + withoutDollar(filter, '?'));
    }

    List<String> forGradle() {
      if (methods.isEmpty()) return List.of("--tests", withoutDollar(type, '*'));
      return methods
        .stream()
        .flatMap(method -> Stream.of("--tests", withoutDollar(type + "." + method, '*')))
        .collect(toList());
    }
  }

  private Repeat() {}

  /**
   * The options for the runs of a test. The run of a token comes before the usual ones. A value without a token makes
   * only its own run.
   */
  static List<String> optionsFor(TestMethod test, List<String> usual) {
    String value = Build.setting("repeat").orElse(null);
    if (value == null) return usual;
    Matcher parts = VALUE.matcher(value);
    if (!parts.matches()) {
      throw new IllegalStateException(
        "zabsim.repeat must be as a failed test prints it, like 1a2b3c4d:7/12:z...: " + value
      );
    }
    if (!parts.group(1).equals(test.id())) {
      throw new IllegalStateException(
        "zabsim.repeat is of another test; select only that test, as the printed command does: " + value
      );
    }
    if (parts.group(2) != null) return List.of("--seed=" + parts.group(2), "--only=" + parts.group(3));
    return Stream.concat(usual.stream(), Stream.of("--repeat=" + value)).collect(toList());
  }

  /** If no run has failed, something was not tested, and only all runs show that. */
  static String advice(TestMethod test, Map<String, String> result) throws IOException {
    if (result.containsKey("repeat")) return advice(
      result.get("title"),
      test.selection(),
      "repeat",
      result.get("repeat")
    );
    return advice("To repeat these runs", test.selection(), "seed", result.get("seed"));
  }

  static String advice(String title, Selection test, String setting, String value) throws IOException {
    String property = "-Dzabsim." + setting + "=" + value;
    if (!Build.isMaven() && !Build.isGradle()) return title + ", give the JVM of the test:\n  " + property;
    Path root = Build.isMaven() ? mavenRoot() : gradleRoot();
    List<String> words = Build.isMaven() ? maven(test, root) : gradle(test, root);
    String program = words.get(0);
    String notes = program.startsWith("./") ? "\nIn cmd.exe, write " + program.replace('/', '\\') + "." : "";
    // Gradle passes a property on only with seeds.gradle, which then says so.
    if (Build.isMaven() || Boolean.getBoolean("zabsim.hasScript")) words.add(property);
    else {
      words.add(0, Build.variableOf(setting) + "=" + value);
      notes += "\nOn Windows, set the variable first, with `set` or `$env:`, and remove it afterwards.";
    }
    String where = root.equals(Build.MODULE) ? "" : ", in " + root;
    return title + where + ":\n  " + words.stream().map(Repeat::quoted).collect(joining(" ")) + notes;
  }

  /** Maven fails if it finds no such test. That has to be switched off if it builds the siblings of the module too. */
  private static List<String> maven(Selection test, Path root) {
    List<String> words = new ArrayList<>(List.of(program(root, "mvn"), "test"));
    String module = withSlashes(root.relativize(Build.MODULE).toString());
    if (!module.isEmpty()) words.addAll(List.of("-pl", module));
    if (!module.isEmpty() && needsSibling(root)) words.addAll(
      List.of("-am", "-Dsurefire.failIfNoSpecifiedTests=false")
    );
    words.addAll(test.forMaven());
    return words;
  }

  private static boolean needsSibling(Path root) {
    return Stream.of(TestJvm.classPath().split(File.pathSeparator))
      .map(entry -> Path.of(entry).toAbsolutePath())
      .anyMatch(entry -> entry.startsWith(root) && !entry.startsWith(Build.MODULE));
  }

  /**
   * A variable is no input of a task, so Gradle needs --rerun. The filter is an input, so a green repeat does not make
   * the whole test up to date. A module is named by its folder, because its project may have any name.
   */
  private static List<String> gradle(Selection test, Path root) {
    Matcher folder = TASK.matcher(withSlashes(System.getProperty("org.gradle.internal.worker.tmpdir", "")));
    String task = folder.matches() ? folder.group(1) : "test";
    String module = withSlashes(root.relativize(Build.MODULE).toString());
    List<String> words = new ArrayList<>(List.of(program(root, "gradle")));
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
      String path = Pattern.quote(withSlashes(folder.relativize(root).toString()));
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

  private static String withSlashes(String path) {
    return path.replace(File.separatorChar, '/');
  }

  /**
   * PowerShell splits a bare -Da.b at its dot, and cmd.exe knows only double quotes. No form suits all shells if a
   * folder has a sign that sh expands in those.
   */
  private static String quoted(String word) {
    if (word.matches("(?!-D)[\\w./:=-]+")) return word;
    return word.matches("[^\"$`\\\\!]*") ? '"' + word + '"' : "'" + word.replace("'", "'\\''") + "'";
  }
}
