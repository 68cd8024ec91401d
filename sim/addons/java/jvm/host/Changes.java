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
 * class path, the old one, and a pattern. If any differing class file matches that, the others are left out. The folder
 * gets the file that Probes reads, and one with those of its rows that only stand beside deleted code.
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

  private record Difference(List<Piece> changed, List<Piece> neighbours) {}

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
    if (differing.stream().anyMatch(name -> name.matches(arguments[3]))) differing.removeIf(
      name -> !name.matches(arguments[3])
    );
    Map<Method, List<Piece>> old = methodsIn(new Loader(result, before).models, differing);
    List<String> rows = new ArrayList<>();
    List<String> ofNeighbours = new ArrayList<>();
    List<String> newMethods = new ArrayList<>();
    methodsIn(new Loader(result, now).models, differing).forEach((method, pieces) -> {
      if (!old.containsKey(method)) newMethods.add(method.name);
      Difference difference = changedIn(pieces, old.getOrDefault(method, List.of()));
      List<Piece> changed = new ArrayList<>(difference.changed);
      changed.addAll(difference.neighbours);
      // Of the pieces of one line, that with the most conditions counts.
      changed.sort(Comparator.comparingInt(Piece::line).thenComparingInt(piece -> -piece.conditions.size()));
      Set<Integer> lines = new HashSet<>();
      for (Piece piece : changed) {
        int branches = 2 * Math.min(piece.conditions.size(), Probes.MAX_CONDITIONS);
        if (!lines.add(piece.line)) continue;
        rows.add(method.file + "\t" + method.name + "\t" + piece.line + "\t" + branches);
        if (difference.changed.stream().noneMatch(one -> one.line == piece.line)) ofNeighbours.add(rows.getLast());
      }
    });
    Files.write(result, rows);
    Files.write(result.resolveSibling("neighbours"), ofNeighbours);
    Files.write(result.resolveSibling("new-methods"), newMethods);
  }

  /** Leaves out the classes and methods that a compiler has added. */
  private static Map<Method, List<Piece>> methodsIn(Models models, Set<String> files) {
    Map<Method, List<Piece>> methods = new LinkedHashMap<>();
    for (String file : files) {
      ClassModel type = models.get(file.substring(0, file.lastIndexOf('.')));
      if (type == null || type.flags().has(AccessFlag.SYNTHETIC)) continue;
      for (MethodModel method : type.methods()) {
        boolean isLambda = method.methodName().stringValue().startsWith("lambda$");
        if (method.code().isEmpty() || (method.flags().has(AccessFlag.SYNTHETIC) && !isLambda)) continue;
        Method key = new Method(Probes.sourceOf(type), Probes.nameOf(type, method));
        methods.computeIfAbsent(key, _ -> new ArrayList<>()).addAll(piecesOf(method, models));
      }
    }
    // Compilers order lambdas differently.
    for (List<Piece> pieces : methods.values()) pieces.sort(Comparator.comparingInt(Piece::line));
    return methods;
  }

  private static List<Piece> piecesOf(MethodModel method, Models models) {
    CodeModel code = method.code().orElseThrow();
    PlainCode plain = new PlainCode(code, models);
    Map<Label, Integer> positions = plain.positions;
    List<Piece> pieces = new ArrayList<>();
    int position = 0;
    for (PlainCode.Step step : plain.steps) {
      int line = step.line();
      Instruction instruction = step.instruction();
      // Compilers give the end of a default constructor different lines.
      boolean endsConstructor = step == plain.steps.getLast() && method.methodName().equalsString("<init>");
      if (pieces.isEmpty() || (pieces.getLast().line != line && !endsConstructor)) pieces.add(new Piece(line));
      Piece piece = pieces.getLast();
      if (position == 0 && method.flags().has(AccessFlag.SYNCHRONIZED)) piece.code.add("synchronized");
      for (ExceptionCatch handler : code.exceptionHandlers()) {
        if (positions.get(handler.handler()) != position) continue;
        handler.catchType().ifPresent(caught -> piece.code.add(caught.asInternalName()));
      }
      piece.code.add(step.text());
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

  private static Difference changedIn(List<Piece> now, List<Piece> before) {
    Difference difference = outsideOfCommon(now, before);
    if (!difference.changed.isEmpty() || !difference.neighbours.isEmpty()) return difference;
    for (int at = 0; at < now.size(); at++) {
      if (!now.get(at).slots.equals(before.get(at).slots)) difference.changed.add(now.get(at));
    }
    return difference;
  }

  /** The pieces outside of the longest common subsequence, and the two neighbours where code was only deleted. */
  private static Difference outsideOfCommon(List<Piece> now, List<Piece> before) {
    int[][] common = new int[now.size() + 1][before.size() + 1];
    for (int a = now.size() - 1; a >= 0; a--) {
      for (int b = before.size() - 1; b >= 0; b--) {
        boolean isSame = now.get(a).code.equals(before.get(b).code);
        common[a][b] = isSame ? common[a + 1][b + 1] + 1 : Math.max(common[a + 1][b], common[a][b + 1]);
      }
    }
    List<Piece> changed = new ArrayList<>();
    List<Piece> neighbours = new ArrayList<>();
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
      else if (b > fromB) neighbours.addAll(now.subList(Math.max(0, a - 1), Math.min(now.size(), a + 1)));
    }
    return new Difference(changed, neighbours);
  }
}
