package zabsim.host;

import static java.lang.constant.ConstantDescs.*;
import static zabsim.scheduler.ClassFacts.HASH;

import java.lang.classfile.*;
import java.lang.classfile.constantpool.*;
import java.lang.classfile.instruction.*;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDesc;
import java.lang.constant.MethodHandleDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.invoke.MethodHandleInfo;
import java.lang.reflect.AccessFlag;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import zabsim.scheduler.Defaults;

/** Rewrites a class of a program, so that it runs in a Machine. */
final class ClassRewriter {

  /** These calls stay as they are in the JDK, which keeps their results for all processes. */
  private static final Map<String, String> OF_PROGRAM = Map.ofEntries(
    Map.entry("java/lang/ClassLoader.getSystemClassLoader", "LateClasses.systemLoader"),
    Map.entry("java/lang/management/ManagementFactory.getPlatformMBeanServer", "Defaults.beanServer"),
    Map.entry("java/lang/Runtime.version", "Platform.version"),
    Map.entry("java/lang/System.gc", "Outside.collectGarbage"),
    Map.entry("java/lang/System.identityHashCode", "ClassFacts.identityHash")
  );
  /** Threads of a right program learn of each other only through monitors, volatile fields and these calls. */
  private static final Pattern SHARED = Pattern.compile(
    "(?!.*<init>)(java/util/(concurrent/(?!TimeUnit)|Queue\\.)|java/lang/(Thread\\.(start|getState|isAlive" +
      "|onSpinWait)|invoke/VarHandle)|sun/misc/Unsafe\\.(compareAnd|getAnd|.*Volatile))"
  );
  private static final Pattern READS_CLOCK = Pattern.compile(
    "java/(lang/System\\.(nanoTime|currentTimeMillis)|time/\\w+\\.(now|instant|millis)|util/Date\\.<init>)"
  );
  /** The seed does not decide what the calls do whose names begin so. */
  private static final Pattern UNCONTROLLED = Pattern.compile(
    String.join(
      "|",
      // These run native code, or classes that are not rewritten.
      "java/lang/((System|Runtime)\\.load|foreign/(Linker|SymbolLookup)|.*Lookup\\.defineHiddenClass)",
      // These show the real machine, with its clock and its threads.
      "java/lang/ProcessHandle\\.(?!current|pid)|jdk/(jfr|internal)/|java/(awt|rmi|util/prefs)/",
      "(java/lang|com/sun)/management/(BufferPool|Compilation|HotSpot|ThreadMXBean\\.(?!is|.*Time|getThreadCount))",
      "sun/misc/(Signal\\.raise|Unsafe\\.(staticField|park|unpark))",
      "java/nio/(file/(WatchService|attribute/\\w+Attributes\\.fileKey)|channels/AsynchronousFileChannel\\.open)",
      // The collector decides when such a reference is cleared.
      "java/lang/ref/PhantomReference\\.<init>"
    )
  );

  private enum Origin {
    JDK,
    CLASS_PATH,
    /** A process defines the class, which may use others that `models` does not have. */
    PROCESS,
  }

  private final Models models;
  private final Origin origin;
  private final Map<String, Probes.Line> changes;
  private final ClassModel type;
  private final Statics statics;
  /** Zabsim's own classes are never preempted, so that they report what they have seen. */
  private final boolean isOwn;
  private final List<Consumer<ClassBuilder>> bridges = new ArrayList<>();

  private ClassRewriter(Models models, ClassModel type, Origin origin, Map<String, Probes.Line> changes) {
    this.models = models;
    this.origin = origin;
    this.changes = changes;
    this.type = type;
    statics = new Statics(type);
    isOwn = type.thisClass().asInternalName().startsWith("zabsim/");
  }

  static byte[] ofJdk(Models models, ClassModel type) {
    return new ClassRewriter(models, type, Origin.JDK, Map.of()).build();
  }

  static byte[] ofClassPath(Models models, ClassModel type, Map<String, Probes.Line> changes) {
    return new ClassRewriter(models, type, Origin.CLASS_PATH, changes).build();
  }

  static byte[] ofProcess(Models models, ClassModel type) {
    return new ClassRewriter(models, type, Origin.PROCESS, Map.of()).build();
  }

  private byte[] build() {
    return Redirects.FILES.build(type.thisClass(), ConstantPoolBuilder.of(type), to -> {
      for (ClassElement element : type) rewrite(to, element);
      addMembers(to);
    });
  }

  private ClassModel modelOf(ClassEntry other) {
    return other.asInternalName().equals(type.thisClass().asInternalName()) ? type : models.get(other.asInternalName());
  }

  private void rewrite(ClassBuilder to, ClassElement element) {
    switch (element) {
      // An interface can have static methods since Java 8.
      case ClassFileVersion version -> to.withVersion(Math.max(version.majorVersion(), ClassFile.JAVA_8_VERSION), 0);
      case MethodModel method when method.code().isPresent() -> rewrite(to, method);
      default -> to.with(element);
    }
  }

