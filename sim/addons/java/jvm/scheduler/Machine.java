package zabsim.scheduler;

import java.io.OutputStream;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.reflect.Method;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Queue;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.ForkJoinPool;
import jdk.internal.vm.annotation.ChangesCurrentThread;

/**
 * One process of a program: its threads, its static fields and its system properties. It runs only in turns, in which
 * no time passes.
 */
public final class Machine {

  /** The program's side of the link to Zabsim. Each method is called in a thread of the process. */
  public interface Listener {
    void onUncaught(String thread, Throwable error);

    void onDeadlock(List<ThreadState> threads);

    void onUncontrolled(String call, String place);

    void onExit(int code);

    void onFailure(String what, Throwable cause);

    /** The constructor of the error has not ended yet. */
    default void onNewError(Throwable error) {}
  }

  /** One in so many places of the code is one at which threads of this process lose time. */
  private static final int PLACES_PER_SLOW_ONE = 64;
  /** At first they do so at every second pass. Each delay costs a turn, so they become rarer after each so many. */
  private static final int DELAYS_PER_RATE = 16;
  /** In a process that is alone, one in so many threads is slow to start and to wake up, as if it waited for a core. */
  private static final int THREADS_PER_SLOW_ONE = 8;
  private static final int LATE_WAKES_PER_RATE = 4;
  /** In the methods of the property zabsim.preempt, a thread loses this time, doubled up to so many times. */
  private static final long AIMED_DELAY_NANOS = 50_000;
  private static final int AIMED_DOUBLINGS = 8;
  /** In the methods of the property zabsim.suspend, a thread stops for this time, doubled up to so many times. */
  private static final long SUSPENSION_NANOS = 20_000_000;
  private static final int SUSPENSION_DOUBLINGS = 3;
  private static final int POINTS_PER_SUSPENSION = 16;
  /** At one in so many points, another thread that is ready may run first. */
  private static final int POINTS_PER_SWITCH = 32;
  /** A thread that works on and on takes time, and ever more of it. So a busy wait costs little CPU. */
  private static final int POINTS_PER_SLICE = 20_000;
  private static final long FIRST_SLICE_NANOS = 100_000;
  private static final long LONGEST_SLICE_NANOS = 100_000_000;
  /**
   * A loop that fails so often without a wait may still end. SyncRequestProcessor.flush fails for each of the 1,000
   * ACKs of a batch if the leader is gone.
   */
  private static final int QUICK_RETRIES = 1024;
  /** Each further pass takes twice the time, up to this. So an endless loop costs little CPU. */
  private static final long LONGEST_RETRY_NANOS = 1_000_000_000;
  /** Threads that wake each other without end would keep the time from passing. */
  private static final int STEPS_PER_TURN = 20_000;

  private static final MethodHandle SET_CURRENT_THREAD = setCurrentThread();

  public final Queue<String> commands = new ArrayDeque<>();
  public final StringBuilder reports = new StringBuilder();
  public Listener listener;
  /** Gets standard output and standard error. Without it, they go to the log of the JVM. */
  public OutputStream output;

  /** With this, the process has sockets of its own. */
  public Tcp tcp;
  /** With this, its calls to files and sockets can be listed and struck. */
  public Calls calls;
  public final ProcessState state;
  /** Another process of the same program, whose objects this one may read. That one does not run meanwhile. */
  public Machine observed;
  /** The process is all of its run, so its turns are cheap, and even a little work takes time. */
  public boolean isAlone;
  /** How often a thread has been run, and a hash of which one ran when, and how far. */
  public long steps, schedule;

  final List<Task> tasks = new ArrayList<>();
  final List<Task> ready = new ArrayList<>();
  final Monitors monitors = new Monitors(this);
  /** The static fields of each class, by its number. Null until the class is initialized. */
  ClassState.Copy[] classes = {};
  /** The code has random numbers of its own, so that its draws do not change the order of the threads. */
  SplittableRandom choices, randomOfCode;
  final Map<Long, SplittableRandom> randomOfCallers = new HashMap<>();
  long firstSeed;
  int threadNames;
  final Map<Long, Long> threadIds = new HashMap<>();
  ForkJoinPool commonPool;
  final Set<Thread> shutdownHooks = new LinkedHashSet<>();
  final List<Object> referents = new ArrayList<>();
  final Set<List<String>> reportedCalls = new HashSet<>();

