import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeModel;
import java.lang.classfile.Instruction;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.ConstantInstruction;
import java.lang.classfile.instruction.ConvertInstruction;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Prints NAME=VALUE for each system property that ZooKeeper's classes read with a constant default, as in
 * {@code Long.getLong("name", TimeUnit.MINUTES.toMillis(5))}. It reads the bytecode and runs none of it, because a server
 * reads many properties only in a certain role. The arguments are the entries of the class path.
 */
final class PropertyDefaults {

  private static final String PACKAGE = "org/apache/zookeeper";
  private static final String TIME_UNIT = "java/util/concurrent/TimeUnit";

  /** An earlier entry of the class path hides the classes of the same name in later ones. */
  private final Set<String> seen = new HashSet<>();

  private final Map<String, Set<String>> defaults = new TreeMap<>();

  public static void main(String[] entries) throws IOException {
    PropertyDefaults reader = new PropertyDefaults();
    for (String entry : entries) reader.readEntry(Path.of(entry));
    // If two places disagree, it isn't clear which one a server uses.
    reader.defaults.forEach((name, values) -> {
      if (values.size() == 1) System.out.println(name + "=" + values.iterator().next());
    });
  }

  private void readEntry(Path entry) throws IOException {
    if (Files.isDirectory(entry)) readClasses(entry.resolve(PACKAGE));
    else try (FileSystem jar = FileSystems.newFileSystem(entry)) {
      readClasses(jar.getPath(PACKAGE));
    }
  }

  private void readClasses(Path folder) throws IOException {
    if (!Files.isDirectory(folder)) return;
    try (Stream<Path> files = Files.walk(folder)) {
      for (Path file : files.filter(path -> path.toString().endsWith(".class")).toList()) {
        ClassModel type = ClassFile.of().parse(Files.readAllBytes(file));
        if (!seen.add(type.thisClass().asInternalName())) continue;
        type.methods().forEach(method -> method.code().ifPresent(this::readCode));
      }
    }
  }

  /** Tracks the constants on top of the operand stack. Any other instruction makes the stack unknown. */
  private void readCode(CodeModel code) {
    Deque<Object> stack = new ArrayDeque<>();
    for (CodeElement element : code) {
      switch (element) {
        case ConstantInstruction constant -> stack.push(constant.constantValue());
        case ConvertInstruction _ when stack.peek() instanceof Integer || stack.peek() instanceof Long -> {
        }
        case FieldInstruction field when (
          field.opcode() == Opcode.GETSTATIC && field.owner().name().equalsString(TIME_UNIT)
        ) -> stack.push(TimeUnit.valueOf(field.name().stringValue()));
        case InvokeInstruction call -> {
          if (!readCall(call, stack)) stack.clear();
        }
        case Instruction _ -> stack.clear();
        default -> {
        }
      }
    }
  }

  /** Records the default if the call reads a property. Returns whether the call leaves a constant on the stack. */
  private boolean readCall(InvokeInstruction call, Deque<Object> stack) {
    String method = call.owner().asInternalName() + "." + call.name();
    Object last = stack.poll();
    switch (method) {
      case "java/lang/Integer.valueOf", "java/lang/Long.valueOf", "java/lang/String.valueOf" -> {
        if (last != null) stack.push(last);
        return last != null;
      }
      case TIME_UNIT + ".toMillis" -> {
        if (!(last instanceof Number count && stack.poll() instanceof TimeUnit unit)) return false;
        stack.push(unit.toMillis(count.longValue()));
        return true;
      }
      case "java/lang/Integer.getInteger", "java/lang/Long.getLong", "java/lang/System.getProperty" -> {
        boolean hasDefault =
          call.typeSymbol().parameterCount() == 2 && (last instanceof Number || last instanceof String);
        if (hasDefault && stack.poll() instanceof String name) add(name, last);
      }
      case "java/lang/Boolean.getBoolean" -> {
        if (last instanceof String name) add(name, false);
      }
      default -> {
      }
    }
    return false;
  }

  private void add(String name, Object value) {
    defaults.computeIfAbsent(name, _ -> new HashSet<>()).add(value.toString());
  }
}