  private void rewrite(ClassBuilder to, MethodModel method) {
    CodeTransform transform = Redirects.asBlock(method).andThen(new Code(method));
    if (!isOwn) transform = transform.andThen(new LabelHooks(method.code().orElseThrow()));
    if (!changes.isEmpty()) transform = new Probes(changes, type, method).andThen(transform);
    String name = method.methodName().stringValue();
    // The JVM calls this method of a loader from native code, in which a thread cannot be suspended.
    if (name.equals("loadClass")) transform = transform.andThen(Redirects.around("Vm.beginAtomic", "Vm.endAtomic"));
    if (name.equals(CLASS_INIT_NAME)) Redirects.copy(to, method, Defaults.INITIALIZER, Statics.FLAGS, transform);
    else Redirects.copy(to, method, name, Redirects.withoutSynchronized(method), transform);
  }

  private void addMembers(ClassBuilder to) {
    if (statics.areThere()) statics.addMembers(to);
    for (var bridge : bridges) bridge.accept(to);
    String parent = type
      .superclass()
      .map(one -> one.asInternalName())
      .orElse("");
    boolean inheritsIdentity = parent.equals("java/lang/Object") || parent.equals("java/lang/Thread");
    if (!inheritsIdentity || Statics.isInterface(type) || mayBeMirror()) return;
    to.withField(HASH, CD_int, ClassFile.ACC_PRIVATE | ClassFile.ACC_TRANSIENT | ClassFile.ACC_SYNTHETIC);
    if (!Models.hasMethod(type, "hashCode")) addHashCode(to);
  }

  /** Byte Buddy generates such a class to learn the offsets in one of the JDK. A further field would move them. */
  private boolean mayBeMirror() {
    return (
      origin == Origin.PROCESS &&
      type
        .methods()
        .stream()
        .allMatch(one -> one.methodName().equalsString(INIT_NAME))
    );
  }

  /** The JVM gives all objects the same identity hash. With this method, the seed decides the order in a HashSet. */
  private void addHashCode(ClassBuilder to) {
    ClassDesc self = type.thisClass().asSymbol();
    to.withMethodBody("hashCode", MethodTypeDesc.of(CD_int), ClassFile.ACC_PUBLIC | ClassFile.ACC_SYNTHETIC, code ->
      Redirects.invoke(code.aload(0).dup().dup().getfield(self, HASH, CD_int), "Chance.identityHash")
        .dup_x1()
        .putfield(self, HASH, CD_int)
        .ireturn()
    );
  }

  /** A call may name a class of the program that has inherited the method. This one names the class of the JDK. */
  private InvokeInstruction resolved(InvokeInstruction call, ClassEntry owner) {
    ClassModel model = modelOf(owner);
    if (call.isInterface()) return call;
    if (model == null) return InvokeInstruction.of(call.opcode(), owner, call.method().nameAndType(), false);
    for (MethodModel method : model.methods()) {
      if (method.methodName().equals(call.name()) && method.methodType().equals(call.type())) return call;
    }
    return resolved(call, model.superclass().orElseThrow());
  }

  /** Such a method has no code that could run the initializer of its class, which often loads its library. */
  private boolean isStaticNative(InvokeInstruction call) {
    ClassModel owner = call.opcode() == Opcode.INVOKESTATIC ? modelOf(call.owner()) : null;
    if (owner == null) return false;
    return owner
      .methods()
      .stream()
      .anyMatch(one -> one.flags().has(AccessFlag.NATIVE) && one.methodName().equals(call.name()));
  }

  private static boolean matches(Pattern names, InvokeInstruction call) {
    return names.matcher(Redirects.nameOf(call)).lookingAt();
  }

  /** The changes to the code of one method. */
  private final class Code implements CodeTransform {

    private final MethodModel method;
    /** A place keeps its number when a patch changes other methods. */
    private int place;
    private final int methodKey;
    private int line = -1;

    Code(MethodModel method) {
      this.method = method;
      methodKey = Probes.nameOf(type, method).hashCode();
      place = (type.thisClass().asInternalName() + method.methodName() + method.methodType()).hashCode();
    }

    @Override
    public void atStart(CodeBuilder code) {
      boolean isConstructor = method.methodName().equalsString(INIT_NAME);
      if (statics.areThere() && (isConstructor || method.flags().has(AccessFlag.STATIC))) statics.initialize(code);
    }

    @Override
    public void accept(CodeBuilder code, CodeElement element) {
      if (element instanceof LineNumber number) line = number.line();
      if (element instanceof MonitorInstruction monitor && monitor.opcode() == Opcode.MONITORENTER) point(code);
      if (element instanceof FieldInstruction access) access(code, access);
      else if (element instanceof InvokeInstruction call) call(code, call, line);
      else if (element instanceof InvokeDynamicInstruction site) reference(code, site, line);
      else Redirects.redirect(code, element);
    }

