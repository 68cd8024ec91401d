package zabsim;

import static java.lang.constant.ConstantDescs.*;

import java.lang.classfile.*;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.constantpool.PoolEntry;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.ReturnInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The changes that lead the log of a program to ClientLog and LogLibraries. */
final class LogHooks {

  private static final ClassDesc LIBRARIES = ClassDesc.of("zabsim.LogLibraries");
  private static final String SLF4J = "org/slf4j/LoggerFactory";
  private static final String LOGBACK = "ch/qos/logback/classic/Logger";
  private static final String OF_JDK = "java/util/logging/Logger";

  /** The method that gives an event to the appenders, and the getters for its message and its exception. */
  private record Appending(String method, String message, String thrown) {}

  private static final Map<String, Appending> APPENDING = Map.of(
    LOGBACK,
    new Appending("callAppenders", "getFormattedMessage", "getThrowableProxy.getThrowable"),
    "org/apache/log4j/Category",
    new Appending("callAppenders", "getRenderedMessage", "getThrowableInformation.getThrowable"),
    "org/apache/logging/log4j/core/config/LoggerConfig",
    new Appending("log", "getMessage.getFormattedMessage", "getThrown")
  );

  private LogHooks() {}

  static List<ClassTransform> of(ClassModel type) {
    String name = type.thisClass().asInternalName();
    List<ClassTransform> changes = new ArrayList<>();
    // Code that sets a level casts its logger to Logback's class, so it needs the real one.
    if (!name.equals(SLF4J) && mentions(type, SLF4J) && !mentions(type, LOGBACK)) {
      changes.add(ClassTransform.transformingMethodBodies(LogHooks::redirectLogger));
    }
    if (mentions(type, OF_JDK)) changes.add(ClassTransform.transformingMethodBodies(LogHooks::installConsole));
    if (APPENDING.containsKey(name)) changes.add(aroundAppenders(APPENDING.get(name)));
    if (name.equals("org/apache/logging/log4j/LogManager")) {
      changes.add(Transform.atStart(CLASS_INIT_NAME, code -> code.invokestatic(LIBRARIES, "beforeLog4j2", MTD_void)));
    }
    if (name.contains("zookeeper/ClientCnxn") || name.endsWith("zookeeper/ZooKeeper")) {
      changes.add(ClassTransform.transformingMethodBodies(LogHooks::dropNeedless));
    }
    return changes;
  }

  private static boolean mentions(ClassModel type, String name) {
    for (PoolEntry entry : type.constantPool()) {
      if (entry instanceof ClassEntry other && other.name().equalsString(name)) return true;
    }
    return false;
  }

  private static boolean isCall(CodeElement element, String owner, String method) {
    return (
      element instanceof InvokeInstruction call &&
      call.name().equalsString(method) &&
      call.owner().asInternalName().endsWith(owner)
    );
  }

  private static void redirectLogger(CodeBuilder code, CodeElement element) {
    if (isCall(element, SLF4J, "getLogger")) {
      ClassDesc logger = ((InvokeInstruction) element).typeSymbol().returnType();
      MethodTypeDesc signature = MethodTypeDesc.of(CD_Object, CD_Object, CD_Class);
      code.ldc(logger).invokestatic(ClassDesc.of("zabsim.ClientLog"), "getLogger", signature).checkcast(logger);
    } else code.with(element);
  }

  private static void installConsole(CodeBuilder code, CodeElement element) {
    code.with(element);
    for (String method : List.of("getLogger", "getGlobal", "getAnonymousLogger")) {
      if (isCall(element, OF_JDK, method)) code.invokestatic(LIBRARIES.nested("Console"), "install", MTD_void);
    }
  }

  /**
   * SendThread.startConnect gives the server's name to the MDC, which would start the library behind SLF4J.
   * Environment.logEnv describes the real machine. Both calls have two arguments.
   */
  private static void dropNeedless(CodeBuilder code, CodeElement element) {
    if (isCall(element, "org/slf4j/MDC", "put") || isCall(element, "zookeeper/Environment", "logEnv")) code.pop2();
    else code.with(element);
  }

  private static ClassTransform aroundAppenders(Appending appending) {
    return Transform.replacingCode(
      method ->
        method.methodName().equalsString(appending.method) &&
        method.methodType().stringValue().matches("\\(L[^;]*Event;.*"),
      (code, old) -> surround(code, old, appending)
    );
  }

  private static void surround(CodeBuilder code, CodeModel old, Appending appending) {
    code.aload(1).ldc(appending.message).ldc(appending.thrown);
    code.invokestatic(LIBRARIES, "beforeAppenders", MethodTypeDesc.of(CD_void, CD_Object, CD_String, CD_String));
    Label start = code.newBoundLabel();
    for (CodeElement element : old) {
      if (element instanceof ReturnInstruction) code.invokestatic(LIBRARIES, "afterAppenders", MTD_void);
      code.with(element);
    }
    Label end = code.newBoundLabel();
    code.invokestatic(LIBRARIES, "afterAppenders", MTD_void).athrow().exceptionCatchAll(start, end, end);
  }
}
