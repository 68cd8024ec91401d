package zabsim.host;

import java.lang.classfile.*;
import java.lang.classfile.instruction.*;
import java.lang.reflect.AccessFlag;
import java.util.*;

/** The code of a method without the differences between the versions and targets of javac, from 11 on. */
final class PlainCode {

  record Step(int line, String text, Instruction instruction) {}

  private static final String BUILDER = "java/lang/StringBuilder";
  /** In a recipe of StringConcatFactory, this stands for a value. */
  private static final char VALUE = 1;

  final List<Step> steps = new ArrayList<>();
  /** For each label, the index of the step that follows it. */
  final Map<Label, Integer> positions = new HashMap<>();

  private final Models models;
  /** The recipes of the concatenations that have begun. The innermost is first. */
  private final Deque<StringBuilder> recipes = new ArrayDeque<>();
  private int line;

  PlainCode(CodeModel code, Models models) {
    this.models = models;
    line = Probes.firstLineOf(code);
    CodeElement previous = null;
    for (CodeElement element : code) {
      if (element instanceof LineNumber number) {
        line = number.line();
        continue;
      }
      if (element instanceof LabelTarget target) positions.put(target.label(), steps.size());
      if (element instanceof Instruction instruction) take(instruction, previous);
      previous = element;
    }
    while (!recipes.isEmpty()) endRecipe(NopInstruction.of());
  }

  private void take(Instruction instruction, CodeElement previous) {
    switch (instruction) {
      case InvokeInstruction call when call.owner().name().equalsString(BUILDER) -> takeOfBuilder(call, previous);
      case InvokeInstruction call -> takeCall(call, previous);
      case FieldInstruction field when (
        field.opcode() == Opcode.PUTFIELD && field.name().stringValue().startsWith("this$")
      ) -> dropPrologue();
      case TypeCheckInstruction cast when (
        cast.opcode() == Opcode.CHECKCAST && cast.type().name().equalsString("java/nio/ByteBuffer")
      ) -> {
      }
      case NewObjectInstruction one when one.className().name().equalsString(BUILDER) -> {
      }
      case StackInstruction _ -> {
      }
      default -> {
        // A builder that goes into a variable is the author's own, so each of its calls stays in its line.
        boolean keepsBuilder =
          instruction instanceof StoreInstruction &&
          previous instanceof InvokeInstruction call &&
          Redirects.nameOf(call).equals(BUILDER + ".<init>");
        if (keepsBuilder && !recipes.isEmpty()) endRecipe(instruction);
        add(textOf(instruction), instruction);
      }
    }
  }

  /** For Java 8, `+` becomes calls of a StringBuilder. Here they become the one step that later targets have. */
  private void takeOfBuilder(InvokeInstruction call, CodeElement previous) {
    String name = call.name().stringValue();
    if (name.equals("<init>") && call.type().equalsString("()V")) recipes.push(new StringBuilder());
    else if (recipes.isEmpty() || !name.matches("append|toString")) add(textOf(call), call);
    else if (name.equals("toString")) endRecipe(call);
    else if (previous instanceof ConstantInstruction constant) {
      steps.removeLast();
      Object value = constant.constantValue();
      recipes.peek().append(call.type().stringValue().startsWith("(C)") ? Character.toString((Integer) value) : value);
    } else recipes.peek().append(VALUE);
  }

  private void endRecipe(Instruction instruction) {
    add("makeConcatWithConstants [" + recipes.pop() + "]", instruction);
  }

  private void takeCall(InvokeInstruction call, CodeElement previous) {
    String text = textOf(call);
    // Since 19, javac turns each object of a concatenation into a string first.
    if (text.startsWith("java/lang/String.valueOf(Ljava/lang/Object;)")) return;
    boolean isOfCopy = previous instanceof StackInstruction stack && stack.opcode() == Opcode.DUP;
    if (isOfCopy && text.startsWith("java/util/Objects.requireNonNull")) dropPrologue();
    else if (addedMethod(call) instanceof CodeModel added) inline(call, added);
    else {
      // Compilers disagree on the owner of Object's methods, and Java 9 has changed what those of buffers return.
      String plain = text.replaceFirst(
        ".*\\.(?=(toString|hashCode|getClass)\\(\\)|equals\\(Ljava/lang/Object;\\))",
        ""
      );
      add(plain.replaceFirst("\\)Ljava/nio/\\w*Buffer;$", ")"), call);
    }
  }

  /** The constructor of an inner class first checks or stores its outer object, or both. */
  private void dropPrologue() {
    if (steps.stream().allMatch(step -> step.instruction instanceof LoadInstruction)) steps.clear();
  }

  /** Null unless the compiler has added the method, as for the private members of a nested class. */
  private CodeModel addedMethod(InvokeInstruction call) {
    if (!(call.name().stringValue() + call.type()).matches("(access\\$|\\$values|<init>.*\\$\\d+;\\)).*")) return null;
    ClassModel owner = models.get(call.owner().asInternalName());
    for (MethodModel method : owner == null ? List.<MethodModel>of() : owner.methods()) {
      boolean isCalled =
        method.methodName().equalsString(call.name().stringValue()) &&
        method.methodType().equalsString(call.type().stringValue());
      if (isCalled && method.flags().has(AccessFlag.SYNTHETIC)) return method.code().orElse(null);
    }
    return null;
  }

  private void inline(InvokeInstruction call, CodeModel added) {
    // An added constructor has one more parameter, for which the caller passes null.
    if (call.name().equalsString("<init>")) steps.removeLast();
    for (Step step : new PlainCode(added, models).steps) {
      if (!(step.instruction instanceof LoadInstruction || step.instruction instanceof ReturnInstruction)) add(
        step.text,
        call
      );
    }
  }

  /** A compiler numbers the members that it adds, so one more of them renames the others. */
  private void add(String text, Instruction instruction) {
    steps.add(new Step(line, text.replaceAll("\\$\\d+", ""), instruction));
  }

  private String textOf(Instruction instruction) {
    return switch (instruction) {
      case LoadInstruction one -> "load " + one.typeKind();
      case StoreInstruction one -> "store " + one.typeKind();
      case IncrementInstruction one -> "add " + one.constant();
      case ConstantInstruction one -> "constant " + one.constantValue();
      case FieldInstruction one -> one.opcode() + " " + one.name() + one.type() + isVolatile(one);
      case InvokeInstruction one -> Redirects.nameOf(one) + one.type();
      case InvokeDynamicInstruction one -> one.name() +
        " " +
        one.bootstrapArgs().toString().replaceAll("\\w*(SPECIAL|VIRTUAL)/", "");
      case NewObjectInstruction one -> "new " + one.className().name();
      case TypeCheckInstruction one -> one.opcode() + " " + one.type().name();
      case TableSwitchInstruction one -> textOf(one.cases());
      case LookupSwitchInstruction one -> textOf(one.cases());
      default -> instruction.opcode().name();
    };
  }

  private static String textOf(List<SwitchCase> cases) {
    return "switch " + cases.stream().map(SwitchCase::caseValue).toList();
  }

  private boolean isVolatile(FieldInstruction access) {
    FieldModel field = models.field(models.get(access.owner().asInternalName()), access.name().stringValue());
    return field != null && field.flags().has(AccessFlag.VOLATILE);
  }
}
