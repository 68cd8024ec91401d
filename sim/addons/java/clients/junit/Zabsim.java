package zabsim;

import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toList;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Runs your code in several processes beside simulated ZooKeeper servers, in virtual time and with random faults.
 *
 * <pre>{@code
 * Zabsim.check(sim -> {
 *   Mailer mailer = sim.shared(Mailer.class, FakeMailer::new);
 *   sim.processes(3, p -> new Billing(p.connectString(), mailer).run());
 *   sim.atEnd(() -> assertEquals(20, mailer.count()));
 * });
 * }</pre>
 *
 * <p>The machine needs Node and a JDK 25, beside the JDK of your project. If they are not found, set the variables
 * {@code ZABSIM_NODE} and {@code JAVA_25_HOME}.
 */
public final class Zabsim {

  private static final Duration USUAL_DURATION = Duration.ofMinutes(3);
  private static final String ENSEMBLE = "ensemble: { servers: 3, tickTime: 2s, initLimit: 5, syncLimit: 2 }";

  /** Gives the clients of a scenario as text, and may write a folder for the class path. Null if there is a file. */
  private final Function<Path, String> clients;
  private final Path file;
  private final List<String> options = new ArrayList<>();
  private final Map<String, String> properties = new TreeMap<>();
  /** Null unless the test has given one. */
  private Duration duration;
  private int runs = 100;
  private String seed = Build.setting("seed").orElse(Integer.toString(new Random().nextInt(Integer.MAX_VALUE)));

  private Zabsim(Function<Path, String> clients, Path file) {
    // TestProcess sees who ends it, and the JVM of the build then runs this test.
    if (TestJvm.isSealed()) Runtime.getRuntime().halt(0);
    this.clients = clients;
    this.file = file;
  }

  /** The same as {@code test(setup).check()}. */
  public static void check(Setup setup) {
    test(setup).check();
  }

  /** The setup names the processes that run beside three servers. Nothing runs until {@link #check()}. */
  public static Zabsim test(Setup setup) {
    Objects.requireNonNull(setup, "the setup is null");
    return new Zabsim(folder -> Setups.clientsOf(setup, folder), null);
  }

  /** So many processes run the main method of this class, beside three servers. */
  public static Zabsim clients(int count, Class<?> main, String... args) {
    String words = Stream.of(args).map(Json::quoted).collect(joining(", "));
    String program = "java: " + Json.quoted(main.getName()) + ", args: [" + words + "]";
    String text = "{ worker: { count: " + positive("clients", count) + ", " + program + " } }";
    return new Zabsim(folder -> text, null);
  }

  /** The servers, clients, faults and expectations are those of this file. */
  public static Zabsim scenario(String file) {
    return new Zabsim(null, Path.of(file));
  }

  /** The number of runs, by default 100. */
  public Zabsim runs(int runs) {
    this.runs = positive("runs", runs);
    return this;
  }

  /** By default the seed is {@code -Dzabsim.seed} or {@code ZABSIM_SEED}, or else each check makes other runs. */
  public Zabsim seed(long seed) {
    this.seed = Long.toString(seed);
    return this;
  }

  /** The virtual time of each run, by default three minutes, or more if sessions and deadlines need that. */
  public Zabsim duration(Duration duration) {
    if (file != null) throw new IllegalStateException("Write the duration into " + file + ".");
    if (duration.toMillis() < 1) throw new IllegalArgumentException("duration needs a positive time: " + duration);
    this.duration = duration;
    return this;
  }

  /** So much time at the end of each run has no random faults. */
  public Zabsim calm(Duration calm) {
    if (calm.isNegative()) throw new IllegalArgumentException("calm cannot be negative: " + calm);
    options.add("--calm=" + calm.toMillis() + "ms");
    return this;
  }

  /** The release that the servers simulate, such as "3.8.4", or "3.9.7,-ZABSIM-38" without one of its defects. */
  public Zabsim release(String release) {
    options.add("--release=" + Objects.requireNonNull(release, "the release is null"));
    return this;
  }

  /** Failures that these known defects of Curator explain do not fail the test. Without an id, that holds for all. */
  public Zabsim allowKnown(String... ids) {
    options.add(ids.length == 0 ? "--allow-known" : "--allow-known=" + String.join(",", ids));
    return this;
  }

