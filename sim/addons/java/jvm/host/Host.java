package zabsim.host;

import java.io.BufferedReader;
import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.io.PrintStream;
import java.lang.reflect.Method;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import zabsim.scheduler.Coverage;
import zabsim.scheduler.Machine;
import zabsim.scheduler.Outside;
import zabsim.scheduler.Platform;
import zabsim.scheduler.ProcessState;
import zabsim.scheduler.ThreadState;
import zabsim.scheduler.Vm;

/**
 * The JVM that holds all processes of one run after the other. It reads the requests of sealed-jvm.ts from standard
 * input, and ends when that does, so it cannot outlive Zabsim.
 */
public final class Host {

  /** A thread that comes to no point at which another one could run, for this many seconds, never will. */
  private static final int LONGEST_STEP_SECONDS = 10;
  /** Only a full collection frees the classes and the direct buffers of earlier runs. */
  private static final int RUNS_PER_COLLECTION = 50;
  private static final long NANOS_PER_COLLECTION = 20_000_000_000L;
  /** A process that runs alone answers after this real time, so that Zabsim can show progress, or stop. */
  private static final long NANOS_PER_ANSWER = 200_000_000;
  private static final long OWNER_POLL_MILLIS = 100;

  private static final OutputStream ANSWERS = new FileOutputStream(FileDescriptor.out);
  private static final Properties PROPERTIES = System.getProperties();

  /** The id of the process that had the last turn. */
  static volatile String turning = "-1";

  private final List<ClassLoader> programs = new ArrayList<>();
  private final Map<String, Machine> processes = new HashMap<>();
  private int runs;
  private long collectedAt = System.nanoTime();

  private Host() {}

  public static void main(String[] arguments) throws Throwable {
    seal();
    Host host = new Host();
    Thread carrier = Thread.currentThread();
    Thread.ofPlatform()
      .daemon()
      .start(() -> watch(carrier));
    endWithOwner();
    // PERF: a reader would ask the kernel after each read whether there is more.
    InputStream input = new FileInputStream(FileDescriptor.in) {
      @Override
      public int available() {
        return 0;
      }
    };
    BufferedReader requests = new BufferedReader(new InputStreamReader(input, StandardCharsets.ISO_8859_1));
    for (String line = requests.readLine(); line != null; line = requests.readLine()) host.obey(line);
    saveCoverage();
    Runtime.getRuntime().halt(0);
  }

  /** No process may read the requests, or write among the answers. */
  static void seal() throws IOException {
    System.setIn(InputStream.nullInputStream());
    System.setErr(new PrintStream(outputOfProcess(System.err), true, StandardCharsets.UTF_8));
    System.setOut(System.err);
    Outside.refusal = reason -> end("refused " + reason, new StackTraceElement[0]);
  }

  private static OutputStream outputOfProcess(OutputStream ofJvm) {
    return new OutputStream() {
      @Override
      public void write(int one) throws IOException {
        target().write(one);
      }

      @Override
      public void write(byte[] bytes, int from, int length) throws IOException {
        target().write(bytes, from, length);
      }

      private OutputStream target() {
        return Vm.isInProcess() && Machine.current().output instanceof OutputStream own ? own : ofJvm;
      }
    };
  }

  private void obey(String line) throws Throwable {
    String[] words = line.split(" ", 3);
    switch (words[0]) {
      case "program" -> addProgram(decoded(words[1]), words[2].split(" "));
      case "release" -> {
        processes.values().forEach(Host::release);
        answer(new StringBuilder());
      }
      case "run" -> beginRun();
      case "start" -> release(processes.put(words[1], start(words[2].split(" ", -1))));
      case "terminate" -> processes.get(words[1]).state.terminate();
      case "end" -> release(processes.get(words[1]));
      case "observe" -> processes.get(words[1]).observed = processes.get(words[2]);
      case "send" -> processes.get(words[1]).commands.add(words[2]);
      case "turn" -> turn(processes.get((turning = words[1])), words[2].split(" "));
      case "ring" -> ring(Long.parseLong(words[1]), words[2].split(" "));
      case "advance" -> advance(processes.get(words[1]), words[2].split(" "));
      case "coverage" -> {
        saveCoverage();
        answer(new StringBuilder());
      }
      case "threads" -> dumpThreads(processes.get(words[1]));
      default -> throw new IllegalArgumentException(line);
    }
  }

