package zabsim.host;

import java.io.IOException;
import java.lang.classfile.*;
import java.lang.classfile.instruction.*;
import java.lang.reflect.AccessFlag;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.*;

/**
 * Finds the lines whose bytecode differs between two class paths. The arguments are a folder of the cache, the new
 * class path and the old one. The folder gets the file that Probes reads.
 */
public final class Changes {

  /**
   * Consecutive instructions of one line. `slots` has their local variables and the targets of their jumps, which also
   * change if another line of the method does.
   */
  private record Piece(int line, List<String> code, List<Integer> slots, List<Instruction> conditions) {
    Piece(int line) {
      this(line, new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
    }
  }

  /** It stands for all overloads, and for their lambdas. */
  private record Method(String file, String name) {}

  private Changes() {}

  public static void main(String[] arguments) throws IOException {
    Path result = Path.of(arguments[0], Probes.FILE);
    List<String> now = List.of(arguments[1].split(":"));
    List<String> before = List.of(arguments[2].split(":"));
    Map<String, Long> ofNow = new ClassPathHash(now).checksums;
    Map<String, Long> ofBefore = new ClassPathHash(before).checksums;
    Set<String> differing = new TreeSet<>(ofNow.keySet());
    differing.addAll(ofBefore.keySet());
    differing.removeIf(name -> !name.endsWith(".class") || Objects.equals(ofNow.get(name), ofBefore.get(name)));
    Map<Method, List<Piece>> old = methodsIn(new Loader(result, before), differing);
    List<String> rows = new ArrayList<>();
    methodsIn(new Loader(result, now), differing).forEach((method, pieces) -> {
      List<Piece> changed = changedIn(pieces, old.getOrDefault(method, List.of()));
      // Of the pieces of one line, that with the most conditions counts.
      changed.sort(Comparator.comparingInt(Piece::line).thenComparingInt(piece -> -piece.conditions.size()));
      Set<Integer> lines = new HashSet<>();
      for (Piece piece : changed) {
        int branches = 2 * Math.min(piece.conditions.size(), Probes.MOST_CONDITIONS);
        if (lines.add(piece.line)) rows.add(method.file + "\t" + method.name + "\t" + piece.line + "\t" + branches);
      }
    });
    Files.write(result, rows);
  }

  /** Leaves out the classes and methods that a compiler has added. */
  private static Map<Method, List<Piece>> methodsIn(Loader loader, Set<String> files) throws IOException {
    Map<Method, List<Piece>> methods = new LinkedHashMap<>();
    try (loader) {
      for (String file : files) {
        ClassModel type = loader.models.get(file.substring(0, file.lastIndexOf('.')));
        if (type == null || type.flags().has(AccessFlag.SYNTHETIC)) continue;
        for (MethodModel method : type.methods()) {
          boolean isLambda = method.methodName().stringValue().startsWith("lambda$");
          if (method.code().isEmpty() || (method.flags().has(AccessFlag.SYNTHETIC) && !isLambda)) continue;
          Method key = new Method(Probes.sourceOf(type), Probes.nameOf(type, method));
          methods.computeIfAbsent(key, _ -> new ArrayList<>()).addAll(piecesOf(method, loader));
        }
      }
    }
    // Compilers order lambdas differently.
    for (List<Piece> pieces : methods.values()) pieces.sort(Comparator.comparingInt(Piece::line));
    return methods;
  }

  private static List<Piece> piecesOf(MethodModel method, Loader loader) {
    CodeModel code = method.code().orElseThrow();
    Map<Label, Integer> positions = new HashMap<>();
    int count = 0;
    for (CodeElement element : code) {
      if (element instanceof LabelTarget target) positions.put(target.label(), count);
      if (element instanceof Instruction) count++;
    }
    List<Piece> pieces = new ArrayList<>();
    int line = Probes.firstLineOf(code);
    int position = 0;
    for (CodeElement element : code) {
      if (element instanceof LineNumber number) line = number.line();
      if (!(element instanceof Instruction instruction)) continue;
      if (pieces.isEmpty() || pieces.getLast().line != line) pieces.add(new Piece(line));
      Piece piece = pieces.getLast();
      if (position == 0 && method.flags().has(AccessFlag.SYNCHRONIZED)) piece.code.add("synchronized");
      for (ExceptionCatch handler : code.exceptionHandlers()) {
        if (positions.get(handler.handler()) != position) continue;
        handler.catchType().ifPresent(caught -> piece.code.add(caught.asInternalName()));
      }
      // A compiler numbers the members that it adds, so one more of them renames the others.
      piece.code.add(textOf(instruction, loader).replaceAll("\\$\\d+", ""));
      piece.slots.add(slotOf(instruction, positions));
      if (Probes.isCondition(instruction)) piece.conditions.add(instruction);
      position++;
    }
    return pieces;
  }

  private static int slotOf(Instruction instruction, Map<Label, Integer> positions) {
    return switch (instruction) {
      case LoadInstruction one -> one.slot();
      case StoreInstruction one -> one.slot();
      case IncrementInstruction one -> one.slot();
      case BranchInstruction one -> positions.get(one.target());
      default -> 0;
    };
  }

  private static String textOf(Instruction instruction, Loader loader) {
    return switch (instruction) {
      case LoadInstruction one -> "load " + one.typeKind();
      case StoreInstruction one -> "store " + one.typeKind();
      case IncrementInstruction one -> "add " + one.constant();
      case ConstantInstruction one -> "constant " + one.constantValue();
      case FieldInstruction one -> one.opcode() + " " + one.name() + one.type() + isVolatile(one, loader);
      case InvokeInstruction one -> Redirects.nameOf(one) + one.type();
      case InvokeDynamicInstruction one -> one.name() + " " + one.bootstrapArgs();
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

  private static boolean isVolatile(FieldInstruction access, Loader loader) {
    FieldModel field = loader.models.field(
      loader.models.get(access.owner().asInternalName()),
      access.name().stringValue()
    );
    return field != null && field.flags().has(AccessFlag.VOLATILE);
  }

  private static List<Piece> changedIn(List<Piece> now, List<Piece> before) {
    List<Piece> changed = outsideOfCommon(now, before);
    if (!changed.isEmpty()) return changed;
    for (int at = 0; at < now.size(); at++) {
      if (!now.get(at).slots.equals(before.get(at).slots)) changed.add(now.get(at));
    }
    return changed;
  }

  /** The pieces outside of the longest common subsequence. Where code was only deleted, its two neighbours count. */
  private static List<Piece> outsideOfCommon(List<Piece> now, List<Piece> before) {
    int[][] common = new int[now.size() + 1][before.size() + 1];
    for (int a = now.size() - 1; a >= 0; a--) {
      for (int b = before.size() - 1; b >= 0; b--) {
        boolean isSame = now.get(a).code.equals(before.get(b).code);
        common[a][b] = isSame ? common[a + 1][b + 1] + 1 : Math.max(common[a + 1][b], common[a][b + 1]);
      }
    }
    List<Piece> changed = new ArrayList<>();
    for (int a = 0, b = 0; a <= now.size(); a++, b++) {
      int fromA = a;
      int fromB = b;
      while (common[a][b] > 0 && !now.get(a).code.equals(before.get(b).code)) {
        if (common[a + 1][b] == common[a][b]) a++;
        else b++;
      }
      if (common[a][b] == 0) {
        a = now.size();
        b = before.size();
      }
      if (a > fromA) changed.addAll(now.subList(fromA, a));
      else if (b > fromB) changed.addAll(now.subList(Math.max(0, a - 1), Math.min(now.size(), a + 1)));
    }
    return changed;
  }
}