  /** With false, Zabsim makes no control runs and no sabotages, which show whether the test is able to fail. */
  public Zabsim controls(boolean controls) {
    options.remove("--no-controls");
    if (!controls) options.add("--no-controls");
    return this;
  }

  /** Each process gets this system property, besides those that the build gives to the test. */
  public Zabsim property(String name, String value) {
    if (name.isEmpty() || name.contains("=") || name.startsWith("zabsim.")) {
      throw new IllegalArgumentException("A property needs a name without `=` that is not Zabsim's own: " + name);
    }
    properties.put(name, Objects.requireNonNull(value, "the value is null"));
    return this;
  }

  /** So many JVMs make runs at once. By default they use at most half of the cores. */
  public Zabsim jobs(int jobs) {
    options.add("--jobs=" + positive("jobs", jobs));
    return this;
  }

  /**
   * Makes the runs, stops at the first failure, and prints a report.
   *
   * @throws AssertionError if a run fails, if none has tested something that the code asks for, or if no check can fail
   * @throws IllegalStateException if the runs cannot be made
   */
  public void check() {
    TestMethod test = TestMethod.calling();
    Path folder;
    Map<String, String> result;
    try {
      folder = Build.newFolder(test.toString());
      Consumer<String> progress = line -> Build.print("Zabsim, " + test + ": " + line);
      try (Engine engine = new Engine(folder, words(test, folder), properties)) {
        result = engine.next(progress);
      }
      Build.print(report(test, result, folder));
    } catch (IOException error) {
      throw Build.shown(test, new UncheckedIOException("Zabsim cannot use its files: " + error, error));
    } catch (RuntimeException error) {
      throw Build.shown(test, error);
    }
    // Maven prints a message twice, so the message is one line.
    String message = result.get("headline") + " (see above, or " + folder.resolve("report.txt") + ")";
    if (result.get("outcome").equals("failed")) throw test.thrown(new AssertionError(message));
    if (!result.get("outcome").equals("passed")) throw test.thrown(new IllegalStateException(message));
  }

  /** These are the words of {@code zabsim fuzz}, and four that only the engine takes. */
  private List<String> words(TestMethod test, Path folder) throws IOException {
    if (!seed.matches("-?\\d+")) throw new IllegalStateException("zabsim.seed must be a whole number: " + seed);
    Path classes = folder.resolve("classes");
    String ofClients = file != null ? file.getFileName().toString() : clients.apply(classes);
    Path scenario = file != null ? file : Files.writeString(folder.resolve("scenario.yaml"), scenarioText(ofClients));
    List<String> words = new ArrayList<>(options);
    words.addAll(Repeat.optionsFor(test, List.of("--seed=" + seed, "--runs=" + runs)));
    words.add("--test=" + test.id());
    words.add("--owner=" + Files.writeString(folder.resolve("owner.json"), owner(test, ofClients, classes)));
    if (file == null && duration == null) words.add("--stretch");
    String classPath = TestJvm.classPath() + (Files.exists(classes) ? File.pathSeparator + classes : "");
    words.add("--class-path=@" + Files.writeString(folder.resolve("class-path.txt"), classPath));
    words.addAll(List.of("--", scenario.toString()));
    return words;
  }

  /** Describes this check for its saved failures. Its side is reports/addons/java/junit/saved-failures.ts. */
  private String owner(TestMethod test, String ofClients, Path classes) throws IOException {
    List<String> releases = options
      .stream()
      .filter(option -> option.startsWith("--release="))
      .collect(toList());
    return test.owner(List.of(ofClients, Setups.valuesIn(classes), properties, releases));
  }

  private String scenarioText(String ofClients) {
    long millis = Objects.requireNonNullElse(duration, USUAL_DURATION).toMillis();
    return ENSEMBLE + "\nclients: " + ofClients + "\nduration: " + millis + "ms\n";
  }

  /** Completes the engine's report, and keeps it in a file. */
  private static String report(TestMethod test, Map<String, String> result, Path folder) throws IOException {
    String report = result.get("mark") + " " + test + ": " + result.get("headline") + "\n" + result.get("details");
    if (!result.get("outcome").equals("passed")) {
      report += Repeat.advice(test, result) + "\n";
    }
    Files.writeString(folder.resolve("report.txt"), report);
    return report.stripTrailing();
  }

  private static int positive(String method, int number) {
    if (number < 1) throw new IllegalArgumentException(method + " needs at least 1, but got " + number);
    return number;
  }
}
