package zabsim;

import static java.lang.constant.ConstantDescs.*;

import java.io.File;
import java.lang.classfile.*;
import java.lang.classfile.instruction.*;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Shows OwnCopies the static fields of the test, and the databases that a process opens. */
final class CopyHooks {

  private static final ClassDesc OWN_COPIES = ClassDesc.of("zabsim.OwnCopies");
  private static final Pattern OF_ONE_PROCESS = Pattern.compile("(?i)cache|memo(?!ry)|logger|^\\$");
  private static final Pattern DRIVER = Pattern.compile("(?i)jdbc|driver");
  /** Such as target/test-classes and build/classes/java/test. */
  private static final Pattern TEST_FOLDER = Pattern.compile("test(-classes|Fixtures|s)?|\\w+Test");
  private static final Pattern TEST_CLASS = Pattern.compile(".*(Tests?|IT)\\.class");

  private final List<File> folders = Stream.of(System.getProperty("zabsim.folders").split(File.pathSeparator))
    .map(File::new)
    .toList();
  private final Map<String, Boolean> isOfTest = new HashMap<>();

  /** A field of this name is not meant to be shared. Those of compilers begin with $. */
  static boolean isOfOneProcess(String field) {
    return OF_ONE_PROCESS.matcher(field).find();
  }

  List<ClassTransform> of(ClassModel type) {
    String name = type.thisClass().asInternalName();
    List<ClassTransform> changes = new ArrayList<>();
    if (isOfTest(name)) changes.add(
      Transform.replacingCode(method -> !method.methodName().equalsString(CLASS_INIT_NAME), this::watchStatics)
    );
    if (DRIVER.matcher(name).find()) changes.add(
      Transform.atStart(CopyHooks::takesUrl, code ->
        code.aload(code.parameterSlot(0)).invokestatic(OWN_COPIES, "onConnect", MethodTypeDesc.of(CD_void, CD_String))
      )
    );
    return changes;
  }

  /** Driver.connect has these parameters, and so have the methods that data sources call in its place. */
  private static boolean takesUrl(MethodModel method) {
    return method.methodType().stringValue().startsWith("(Ljava/lang/String;Ljava/util/Properties;");
  }

  /** The static fields of production code belong to one process in production too. */
  private boolean isOfTest(String type) {
    return isOfTest.computeIfAbsent(type, _ -> folders.stream().anyMatch(folder -> hasTestCode(folder, type)));
  }

  private static boolean hasTestCode(File folder, String type) {
    File file = new File(folder, type + ".class");
    if (!file.exists()) return false;
    return (
      TEST_FOLDER.matcher(folder.getName()).matches() ||
      Stream.of(file.getParentFile().list()).anyMatch(TEST_CLASS.asMatchPredicate())
    );
  }

  private void watchStatics(CodeBuilder code, CodeModel old) {
    List<CodeElement> elements = old.elementList();
    for (int at = 0; at < elements.size(); at++) {
      CodeElement element = elements.get(at);
      if (element instanceof FieldInstruction write && isWatched(write, Opcode.PUTSTATIC)) show(code, write);
      code.with(element);
      if (!(element instanceof FieldInstruction read) || !isWatched(read, Opcode.GETSTATIC)) continue;
      if (!onlyCaches(elements.subList(at + 1, elements.size()))) show(code, read);
    }
  }

  private boolean isWatched(FieldInstruction access, Opcode kind) {
    if (access.opcode() != kind) return false;
    return isOfTest(access.owner().asInternalName()) && !isOfOneProcess(access.name().stringValue());
  }

  /** The next call of a collection is computeIfAbsent, and what that returns is no collection to be filled. */
  private static boolean onlyCaches(List<CodeElement> following) {
    for (int at = 0; at < following.size() - 1; at++) {
      if (!(following.get(at) instanceof InvokeInstruction call) || !isOfUtil(call.owner().asSymbol())) continue;
      boolean getsCollection =
        following.get(at + 1) instanceof TypeCheckInstruction cast && isOfUtil(cast.type().asSymbol());
      return call.name().equalsString("computeIfAbsent") && !getsCollection;
    }
    return false;
  }

  private static boolean isOfUtil(ClassDesc type) {
    return type.packageName().matches("java\\.util(\\.concurrent.*)?");
  }

  /** The value is on top of the stack, and stays there. A primitive one is shown as text. */
  private static void show(CodeBuilder code, FieldInstruction access) {
    TypeKind kind = TypeKind.from(access.typeSymbol()).asLoadable();
    if (kind.slotSize() == 1) code.dup();
    else code.dup2();
    if (kind != TypeKind.REFERENCE) code.invokestatic(
      CD_String,
      "valueOf",
      MethodTypeDesc.of(CD_String, kind.upperBound())
    );
    code.ldc("the static field " + access.owner().asSymbol().displayName().replace('$', '.') + "." + access.name());
    code.invokestatic(OWN_COPIES, "onStatic", MethodTypeDesc.of(CD_void, CD_Object, CD_String));
  }
}