  /** Sends the text as one answer, and empties it. */
  private static void answer(StringBuilder text) throws IOException {
    ANSWERS.write(text.append(";\n").toString().getBytes(StandardCharsets.ISO_8859_1));
    text.setLength(0);
  }

  private static String decoded(String word) {
    return URLDecoder.decode(word, StandardCharsets.UTF_8);
  }

  /** `cache` is the folder for the rewritten classes. A class path may be too long for a command line of Windows. */
  private void addProgram(String cache, String[] classPath) throws IOException {
    ClassStore shared = new ClassStore(Path.of(PROPERTIES.getProperty("zabsim.sharedClasses")));
    programs.add(new Loader(Path.of(cache), Arrays.stream(classPath).map(Host::decoded).toList(), shared));
  }

  private static void release(Machine process) {
    if (process != null) process.state.release();
  }

  private static void saveCoverage() throws IOException {
    if (PROPERTIES.getProperty("zabsim.jacoco.folder") instanceof String folder) Coverage.save(Path.of(folder));
  }

  private void beginRun() throws IOException {
    // The worker of a campaign may be killed in any run.
    saveCoverage();
    processes.values().forEach(Host::release);
    processes.clear();
    ProcessState.beginRun();
    if (++runs % RUNS_PER_COLLECTION != 0 && System.nanoTime() - collectedAt < NANOS_PER_COLLECTION) return;
    System.gc();
    collectedAt = System.nanoTime();
  }

  /** The words are those of a command line, after the number of the program. */
  private Machine start(String[] words) throws ReflectiveOperationException {
    ClassLoader program = programs.get(Integer.parseInt(words[0]));
    Properties properties = Platform.newProperties();
    List<String> arguments = new ArrayList<>();
    for (String encoded : Arrays.copyOfRange(words, 1, words.length)) {
      String word = decoded(encoded);
      if (arguments.isEmpty() && word.startsWith("-D")) properties.put(
        word.substring(2, word.indexOf('=')),
        word.split("=", 2)[1]
      );
      else arguments.add(word);
    }
    return machineOf(program.loadClass(arguments.removeFirst()), arguments.toArray(String[]::new), properties);
  }

  static Machine machineOf(Class<?> type, String[] arguments, Properties properties) throws NoSuchMethodException {
    Thread.currentThread().setContextClassLoader(type.getClassLoader());
    Method main = type.getMethod("main", String[].class);
    return new Machine(() -> Host.<RuntimeException>invoke(main, arguments), properties);
  }

  @SuppressWarnings("unchecked")
  private static <Thrown extends Throwable> void invoke(Method main, String[] arguments) throws Thrown {
    try {
      main.invoke(null, (Object) arguments);
    } catch (ReflectiveOperationException e) {
      throw (Thrown) (e.getCause() == null ? e : e.getCause());
    }
  }

  /** The answer has the reports, and then a line with the next alarm. */
  private static void turn(Machine process, String[] words) throws Throwable {
    long[] numbers = new long[words.length];
    for (int index = 0; index < words.length; index++) numbers[index] = Long.parseLong(words[index]);
    long alarm = process.turn(numbers[0], numbers[1], numbers[2], numbers[3]);
    answer(process.reports.append(alarm));
  }

