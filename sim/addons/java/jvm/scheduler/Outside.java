package zabsim.scheduler;

import java.io.File;
import java.io.IOException;
import java.lang.StackWalker.StackFrame;
import java.lang.ref.WeakReference;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import jdk.internal.util.StaticProperty;

/** Calls that lead out of a process. Each one gets a fixed answer, is reported, or is refused. */
public final class Outside {

  /** Ends the JVM with this reason. The program could catch an exception, and go on. */
  public static Consumer<String> refusal;

  private static final Set<List<Object>> LIBRARIES = new HashSet<>();

  private Outside() {}

  private static boolean isOfProgram(StackFrame frame) {
    return ClassState.isOfProgram(frame.getDeclaringClass()) && !frame.getClassName().startsWith("zabsim.");
  }

  private static StackWalker walker() {
    return StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE);
  }

  /** The frames since the last one of the program, beginning with the innermost. */
  static List<StackFrame> framesOfJdk() {
    return walker().walk(frames -> frames.takeWhile(frame -> !isOfProgram(frame)).toList());
  }

  /** The class of the program that has made the current call. */
  static Optional<Class<?>> caller() {
    return walker().walk(all -> all.filter(Outside::isOfProgram).findFirst().map(StackFrame::getDeclaringClass));
  }

  static String place() {
    return walker().walk(all -> all.filter(Outside::isOfProgram).findFirst().map(Object::toString).orElse("the JDK"));
  }

  /** The seed does not decide what this call does. A process reports each place once. */
  public static void uncontrolled(String call, String place) {
    Machine machine = Machine.current();
    if (machine.reportedCalls.add(List.of(call, place))) machine.listener.onUncontrolled(call, place);
  }

  /** The folder of the JVM and the class path belong to the run. Files that the JDK opens for its own needs do not count. */
  public static void open(Object opener, Object file) {
    Path real = Folder.OF_JVM.resolve(FileCalls.locate(file.toString())).normalize();
    if (
      real.startsWith(Folder.OF_JVM) || real.startsWith(StaticProperty.javaHome()) || real.startsWith("/dev/null")
    ) return;
    if (LateClasses.program().hasFile(real)) return;
    if (!FileCalls.isConfined() || Files.exists(real)) foreignFile(file);
  }

  static void foreignFile(Object file) {
    String ofFiles = "(zabsim|java\\.n?io|sun\\.nio)\\..*|java\\.util\\.(Scanner|Formatter)";
    if (
      framesOfJdk()
        .stream()
        .allMatch(frame -> frame.getClassName().matches(ofFiles))
    ) {
      uncontrolled("the file " + file, place());
    }
  }

  /** A real process would end in real time, for which no thread can wait. */
  public static void startProcess() throws IOException {
    uncontrolled("java.lang.ProcessBuilder.start", place());
    throw new IOException("Zabsim starts no process in virtual time");
  }

  /** Each process may unpack its own copy of a native library, and a JVM never unloads one. */
  public static boolean isLoaded(Runtime runtime, Class<?> caller, String file) throws IOException {
    if (!ClassState.isOfProgram(caller) || !new File(file).isFile()) return false;
    return LIBRARIES.contains(library(caller, file));
  }

  public static void onLoaded(Runtime runtime, Class<?> caller, String file) throws IOException {
    if (ClassState.isOfProgram(caller)) LIBRARIES.add(library(caller, file));
  }

  private static List<Object> library(Class<?> caller, String file) throws IOException {
    return List.of(caller.getClassLoader(), ByteBuffer.wrap(Files.readAllBytes(Path.of(file))));
  }

  /** No weak or soft reference is cleared while its process lives, because the seed does not control the collector. */
  public static void keep(Object reference, Object referent) {
    Machine.current().referents.add(referent);
  }

  /** A test may collect again and again while it waits in vain for such a reference. */
  public static void collectGarbage() {
    if (Machine.current().isAlone) uncontrolled("java.lang.System.gc", place());
    else System.gc();
  }

  public static boolean always() {
    return true;
  }

  /** The key of a pool, which ThreadContainers.deregisterContainer will not find. */
  public static Object unregistered() {
    return new WeakReference<>(null);
  }

  /** Returns a MemoryUsage, which java.base cannot name. */
  public static Object memoryUsage() throws ReflectiveOperationException {
    long total = totalMemory(null);
    return Class.forName("java.lang.management.MemoryUsage")
      .getConstructor(long.class, long.class, long.class, long.class)
      .newInstance(total, total - freeMemory(null), total, 2 * total);
  }

  public static long totalMemory(Runtime runtime) {
    return 1L << 30;
  }

  public static long freeMemory(Runtime runtime) {
    return 1L << 29;
  }
}
