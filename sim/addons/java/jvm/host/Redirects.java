package zabsim.host;

import static java.lang.constant.ConstantDescs.*;

import java.lang.classfile.*;
import java.lang.classfile.attribute.CodeAttribute;
import java.lang.classfile.instruction.*;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.invoke.MethodType;
import java.lang.reflect.AccessFlag;
import java.lang.reflect.Method;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** The changes that classes of the JDK and of a program have in common: monitors, waits and clocks lead to Vm. */
final class Redirects {

  /** The JVM verifies no class, so none needs stack maps, and a missing library matters only to code that runs. */
  static final ClassFile FILES = ClassFile.of(ClassFile.StackMapsOption.DROP_STACK_MAPS);

  /** The most that astore, aload and monitorexit take together. */
  private static final int BYTES_OF_RELEASE = 5;
  private static final String SCHEDULER = "zabsim.scheduler.";
  private static final Map<String, MethodTypeDesc> TYPES = new HashMap<>();

  /** The method of the scheduler that replaces each call. */
  private static final Map<String, String> CALLS = Map.ofEntries(
    Map.entry("java/lang/System.nanoTime", "Vm.nanoTime"),
    Map.entry("java/lang/System.currentTimeMillis", "Vm.currentTimeMillis"),
    Map.entry("java/lang/Thread.interrupt0", "Vm.interrupt0"),
    Map.entry("java/lang/Thread.holdsLock", "Vm.holdsLock"),
    Map.entry("java/lang/ref/Cleaner.register", "Vm.register"),
    Map.entry("java/lang/Runtime.freeMemory", "Outside.freeMemory"),
    Map.entry("java/lang/Runtime.totalMemory", "Outside.totalMemory"),
    Map.entry("jdk/internal/misc/Unsafe.park", "Vm.park"),
    Map.entry("jdk/internal/misc/Unsafe.unpark", "Vm.unpark")
  );
  /** These methods of Object are final, so every class has the same ones. */
  private static final Set<String> WAITS = Set.of("wait()V", "wait(J)V", "wait(JI)V", "notify()V", "notifyAll()V");

  private Redirects() {}

  static String nameOf(InvokeInstruction call) {
    return call.owner().asInternalName() + "." + call.name().stringValue();
  }

  /** The type of a method of the scheduler, such as "Vm.enter". */
  static MethodTypeDesc typeOf(String method) {
    return TYPES.computeIfAbsent(method, _ -> {
      String[] names = method.split("\\.");
      Method[] all = Class.forName(Object.class.getModule(), SCHEDULER + names[0]).getMethods();
      Method found = Stream.of(all)
        .filter(one -> one.getName().equals(names[1]))
        .findFirst()
        .orElseThrow();
      return MethodType.methodType(found.getReturnType(), found.getParameterTypes()).describeConstable().orElseThrow();
    });
  }

  static CodeBuilder invoke(CodeBuilder code, String method) {
    String[] names = method.split("\\.");
    return code.invokestatic(ClassDesc.of(SCHEDULER + names[0]), names[1], typeOf(method));
  }

  static boolean isRedirected(InvokeInstruction call) {
    return CALLS.containsKey(nameOf(call)) || WAITS.contains(call.name().stringValue() + call.type());
  }

  static void redirect(CodeBuilder code, CodeElement element) {
    if (element instanceof MonitorInstruction monitor) {
      invoke(code, monitor.opcode() == Opcode.MONITORENTER ? "Vm.enter" : "Vm.exit");
    } else if (!(element instanceof InvokeInstruction call) || !isRedirected(call)) code.with(element);
    else if (CALLS.containsKey(nameOf(call))) invoke(code, CALLS.get(nameOf(call)));
    else {
      MethodTypeDesc type = call.typeSymbol().insertParameterTypes(0, CD_Object);
      code.invokestatic(ClassDesc.of(SCHEDULER + "Vm"), call.name().stringValue(), type);
    }
  }

  static void redirectClock(CodeBuilder code, CodeElement element) {
    if (element instanceof InvokeInstruction call && nameOf(call).startsWith("java/lang/System.")) redirect(code, call);
    else code.with(element);
  }

  static void copy(ClassBuilder to, MethodModel method, String name, int flags, CodeTransform transform) {
    to.withMethod(name, method.methodTypeSymbol(), flags, changed -> {
      for (MethodElement part : method)
        if (part instanceof CodeModel code) changed.transformCode(code, compilable(code).andThen(transform));
        else if (!(part instanceof AccessFlags)) changed.with(part);
    });
  }

  /**
   * PERF: the handler that releases the monitor of a synchronized block no longer covers itself. That release becomes a
   * call, and the JVM would then never compile the method (GraphBuilder::handle_exception).
   */
  private static CodeTransform compilable(CodeModel original) {
    return (code, element) -> {
      if (!(element instanceof ExceptionCatch entry) || !coversItself((CodeAttribute) original, entry)) code.with(
        element
      );
      else if (entry.tryStart() != entry.handler()) code.exceptionCatchAll(
        entry.tryStart(),
        entry.handler(),
        entry.handler()
      );
    };
  }

  private static boolean coversItself(CodeAttribute code, ExceptionCatch entry) {
    int handler = code.labelToBci(entry.handler());
    if (entry.catchType().isPresent() || code.labelToBci(entry.tryStart()) > handler) return false;
    int covered = code.labelToBci(entry.tryEnd()) - handler;
    return covered > 0 && covered <= BYTES_OF_RELEASE;
  }

  /** A method calls `first` at its start, and gives the result to `last` however it ends. */
  static CodeTransform around(String first, String last) {
    return withFinally(code -> {
      int slot = code.allocateLocal(TypeKind.REFERENCE);
      invoke(code, first).astore(slot);
      return end -> invoke(end.aload(slot), last);
    });
  }

  static int withoutSynchronized(MethodModel method) {
    return method.flags().flagsMask() & ~ClassFile.ACC_SYNCHRONIZED;
  }

  /** Turns a synchronized method into one whose whole code is a synchronized block. */
  static CodeTransform asBlock(MethodModel method) {
    if (!method.flags().has(AccessFlag.SYNCHRONIZED)) return CodeTransform.ACCEPT_ALL;
    ClassDesc owner = method.parent().orElseThrow().thisClass().asSymbol();
    UnaryOperator<CodeBuilder> lock = code -> method.flags().has(AccessFlag.STATIC) ? code.ldc(owner) : code.aload(0);
    return withFinally(code -> {
      lock.apply(code).monitorenter();
      return end -> lock.apply(end).monitorexit();
    });
  }

  /** Puts a method's code into a `try`. `begin` writes what comes before it, and returns the writer of `finally`. */
  private static CodeTransform withFinally(Function<CodeBuilder, UnaryOperator<CodeBuilder>> begin) {
    return new CodeTransform() {
      private UnaryOperator<CodeBuilder> end;
      private Label start;

      @Override
      public void atStart(CodeBuilder code) {
        end = begin.apply(code);
        start = code.newBoundLabel();
      }

      @Override
      public void accept(CodeBuilder code, CodeElement element) {
        if (element instanceof ReturnInstruction) end.apply(code);
        code.with(element);
      }

      @Override
      public void atEnd(CodeBuilder code) {
        Label handler = code.newBoundLabel();
        end.apply(code).athrow().exceptionCatchAll(start, handler, handler);
      }
    };
  }
}