  private final Thread main;
  private Task reader;
  private int started;
  private int slowPlaces = -1;
  private int delays;
  /** The hashes of their names. */
  private final Set<Integer> aimedMethods = new HashSet<>();
  private final Set<Integer> suspendedMethods = new HashSet<>();
  private int aimedDelays;
  private long nextSuspension = Long.MIN_VALUE;
  /** The probes that `reports` has since its last report, and its length with them. */
  private final BitSet probes = new BitSet();
  private int endOfProbes;
  private long delayNanos;
  private long lastTurn, nextAlarm;
  private int exitCode;
  private boolean isExiting, hasEnded;

  public Machine(Runnable code, Properties properties) {
    state = new ProcessState(this, properties, Thread.currentThread().getContextClassLoader());
    addHashes(aimedMethods, properties.getProperty("zabsim.preempt", ""));
    addHashes(suspendedMethods, properties.getProperty("zabsim.suspend", ""));
    main = new Thread(code, "main");
    start(main);
  }

  /** The Commons, which get their settings and their seed from their first visitor. */
  Machine(Machine visitor) {
    state = visitor.state.copyFor(this);
    main = null;
    choices = visitor.choices.split();
    randomOfCode = choices.split();
    firstSeed = choices.nextLong();
  }

  public static Machine current() {
    return Vm.running.machine;
  }

  void start(Thread thread) {
    Task task = new Task(this, thread);
    task.number = started++;
    tasks.add(task);
    ready.add(task);
  }

  Task taskOf(Thread thread) {
    for (Task task : tasks) if (task.thread == thread) return task;
    return null;
  }

  /**
   * Runs the threads until all of them wait. Returns the time of the next alarm, or −1. All times are in µs, and all
   * but `wallMicros` are on the monotonic clock. A thread that is preempted loses `delayMicros`. That is negative while
   * the clock is frozen, which stops timers, but no thread.
   */
  public long turn(long micros, long wallMicros, long seed, long delayMicros) throws Throwable {
    Vm.nanos = 1000 * micros;
    Vm.wallMicros = wallMicros;
    Vm.wallMillis = Math.floorDiv(wallMicros, 1000);
    choices = new SplittableRandom(seed);
    randomOfCode = choices.split();
    if (slowPlaces < 0) {
      slowPlaces = choices.nextInt(Integer.MAX_VALUE);
      firstSeed = choices.nextLong();
    }
    delayNanos = 1000 * delayMicros;
    probes.clear();
    state.enter();
    if (tcp != null && !commands.isEmpty()) commands.removeIf(tcp.wire::obey);
    if (calls != null && !commands.isEmpty()) commands.removeIf(calls::obey);
    if (reader != null && !commands.isEmpty()) reader.wake();
    for (Task task : tasks)
      if (task.deadline <= Vm.nanos || (delayMicros < 0 && task.state == Task.State.PREEMPTED)) task.wake();
    for (int left = STEPS_PER_TURN; left > 0 && !ready.isEmpty() && !hasEnded; left--) step();
    long alarm = ready.isEmpty() ? Task.NEVER : Vm.nanos + LONGEST_SLICE_NANOS;
    for (Task task : tasks) alarm = Math.min(alarm, task.deadline);
    lastTurn = micros;
    return (nextAlarm = alarm == Task.NEVER || hasEnded ? -1 : Math.ceilDiv(alarm, 1000));
  }

  /** A turn for timers alone. Its seed follows from the last one, so it is the same whenever the JVM makes it. */
  public long ring(long micros, long wallMicros, long delayMicros) throws Throwable {
    return turn(micros, wallMicros, choices.nextLong(), delayMicros);
  }

  /** When Zabsim has to come back to the process, for its reports or its next timer, or −1. */
  public long due() {
    return reports.isEmpty() ? nextAlarm : lastTurn;
  }

