package zabsim;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Runs `zabsim fuzz` from a test, with the class path of that test. */
public final class Zabsim {

  /** The test, the seed, and the number of the run. */
  private static final Pattern REPEAT = Pattern.compile("([0-9a-f]{8}):(-?\\d+)/(\\d+)");
  private static final Pattern FAILED_RUN = Pattern.compile(
    "(?m)^(?: {4}Without the file: )?npx zabsim .* --only (\\d+)$"
  );

  /** Exactly one of these two is null. */
  private final String clients;
  private final Path file;
  private final List<String> options = new ArrayList<>();
  private Duration duration = Duration.ofMinutes(3);
  private int runs = 100;
  private String seed = setting("seed").orElse(Integer.toString(new Random().nextInt(Integer.MAX_VALUE)));

  private Zabsim(String clients, Path file) {
    this.clients = clients;
    this.file = file;
  }

  /** So many processes run the main method of this class, beside three servers. */
  public static Zabsim clients(int count, Class<?> main, String... args) {
    String words = Stream.of(args).map(Zabsim::quoted).collect(joining(", "));
    return new Zabsim("{ count: " + count + ", java: " + quoted(main.getName()) + ", args: [" + words + "] }", null);
  }

  /** The servers, clients, faults and expectations are those of this file. */
  public static Zabsim scenario(String file) {
    return new Zabsim(null, Path.of(file));
  }

  public Zabsim runs(int runs) {
    this.runs = runs;
    return this;
  }

  /** Without a seed, each check makes other runs. */
  public Zabsim seed(long seed) {
    this.seed = Long.toString(seed);
    return this;
  }

  /** The virtual time of each run. */
  public Zabsim duration(Duration duration) {
    if (file != null) throw new IllegalStateException("Write the duration into " + file + ".");
    this.duration = duration;
    return this;
  }

  /** So much time at the end of each run has no random faults. */
  public Zabsim calm(Duration calm) {
    options.add("--calm=" + calm.toMillis() + "ms");
    return this;
  }

  /** Failures that a known defect of Curator explains do not fail the test. */
  public Zabsim allowKnown() {
    options.add("--allow-known");
    return this;
  }

  /**
   * Throws an AssertionError if a run fails, or if none has tested something that the code asks for. Throws an
   * IllegalStateException if the runs cannot be made.
   */
  public void check() {
    String test = testId();
    Optional<Matcher> repeat = setting("repeat")
      .map(Zabsim::readRepeat)
      .filter(one -> one.group(1).equals(test));
    String chosen = repeat.map(one -> one.group(2)).orElse(seed);
    if (!chosen.matches("-?\\d+")) throw new IllegalStateException("zabsim.seed must be a whole number: " + chosen);
    try {
      Path folder = newFolder();
      int status = run(command(folder, chosen, repeat.map(one -> one.group(3))), folder);
      String report = textOf(folder.resolve("report.txt"));
      if (status == 1 && !report.isEmpty()) throw new AssertionError("\n" + report + repeatLine(report, test, chosen));
      if (status != 0) throw new IllegalStateException(report + errorIn(textOf(folder.resolve("progress.txt"))));
      System.out.print(report);
    } catch (IOException error) {
      throw new UncheckedIOException(error);
    }
  }

  private List<String> command(Path folder, String seed, Optional<String> only) throws IOException {
    Path scenario = file != null ? file : Files.writeString(folder.resolve("scenario.yaml"), scenarioText());
    Path classPath = Files.writeString(folder.resolve("class-path.txt"), classPath());
    List<String> words = new ArrayList<>(List.of(program(), "fuzz", "--bail", "--seed=" + seed));
    words.addAll(options);
    // One run need not test everything, so a repetition is not strict.
    if (only.isPresent()) words.add("--only=" + only.get());
    else words.addAll(List.of("--runs=" + runs, "--strict", "--journal=" + folder.resolve("campaign.jsonl")));
    words.addAll(
      List.of("--class-path=@" + classPath, "--failures=" + folder.resolve("failures"), "--", scenario.toString())
    );
    return words;
  }

  private String scenarioText() {
    String ensemble = "ensemble: { servers: 3, tickTime: 2s, initLimit: 5, syncLimit: 2 }";
    return ensemble + "\nclients:\n  worker: " + clients + "\nduration: " + duration.toMillis() + "ms\n";
  }

  /** Each check has a new folder, so neither an earlier check nor a parallel one changes its result. */
  private static Path newFolder() throws IOException {
    Path parent = Path.of(Files.exists(Path.of("pom.xml")) ? "target" : "build", "zabsim");
    return Files.createTempDirectory(Files.createDirectories(parent), "");
  }