    private void point(CodeBuilder code) {
      if (!isOwn) Redirects.invoke(code.loadConstant(place++).loadConstant(methodKey), "Vm.point");
    }

    private void access(CodeBuilder code, FieldInstruction access) {
      FieldModel field = models.field(modelOf(access.owner()), access.name().stringValue());
      boolean isUnknown =
        field == null && origin == Origin.PROCESS && Models.moduleOf(access.owner().asInternalName()) == null;
      boolean isStatic = access.opcode() == Opcode.GETSTATIC || access.opcode() == Opcode.PUTSTATIC;
      if (isUnknown || (field != null && field.flags().has(AccessFlag.VOLATILE))) point(code);
      if (isUnknown && isStatic) Statics.accessByHandle(code, access);
      else if (field != null && Statics.isMoved(field)) Statics.access(code, access, field);
      else code.with(access);
    }

    private void call(CodeBuilder code, InvokeInstruction written, int atLine) {
      InvokeInstruction call = resolved(written, written.owner());
      if (matches(SHARED, call)) point(code);
      if (!isOwn && matches(READS_CLOCK, call)) Redirects.invoke(code, "Work.beforeClock");
      if (!isOwn && origin != Origin.JDK && matches(UNCONTROLLED, call)) {
        code.ldc(Redirects.nameOf(call).replace('/', '.')).ldc(frameAt(atLine));
        Redirects.invoke(code, "Outside.uncontrolled");
      }
      if (isStaticNative(call)) Redirects.invoke(code.ldc(call.owner()), "ClassState.initialize").pop();
      if (OF_PROGRAM.get(Redirects.nameOf(call)) instanceof String other) Redirects.invoke(code, other);
      else Redirects.redirect(code, Redirects.isRedirected(call) ? call : written);
    }

    private String frameAt(int atLine) {
      String file = type
        .findAttribute(Attributes.sourceFile())
        .map(one -> "" + one.sourceFile())
        .orElse(null);
      String name = type.thisClass().asInternalName().replace('/', '.');
      return new StackTraceElement(name, method.methodName().stringValue(), file, atLine).toString();
    }

    /** The JVM makes the code of a method reference. So one whose call must change gets a method, as a lambda has. */
    private void reference(CodeBuilder code, InvokeDynamicInstruction site, int atLine) {
      InvokeInstruction call = callOf(site);
      if (call == null || !isChanged(resolved(call, call.owner()))) {
        code.with(site);
        return;
      }
      ConstantDesc[] arguments = site.bootstrapArgs().toArray(ConstantDesc[]::new);
      MethodTypeDesc ofCall = ((MethodHandleDesc) arguments[1]).invocationType();
      // A static method must take a bound receiver with exactly the type that it has at the site.
      List<ClassDesc> bound = site.typeSymbol().parameterList();
      arguments[1] = bridge(call, bound.isEmpty() ? ofCall : ofCall.changeParameterType(0, bound.getFirst()), atLine);
      code.invokedynamic(site.invokedynamic().asSymbol().withArgs(arguments));
    }

    private MethodHandleDesc bridge(InvokeInstruction call, MethodTypeDesc signature, int atLine) {
      String name = "zabsim$" + bridges.size();
      Consumer<CodeBuilder> body = code -> {
        if (atLine >= 0) code.lineNumber(atLine);
        if (call.name().equalsString(INIT_NAME)) code.new_(call.owner()).dup();
        for (int index = 0; index < signature.parameterCount(); index++) {
          code.loadLocal(TypeKind.from(signature.parameterType(index)), code.parameterSlot(index));
        }
        call(code, call, atLine);
        code.return_(TypeKind.from(signature.returnType()));
      };
      bridges.add(to -> to.withMethodBody(name, signature, Statics.FLAGS, body));
      return statics.handleOf(name, signature);
    }
  }

  private static boolean isChanged(InvokeInstruction call) {
    if (OF_PROGRAM.containsKey(Redirects.nameOf(call))) return true;
    return Redirects.isRedirected(call) || matches(SHARED, call) || matches(UNCONTROLLED, call);
  }

  /** The call that a method reference or lambda stands for. Null for any other site. */
  private static InvokeInstruction callOf(InvokeDynamicInstruction site) {
    if (!site.bootstrapMethod().owner().displayName().equals("LambdaMetafactory")) return null;
    MethodHandleEntry target = (MethodHandleEntry) site.invokedynamic().bootstrap().arguments().get(1);
    Opcode opcode = switch (target.kind()) {
      case MethodHandleInfo.REF_invokeStatic -> Opcode.INVOKESTATIC;
      case MethodHandleInfo.REF_invokeVirtual -> Opcode.INVOKEVIRTUAL;
      case MethodHandleInfo.REF_invokeInterface -> Opcode.INVOKEINTERFACE;
      default -> Opcode.INVOKESPECIAL;
    };
    return InvokeInstruction.of(opcode, target.reference());
  }
}