  private void step() throws Throwable {
    Task task = ready.remove(ready.size() == 1 ? 0 : choices.nextInt(ready.size()));
    if (isAlone && wakesLate(task)) {
      task.holdBack(delayNanos);
      return;
    }
    Vm.progress++;
    task.steps++;
    steps++;
    schedule = (31 * schedule + task.number + Vm.nanos + task.points) * 0x9e3779b97f4a7c15L;
    run(task);
    if (task.isDone()) onEnded(task);
    else if (task.state == Task.State.READY) ready.add(task);
    else if (task.state == Task.State.BLOCKED || task.state == Task.State.PARKED) {
      List<ThreadState> cycle = ThreadState.deadlockOf(task);
      if (cycle != null) start(new Thread(() -> listener.onDeadlock(cycle), "zabsim-deadlock"));
    }
  }

  /** A short task passes too few places for a delay, although a test may only sleep for it. */
  private boolean wakesLate(Task task) {
    if (task.points > 0 || task.wasPreempted || !isSlow(task.number, THREADS_PER_SLOW_ONE)) return false;
    return choices.nextInt(2 + task.lateWakes / LATE_WAKES_PER_RATE) == 0;
  }

  /** Thread.currentThread() is the thread of the task meanwhile, as with a virtual thread (VirtualThread.mount). */
  @ChangesCurrentThread
  private static void run(Task task) throws Throwable {
    Thread carrier = Thread.currentThread();
    Vm.running = task;
    SET_CURRENT_THREAD.invokeExact(carrier, task.thread);
    try {
      task.run();
    } finally {
      SET_CURRENT_THREAD.invokeExact(carrier, carrier);
      Vm.running = null;
    }
  }

  private static MethodHandle setCurrentThread() {
    try {
      Method method = Thread.class.getDeclaredMethod("setCurrentThread", Thread.class);
      method.setAccessible(true);
      return MethodHandles.lookup().unreflect(method);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(e);
    }
  }

  /** A JVM ends with its last thread that is no daemon. */
  private void onEnded(Task task) {
    tasks.remove(task);
    if (task.thread.isDaemon()) return;
    for (Task other : tasks) if (!other.thread.isDaemon()) return;
    start(new Thread(() -> exit(exitCode), "zabsim-exit"));
  }

  /** A thread is about to do something that other threads can see. `place` stands for that place in the code. */
  void mayPreempt(Task task, int place, int method) {
    task.workNanos += Work.NANOS_PER_POINT;
    if (task.owedNanos > 0) {
      long nanos = task.owedNanos;
      task.owedNanos = 0;
      task.suspend(Task.State.PREEMPTED, nanos);
    } else if (++task.points % POINTS_PER_SLICE == 0) {
      long nanos = (task.points / POINTS_PER_SLICE) * FIRST_SLICE_NANOS;
      task.suspend(Task.State.PREEMPTED, Math.min(nanos, LONGEST_SLICE_NANOS));
    } else if (isIn(suspendedMethods, method) && isSuspensionDue()) {
      long nanos = SUSPENSION_NANOS << choices.nextInt(SUSPENSION_DOUBLINGS + 1);
      // After a stop, no thread stops for the same time again, because many races need empty queues.
      nextSuspension = Vm.nanos + 2 * nanos;
      task.suspend(Task.State.PREEMPTED, nanos);
    } else if (isIn(aimedMethods, method) && choices.nextInt(3 + aimedDelays / DELAYS_PER_RATE) == 0) {
      aimedDelays++;
      long nanos = AIMED_DELAY_NANOS << choices.nextInt(AIMED_DOUBLINGS + 1);
      task.suspend(Task.State.PREEMPTED, Math.max(nanos, delayNanos));
    } else if (
      isSlow(place, PLACES_PER_SLOW_ONE) && !task.wasPreempted && choices.nextInt(2 + delays / DELAYS_PER_RATE) == 0
    ) {
      delays++;
      task.wasPreempted = true;
      task.suspend(delayNanos > 0 ? Task.State.PREEMPTED : Task.State.READY, delayNanos > 0 ? delayNanos : Task.NEVER);
    } else if (!ready.isEmpty() && choices.nextInt(POINTS_PER_SWITCH) == 0) task.suspend(Task.State.READY, Task.NEVER);
  }