  private static int run(List<String> words, Path folder) throws IOException {
    ProcessBuilder builder = new ProcessBuilder(words)
      .redirectOutput(folder.resolve("report.txt").toFile())
      .redirectError(folder.resolve("progress.txt").toFile());
    // The report becomes a message, which must have neither colours nor commands for GitHub's runner.
    builder.environment().keySet().removeAll(List.of("FORCE_COLOR", "GITHUB_ACTIONS"));
    Process process = builder.start();
    try {
      return process.waitFor();
    } catch (InterruptedException error) {
      process.destroy();
      Thread.currentThread().interrupt();
      throw new IllegalStateException("Zabsim was interrupted; what it has found is in " + folder + ".", error);
    }
  }

  /** npx is not used, because it may download a package. */
  private static String program() {
    if (File.separatorChar != '/') throw new IllegalStateException("Java clients need Linux or macOS; use WSL.");
    if (inPath("node").noneMatch(Files::isExecutable)) {
      throw new IllegalStateException("Zabsim needs Node, which is not in PATH; install Node 20.19 or newer.");
    }
    Stream<Path> installed = Stream.iterate(Path.of("").toAbsolutePath(), Objects::nonNull, Path::getParent).map(
      folder -> folder.resolve("node_modules/.bin/zabsim")
    );
    String missing = "Zabsim is neither in node_modules nor in PATH; run `npm ci`, or `npm install` its package.";
    return Stream.concat(installed, inPath("zabsim"))
      .filter(Files::isExecutable)
      .findFirst()
      .orElseThrow(() -> new IllegalStateException(missing))
      .toString();
  }

  private static Stream<Path> inPath(String name) {
    return entriesOf(System.getenv().getOrDefault("PATH", "")).map(folder -> Path.of(folder, name));
  }

  /** Surefire's own class path is a temporary jar with a manifest. Builds also name folders that do not exist. */
  private static String classPath() {
    String classes = System.getProperty("surefire.test.class.path", System.getProperty("java.class.path"));
    return Stream.of(classes, System.getProperty("jdk.module.path", ""))
      .flatMap(Zabsim::entriesOf)
      .filter(entry -> Files.exists(Path.of(entry)))
      .collect(joining(File.pathSeparator));
  }

  private static Stream<String> entriesOf(String path) {
    return Stream.of(path.split(File.pathSeparator)).filter(entry -> !entry.isEmpty());
  }

  /** A check is known by its scenario and by its callers up to the test, which JUnit calls by reflection. */
  private String testId() {
    String callers = Stream.of(new Throwable().getStackTrace())
      .map(frame -> frame.getClassName() + "." + frame.getMethodName())
      .takeWhile(name -> !name.startsWith("jdk.internal.reflect."))
      .filter(name -> !name.matches("(java|jdk|org\\.(junit|gradle|apache\\.maven)|com\\.intellij)\\..*"))
      .collect(joining(" "));
    return String.format("%08x", (callers + (file != null ? file.getFileName() : scenarioText())).hashCode());
  }

  private static Matcher readRepeat(String text) {
    Matcher matcher = REPEAT.matcher(text);
    if (matcher.matches()) return matcher;
    throw new IllegalStateException("zabsim.repeat must be as a failed test prints it, like 1a2b3c4d:7/12: " + text);
  }

  /** If no run has failed, something was not tested, and only all runs show that. */
  private static String repeatLine(String report, String test, String seed) {
    Matcher run = FAILED_RUN.matcher(report);
    if (!report.startsWith("\u2718") || !run.find()) return "To repeat these runs: -Dzabsim.seed=" + seed;
    return "To repeat this run: -Dzabsim.repeat=" + test + ":" + seed + "/" + run.group(1);
  }

  /** Leaves out the lines of progress before an error. */
  private static String errorIn(String text) {
    return text.replaceFirst("(?ms)\\A.*?^error: ", "").trim();
  }

  private static String textOf(Path file) throws IOException {
    return new String(Files.readAllBytes(file), UTF_8);
  }

  /** Gradle passes no -D on to its tests, so a variable such as ZABSIM_REPEAT counts too. */
  private static Optional<String> setting(String name) {
    String variable = System.getenv("ZABSIM_" + name.toUpperCase(Locale.ROOT));
    return Optional.ofNullable(System.getProperty("zabsim." + name, variable)).filter(text -> !text.isEmpty());
  }

  private static String quoted(String text) {
    return text
      .chars()
      .mapToObj(c -> c < ' ' || c > '~' || c == '"' || c == '\\' ? String.format("\\u%04x", c) : Character.toString(c))
      .collect(joining("", "\"", "\""));
  }
}
