package zabsim;

import static java.lang.constant.ConstantDescs.*;

import java.lang.classfile.*;
import java.lang.classfile.instruction.*;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Deque;
import java.util.HashMap;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/** Changes a method of the user, so that Thrown sees each error that it gets, catches or ends with. */
final class ThrowHooks {

  private static final ClassDesc THROWN = ClassDesc.of("zabsim.Thrown");
  private static final ClassDesc VALIDATIONS = ClassDesc.of("zabsim.Validations");
  private static final ClassDesc ASSERTION = ClassDesc.of("java.lang.AssertionError");
  private static final MethodTypeDesc OF_WAIT = MethodTypeDesc.of(CD_void, CD_boolean);
  private static final Pattern TAKES_ASSERTION = Pattern.compile("java/lang/(AssertionError|Error|Throwable)");
  private static final String COVERAGE = "zabsim/scheduler/Coverage";
  private static final int PROBE_LENGTH = 4;

  private final CodeModel old;
  private final MethodModel method;
  private final ClassModel type;
  private final List<CodeElement> elements;
  /** The indexes of the elements that are probes of JaCoCo. They must not hide a pattern of the user's code. */
  private final BitSet probes = new BitSet();
  private final List<Instruction> instructions = new ArrayList<>();
  /** The line of each instruction, or −1 as in a stack trace. */
  private final List<Integer> lines = new ArrayList<>();
  private final Map<Label, Integer> positions = new HashMap<>();
  /** The code that is added before the instruction at each position. */
  private final Map<Integer, Consumer<CodeBuilder>> hooks = new HashMap<>();

  ThrowHooks(CodeModel old) {
    this.old = old;
    method = old.parent().orElseThrow();
    type = method.parent().orElseThrow();
    elements = old.elementList();
    findProbes();
    int line = -1;
    for (int at = 0; at < elements.size(); at = probes.nextClearBit(at + 1)) {
      CodeElement element = elements.get(at);
      if (element instanceof LineNumber number) line = number.line();
      if (element instanceof LabelTarget target) positions.put(target.label(), instructions.size());
      if (!(element instanceof Instruction instruction)) continue;
      instructions.add(instruction);
      lines.add(line);
    }
  }

  /** A method stores its probes in a variable first, and each probe begins with a load of that (ProbeInserter). */
  private void findProbes() {
    int slot = -1;
    for (int at = 0; at < elements.size(); at++) {
      if (elements.get(at) instanceof InvokeInstruction call && call.owner().name().equalsString(COVERAGE)) {
        slot = ((StoreInstruction) elements.get(at + 1)).slot();
      }
      if (elements.get(at) instanceof LoadInstruction load && load.slot() == slot) probes.set(at, at + PROBE_LENGTH);
    }
  }

  void write(CodeBuilder code) {
    for (ExceptionCatch handler : old.exceptionHandlers()) {
      if (mayEndAssertion(handler)) addGuard(code, handler);
      // A handler of several types has an entry for each, and one of them makes it a retry.
      if (isRetry(handler)) addRetry(code, handler);
      else hooks.putIfAbsent(
        positions.get(handler.handler()),
        handler.catchType().isPresent() ? this::caught : this::caughtByFinally
      );
    }
    showParameters(code);
    Label start = code.newBoundLabel();
    int position = 0;
    for (int at = 0; at < elements.size(); at++) {
      CodeElement element = elements.get(at);
      if (element instanceof Instruction && !probes.get(at)) hooks.getOrDefault(position++, _ -> {}).accept(code);
      boolean awaits = element instanceof InvokeInstruction call && call.name().equalsString("untilAsserted");
      if (awaits) code.iconst_0().invokestatic(THROWN, "onUntilAsserted", OF_WAIT);
      code.with(element);
      if (awaits) code.iconst_1().invokestatic(THROWN, "onUntilAsserted", OF_WAIT);
    }
    Label end = code.newBoundLabel();
    call(code.dup(), "onLeaving").athrow().exceptionCatchAll(start, end, end);
  }

  private void caught(CodeBuilder code) {
    call(code.dup(), "onCaught");
  }

  /** The handler of a `finally` covers itself, so a call during a stack overflow would never end. */
  private void caughtByFinally(CodeBuilder code) {
    code.dup().instanceOf(ASSERTION).ifThen(this::caught);
  }

  private CodeBuilder call(CodeBuilder code, String hook) {
    return code.ldc(type.thisClass()).invokestatic(THROWN, hook, MethodTypeDesc.of(CD_void, CD_Throwable, CD_Class));
  }

  /** CompletableFuture.exceptionally and Curator's UnhandledErrorListener hand an error over as an argument. */
  private void showParameters(CodeBuilder code) {
    List<ClassDesc> parameters = method.methodTypeSymbol().parameterList();
    for (int index = 0; index < parameters.size(); index++) {
      if (parameters.get(index).equals(CD_Throwable)) call(code.aload(code.parameterSlot(index)), "onReceived");
    }
  }