  private static void addHashes(Set<Integer> methods, String names) {
    for (String name : names.split(",")) if (!name.isEmpty()) methods.add(name.hashCode());
  }

  private boolean isIn(Set<Integer> methods, int method) {
    return !methods.isEmpty() && delayNanos >= 0 && methods.contains(method);
  }

  private boolean isSuspensionDue() {
    return Vm.nanos >= nextSuspension && choices.nextInt(POINTS_PER_SUSPENSION) == 0;
  }

  /** The next line of the answer begins with the probes that threads have reached before it, such as `~0~33~`. */
  void onReached(int probe) {
    if (reports.length() != endOfProbes) probes.clear();
    if (probes.isEmpty()) reports.append('~');
    if (!probes.get(probe)) reports.append(probe).append('~');
    probes.set(probe);
    endOfProbes = reports.length();
  }

  /** The running thread has logged an exception. The first ones cost no time. */
  public void onException() {
    Task task = Vm.running;
    int doublings = Math.clamp(++task.exceptions - QUICK_RETRIES, 0, 20);
    if (task.exceptions >= 4) task.owedNanos = Math.min(FIRST_SLICE_NANOS << doublings, LONGEST_RETRY_NANOS);
  }

  /** A race needs a delay at one certain place, which is likelier if each process has a few such places. */
  private boolean isSlow(int place, int oneIn) {
    // PERF: `oneIn` is a power of two, which needs no division.
    return ((((place ^ slowPlaces) * 0x9e3779b97f4a7c15L) >>> 40) & (oneIn - 1)) == 0;
  }

  /** Waits for the next command of Zabsim. */
  public String nextCommand() {
    reader = Vm.running;
    while (commands.isEmpty()) reader.suspend(Task.State.SLEEPING, Task.NEVER);
    reader = null;
    return commands.remove();
  }

  /** Whether each thread waits of its own accord, and not for the scheduler or for a monitor. */
  public boolean isAtRest() {
    for (Task task : tasks) if (task.state == Task.State.PREEMPTED || task.state == Task.State.BLOCKED) return false;
    return ready.isEmpty();
  }

  public List<ThreadState> threads() {
    return tasks
      .stream()
      .filter(task -> task != Vm.running)
      .map(ThreadState::of)
      .toList();
  }

  /** The thread that has been run most often, besides the one that asks. The list is empty if there is none. */
  public List<ThreadState> busiestThread() {
    Task busiest = null;
    for (Task task : tasks) if (task != Vm.running && (busiest == null || task.steps > busiest.steps)) busiest = task;
    return busiest == null ? List.of() : List.of(ThreadState.of(busiest));
  }

  void onUncaught(Thread thread, Throwable error) {
    if (thread == main) exitCode = 1;
    if (!state.excuses(thread, error)) listener.onUncaught(thread.getName(), error);
    try {
      thread.getUncaughtExceptionHandler().uncaughtException(thread, error);
    } catch (Throwable ofHandler) {
      // The JVM ignores it too.
    }
  }

  /** Runs the shutdown hooks, and does not return. A second call waits for ever, as in Shutdown.exit. */
  void exit(int code) {
    while (isExiting) Vm.running.suspend(Task.State.SLEEPING, Task.NEVER);
    isExiting = true;
    List<Thread> hooks = List.copyOf(shutdownHooks);
    hooks.forEach(Thread::start);
    for (Thread hook : hooks) {
      while (hook.isAlive()) {
        try {
          hook.join();
        } catch (InterruptedException e) {
          // ApplicationShutdownHooks.runHooks ignores it too.
        }
      }
    }
    state.onExit();
    halt(code);
  }

  void halt(int code) {
    listener.onExit(code);
    hasEnded = true;
    Vm.running.suspend(Task.State.SLEEPING, Task.NEVER);
  }

  void fail(String what, Throwable cause) {
    hasEnded = true;
    listener.onFailure(what, cause);
  }
}