  /**
   * Rings the alarms of a process that is alone in its run. The words are the last time at which one may ring, how far
   * the wall clock is ahead, and the delay of Machine.turn. The answer has the reports, and then a line with the next
   * alarm and the hash of the schedule.
   */
  private static void advance(Machine process, String[] words) throws Throwable {
    long[] numbers = Arrays.stream(words).mapToLong(Long::parseLong).toArray();
    long began = System.nanoTime();
    long alarm = process.due();
    while (alarm >= 0 && alarm <= numbers[0] && System.nanoTime() - began < NANOS_PER_ANSWER) {
      alarm = process.ring(alarm, alarm + numbers[1], numbers[2]);
    }
    answer(process.reports.append(alarm + " " + Long.toHexString(process.schedule) + " "));
  }

  /** The alarm of the first process rings now. The answer has its reports, and then a line with all alarms. */
  private void ring(long quietMicros, String[] ofProcesses) throws Throwable {
    List<Timers> all = new ArrayList<>();
    for (String numbers : ofProcesses) {
      String[] words = numbers.split(",");
      all.add(Timers.of(processes.get(words[0]), words));
    }
    StringBuilder text = new StringBuilder();
    if (all.getFirst().ringsQuietly(0)) Timers.runAhead(all, quietMicros);
    else {
      StringBuilder reports = all.getFirst().process().reports;
      text.append(reports);
      reports.setLength(0);
    }
    for (Timers timers : all) text.append(timers.process().due()).append(' ');
    answer(text);
  }

  /** Each line has the name of a thread, what it waits for, its monitors and its frames. */
  private static void dumpThreads(Machine process) throws IOException {
    StringBuilder text = new StringBuilder();
    for (ThreadState thread : process.threads()) {
      List<String> words = new ArrayList<>(List.of(thread.name(), thread.waitsFor(), String.join(",", thread.holds())));
      words.addAll(ThreadState.framesOf(thread.stack()));
      words.replaceAll(word -> URLEncoder.encode(word, StandardCharsets.UTF_8).replace("+", "%20"));
      text.append(String.join(" ", words)).append('\n');
    }
    answer(text);
  }

  /** A turn reads no request, so it would not notice that Zabsim's process was killed, as the worker of a campaign is. */
  private static void endWithOwner() {
    String pid = PROPERTIES.getProperty("zabsim.owner");
    // A JVM that cannot see its parent would take a living owner for dead.
    if (pid == null || ProcessHandle.current().parent().isEmpty()) return;
    ProcessHandle owner = ProcessHandle.of(Long.parseLong(pid)).orElse(null);
    Thread.ofPlatform()
      .daemon()
      .start(() -> haltAfter(owner));
  }

  private static void haltAfter(ProcessHandle owner) {
    try {
      // Between two turns the end of the requests ends the JVM, which then saves its coverage.
      while (Vm.runningThread() == null || (owner != null && owner.isAlive())) Thread.sleep(OWNER_POLL_MILLIS);
    } catch (InterruptedException e) {
      return;
    }
    Runtime.getRuntime().halt(1);
  }

  /** Counts seconds instead of reading a clock, so that a suspended machine or a long collection counts as one. */
  private static void watch(Thread carrier) {
    try {
      for (int seconds = 0; seconds < LONGEST_STEP_SECONDS; ) {
        int before = Vm.progress;
        Thread.sleep(1000);
        seconds = Vm.runningThread() != null && Vm.progress == before ? seconds + 1 : 0;
      }
    } catch (InterruptedException e) {
      return;
    }
    end("stuck " + Vm.runningThread(), carrier.getStackTrace());
  }

  private static void end(String reason, StackTraceElement[] stack) {
    StringBuilder text = new StringBuilder("!" + turning + " " + reason + "\n");
    for (StackTraceElement frame : stack) text.append(frame).append('\n');
    try {
      answer(text);
    } catch (IOException e) {
      // Zabsim has ended.
    }
    Vm.outside(() -> {
      Runtime.getRuntime().halt(1);
      return null;
    });
  }
}
