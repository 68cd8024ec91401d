import static java.lang.constant.ConstantDescs.CD_String;
import static java.lang.constant.ConstantDescs.CD_int;
import static java.lang.constant.ConstantDescs.CD_void;

import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassHierarchyResolver;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeTransform;
import java.lang.classfile.MethodModel;
import java.lang.classfile.MethodTransform;
import java.lang.classfile.Opcode;
import java.lang.classfile.TypeKind;
import java.lang.classfile.instruction.BranchInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LineNumber;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.MethodTypeDesc;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Changes the bytecode of ZooKeeper's jar, which is also on the class path. The arguments are that jar, a folder for
 * the changed classes, and the number of a mutant. With a file instead of the number, it prints all mutants, and each
 * of their places writes its number to that file when it is reached.
 */
final class Mutate {

  /** Election, quorum, persistence, request processors and sessions. */
  private static final Pattern CLASSES = Pattern.compile(
    "/org/apache/zookeeper/server/(?!.*Bean)(quorum/(FastLeaderElection|Vote|QuorumCnxManager|QuorumPeer[.$]|Leader" +
      "|Learner|Follower|Observer[.Z]|Synced|flexible/QuorumMaj)|persistence/(File|Util)|ZKDatabase|ZooKeeperServer[.$]" +
      "|ExpiryQueue|(quorum/)?\\w*(Processor|SessionTracker)).*"
  );
  /** No client can notice what is only logged or counted. */
  private static final Pattern OBSERVING = Pattern.compile("org/slf4j/.*|.*/(metrics?|jmx|audit)/.*|.*(Stats|Trace)");
  /** Methods of other classes that only log or count. */
  private static final Pattern OBSERVES = Pattern.compile(
    ".*(JMX|Beans?|Metrics)|(log[LT]|updateStats).*|dumpToLog|rateLimitLog|track(Sent|Received)|setName|updateThreadName"
  );
  private static final Map<String, String> NEGATED = pairs("EQ NE", "LT GE", "GT LE", "FNULL FNONNULL");
  private static final Map<String, String> BOUNDARY = pairs("LT LE", "GT GE");

  private record Mutant(String what, Runnable write) {}

  private final String chosen;
  private final boolean listsAll;
  private int count;
  private boolean isChanged;

  private Mutate(String chosen) {
    this.chosen = chosen;
    listsAll = !chosen.matches("\\d+");
  }

  public static void main(String[] words) throws Exception {
    ClassHierarchyResolver known = ClassHierarchyResolver.ofResourceParsing(ClassLoader.getSystemClassLoader());
    ClassHierarchyResolver all = known.orElse(missing ->
      ClassHierarchyResolver.ClassHierarchyInfo.ofClass(ConstantDescs.CD_Object)
    );
    ClassFile files = ClassFile.of(ClassFile.ClassHierarchyResolverOption.of(all.cached()));
    Mutate mutate = new Mutate(words[2]);
    try (Stream<Path> paths = Files.walk(FileSystems.newFileSystem(Path.of(words[0])).getPath("/"))) {
      for (Path path : paths
        .filter(one -> CLASSES.matcher(one.toString()).matches())
        .sorted()
        .toList()) {
        byte[] bytes = mutate.change(files, files.parse(path));
        if (bytes == null) continue;
        Path file = Path.of(words[1], path.toString());
        Files.createDirectories(file.getParent());
        Files.write(file, bytes);
      }
    }
  }

  /** Null if the class stays as it is. */
  private byte[] change(ClassFile files, ClassModel type) {
    isChanged = false;
    byte[] bytes = files.transformClass(type, (to, element) -> {
      if (element instanceof MethodModel method && !method.methodName().stringValue().matches("<clinit>|toString")) {
        to.transformMethod(method, MethodTransform.transformingCode(new Code(type, method)));
      } else to.with(element);
    });
    return isChanged ? bytes : null;
  }

  private final class Code implements CodeTransform {

    private final String name;
    private int line;
    private boolean followsObserving;

    Code(ClassModel type, MethodModel method) {
      name = type.thisClass().asSymbol().displayName() + "." + method.methodName();
    }

    @Override
    public void accept(CodeBuilder code, CodeElement element) {
      if (element instanceof LineNumber number) line = number.line();
      List<Mutant> mutants = followsObserving ? List.of() : mutantsOf(code, element);
      followsObserving =
        element instanceof InvokeInstruction call &&
        call.name().stringValue().matches("is\\w+Enabled") &&
        isObserving(call);
      Runnable write = () -> code.with(element);
      for (Mutant mutant : mutants) {
        int number = count++;
        isChanged |= listsAll || chosen.equals("" + number);
        if (chosen.equals("" + number)) write = mutant.write();
        if (!listsAll) continue;
        System.out.println(name + ":" + line + "\t" + mutant.what());
        MethodTypeDesc type = MethodTypeDesc.of(CD_void, CD_int, CD_String);
        code.loadConstant(number).ldc(chosen).invokestatic(ClassDesc.of("mutants.Reached"), "at", type);
      }
      write.run();
    }
  }

  private static List<Mutant> mutantsOf(CodeBuilder code, CodeElement element) {
    List<Mutant> mutants = new ArrayList<>();
    if (element instanceof BranchInstruction branch) {
      Opcode negated = other(branch.opcode(), NEGATED);
      Opcode shifted = other(branch.opcode(), BOUNDARY);
      if (negated != null) mutants.add(new Mutant("negated condition", () -> code.branch(negated, branch.target())));
      if (shifted != null) mutants.add(new Mutant("boundary", () -> code.branch(shifted, branch.target())));
    } else if (element instanceof InvokeInstruction call && canBeDropped(call)) {
      mutants.add(new Mutant("dropped call of " + call.name(), () -> drop(code, call)));
    }
    return mutants;
  }

  private static boolean isObserving(InvokeInstruction call) {
    return OBSERVING.matcher(call.owner().asInternalName()).matches() || OBSERVES.matcher(call.name()).matches();
  }

  private static boolean canBeDropped(InvokeInstruction call) {
    return call.typeSymbol().returnType().equals(CD_void) && !call.name().equalsString("<init>") && !isObserving(call);
  }

  private static void drop(CodeBuilder code, InvokeInstruction call) {
    for (ClassDesc parameter : call.typeSymbol().parameterList().reversed())
      if (TypeKind.from(parameter).slotSize() == 2) code.pop2();
      else code.pop();
    if (call.opcode() != Opcode.INVOKESTATIC) code.pop();
  }

  /** The opcode whose name ends with the counterpart of this one's end, or null. */
  private static Opcode other(Opcode opcode, Map<String, String> ends) {
    String name = opcode.name();
    for (String end : ends.keySet())
      if (name.startsWith("IF") && name.endsWith(end)) {
        return Opcode.valueOf(name.substring(0, name.length() - end.length()) + ends.get(end));
      }
    return null;
  }

  private static Map<String, String> pairs(String... pairs) {
    Map<String, String> ends = new HashMap<>();
    for (String pair : pairs) {
      String[] both = pair.split(" ");
      ends.put(both[0], both[1]);
      ends.put(both[1], both[0]);
    }
    return ends;
  }
}