  private void addRetry(CodeBuilder code, ExceptionCatch retry) {
    hooks.put(positions.get(retry.handler()), to -> call(to.dup(), "onRetried"));
    hooks.putIfAbsent(positions.get(retry.tryEnd()), to -> to.iconst_1().invokestatic(THROWN, "onAttempt", OF_WAIT));
    for (int line : linesTriedBy(retry)) {
      code.ldc(methodName() + ":" + line).invokestatic(THROWN, "retries", MethodTypeDesc.of(CD_void, CD_String));
    }
  }

  private void addGuard(CodeBuilder code, ExceptionCatch handler) {
    IntSummaryStatistics tried = linesTriedBy(handler)
      .stream()
      .mapToInt(line -> line)
      .summaryStatistics();
    if (tried.getMin() < 0) return;
    code.ldc(methodName()).loadConstant(tried.getMin()).loadConstant(tried.getMax());
    code.invokestatic(VALIDATIONS, "guards", MethodTypeDesc.of(CD_void, CD_String, CD_int, CD_int));
  }

  private String methodName() {
    return type.thisClass().asInternalName().replace('/', '.') + "." + method.methodName();
  }

  private List<Integer> linesTriedBy(ExceptionCatch handler) {
    return lines
      .subList(positions.get(handler.tryStart()), positions.get(handler.tryEnd()))
      .stream()
      .distinct()
      .toList();
  }

  /** A `try` with resources catches Throwable too, but each path of its handler throws the error again. */
  private boolean mayEndAssertion(ExceptionCatch handler) {
    if (!TAKES_ASSERTION.matcher(typeCaughtBy(handler)).matches()) return false;
    int attempt = positions.get(handler.tryStart());
    BitSet reached = reachedFrom(positions.get(handler.handler()), attempt);
    if (reached.get(attempt) || reached.stream().noneMatch(this::rethrows)) return true;
    return reached.stream().anyMatch(position -> instructions.get(position) instanceof ReturnInstruction);
  }

  private boolean rethrows(int position) {
    return (
      instructions.get(position) instanceof ThrowInstruction &&
      instructions.get(position - 1) instanceof LoadInstruction
    );
  }

  private static String typeCaughtBy(ExceptionCatch handler) {
    return handler
      .catchType()
      .map(one -> one.asInternalName())
      .orElse("");
  }

  /** A handler waits for an assertion to hold if it can both try again and give up with the error. */
  private boolean isRetry(ExceptionCatch handler) {
    if (!isForAssertions(handler)) return false;
    int attempt = positions.get(handler.tryStart());
    BitSet reached = reachedFrom(positions.get(handler.handler()), attempt);
    return reached.get(attempt) && reached.stream().anyMatch(this::throwsVariable);
  }

  /** The main loop of a worker may catch Throwable too, but it does not return after its first success. */
  private boolean isForAssertions(ExceptionCatch handler) {
    String caught = typeCaughtBy(handler);
    if (caught.matches(".*/Assertion(Failed)?Error")) return true;
    int after = positions.get(handler.tryEnd());
    if (!caught.equals("java/lang/Throwable") || after == instructions.size()) return false;
    return instructions.get(after) instanceof ReturnInstruction;
  }

  /** Matches `throw last` and `throw new AssertionError("…", last)`. */
  private boolean throwsVariable(int position) {
    if (position == 0 || !(instructions.get(position) instanceof ThrowInstruction)) return false;
    boolean isWrapped = instructions.get(position - 1).opcode() == Opcode.INVOKESPECIAL;
    Instruction operand = instructions.get(position - (isWrapped ? 2 : 1));
    return operand instanceof LoadInstruction load && load.typeKind() == TypeKind.REFERENCE;
  }

  /** The instructions that can follow the first without an exception or a switch. No path goes on after the last. */
  private BitSet reachedFrom(int first, int last) {
    BitSet reached = new BitSet();
    Deque<Integer> open = new ArrayDeque<>(List.of(first));
    while (!open.isEmpty()) {
      int position = open.pop();
      if (position == instructions.size() || reached.get(position)) continue;
      reached.set(position);
      if (position == last) continue;
      Instruction instruction = instructions.get(position);
      if (instruction instanceof BranchInstruction branch) open.push(positions.get(branch.target()));
      if (goesOn(instruction.opcode())) open.push(position + 1);
    }
    return reached;
  }

  private static boolean goesOn(Opcode opcode) {
    return switch (opcode) {
      case GOTO, GOTO_W, ATHROW, TABLESWITCH, LOOKUPSWITCH -> false;
      default -> opcode.kind() != Opcode.Kind.RETURN;
    };
  }
}
