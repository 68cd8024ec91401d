package zabsim;

import static java.lang.constant.ConstantDescs.*;

import java.lang.classfile.*;
import java.lang.classfile.attribute.ExceptionsAttribute;
import java.lang.classfile.constantpool.*;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.reflect.AccessFlag;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** Loader asks this class for the changes that give evidence about a client: its log, requests, errors and checks. */
public final class Transform implements Function<ClassModel, List<ClassTransform>> {

  private static final ClassDesc PROCESS = ClassDesc.of("zabsim.ClientProcess");
  private static final ClassDesc TLS = ClassDesc.of("zabsim.scheduler.Tls");
  private static final String ORIGIN = "zabsim$origin";
  private static final Pattern WAITS = Pattern.compile("(sleep|await)(Uninterruptibly)?|wait|park(Nanos|Until)?");

  private final Pattern libraries = Pattern.compile(System.getProperty("zabsim.libraries"));
  private final CopyHooks copyHooks = new CopyHooks();

  @Override
  public List<ClassTransform> apply(ClassModel type) {
    String name = type.thisClass().asInternalName();
    if (name.startsWith("zabsim/")) return List.of();
    // A program may have its copy of ZooKeeper below another package.
    if (name.endsWith("zookeeper/proto/RequestHeader")) return places(type.thisClass().asSymbol());
    if (name.endsWith("zookeeper/proto/ConnectRequest")) return List.of(tellSession());
    List<ClassTransform> changes = new ArrayList<>();
    if (!libraries.matcher(name.replace('/', '.')).find()) {
      changes.add(replacingCode(_ -> true, (code, old) -> new ThrowHooks(old).write(code)));
      changes.add(ClassTransform.transformingMethodBodies(Transform::countWait));
      changes.addAll(copyHooks.of(type));
      if (isInterfaceOfKotlin(type)) changes.add(declareExceptions());
    }
    changes.addAll(LogHooks.of(type));
    // A client that fails before it opens a socket leaves no event in the trace.
    if (name.endsWith("zookeeper/ZooKeeper")) changes.add(atStart(INIT_NAME, code -> reportUse(code, "ZooKeeper")));
    changes.addAll(SimUses.of(type));
    return changes;
  }

  private static boolean isInterfaceOfKotlin(ClassModel type) {
    return (
      type.flags().has(AccessFlag.INTERFACE) &&
      !type.flags().has(AccessFlag.ANNOTATION) &&
      mentions(type, "Lkotlin/Metadata;")
    );
  }

  static boolean mentions(ClassModel type, String text) {
    for (PoolEntry entry : type.constantPool()) {
      if (entry instanceof Utf8Entry word && word.stringValue().contains(text)) return true;
    }
    return false;
  }

  /** Kotlin declares no exceptions, so the proxy of a shared fake would wrap an IOException. */
  private static ClassTransform declareExceptions() {
    return ClassTransform.transformingMethods(
      method -> method.findAttribute(Attributes.exceptions()).isEmpty(),
      MethodTransform.endHandler(to -> to.with(ExceptionsAttribute.ofSymbols(CD_Exception)))
    );
  }

  private static void countWait(CodeBuilder code, CodeElement element) {
    if (element instanceof InvokeInstruction call && WAITS.matcher(call.name()).matches()) {
      code.invokestatic(PROCESS, "onWait", MTD_void);
    }
    code.with(element);
    if (element instanceof InvokeInstruction call && isSleep(call)) code.invokestatic(PROCESS, "onSlept", MTD_void);
  }

  private static boolean isSleep(InvokeInstruction call) {
    return call.name().equalsString("sleep") && call.owner().asInternalName().startsWith("java/");
  }

  static void reportUse(CodeBuilder code, String method) {
    code.ldc(method).invokestatic(PROCESS, "uses", MethodTypeDesc.of(CD_void, CD_String));
  }

  /** TLS hides the connect request until the handshake is over. The session is the fourth argument of the constructor. */
  private static ClassTransform tellSession() {
    return atStart(
      method -> method.methodName().equalsString(INIT_NAME) && method.methodType().stringValue().startsWith("(IJIJ"),
      code ->
        code.lload(code.parameterSlot(3)).invokestatic(TLS, "onConnectRequest", MethodTypeDesc.of(CD_void, CD_long))
    );
  }

  /** The caller's thread sets the type of a request, and the SendThread later sets its xid. */
  private static List<ClassTransform> places(ClassDesc header) {
    ClassDesc fields = CD_Object.arrayType();
    MethodTypeDesc ofOrigin = MethodTypeDesc.of(fields);
    MethodTypeDesc ofXid = MethodTypeDesc.of(CD_void, fields, CD_int);
    return List.of(
      ClassTransform.endHandler(to -> to.withField(ORIGIN, fields, ClassFile.ACC_SYNTHETIC)),
      atStart("setType", code ->
        code.aload(0).invokestatic(PROCESS, "origin", ofOrigin).putfield(header, ORIGIN, fields)
      ),
      atStart("setXid", code ->
        code.aload(0).getfield(header, ORIGIN, fields).iload(1).invokestatic(PROCESS, "onXid", ofXid)
      )
    );
  }

  static ClassTransform atStart(String name, Consumer<CodeBuilder> added) {
    return atStart(method -> method.methodName().equalsString(name), added);
  }

  static ClassTransform atStart(Predicate<MethodModel> methods, Consumer<CodeBuilder> added) {
    return replacingCode(methods, (code, old) -> added.andThen(old::forEach).accept(code));
  }

  /** `writer` writes the new code of each of these methods, and gets the old one. */
  static ClassTransform replacingCode(Predicate<MethodModel> methods, BiConsumer<CodeBuilder, CodeModel> writer) {
    return ClassTransform.transformingMethods(methods, (to, part) -> {
      if (part instanceof CodeModel old) to.withCode(code -> writer.accept(code, old));
      else to.with(part);
    });
  }
}
