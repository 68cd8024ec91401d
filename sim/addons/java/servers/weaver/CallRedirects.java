package zabsim;

import java.lang.classfile.*;
import java.lang.classfile.attribute.StackMapTableAttribute;
import java.lang.classfile.constantpool.*;
import java.lang.classfile.instruction.*;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.invoke.MethodHandleInfo;
import java.util.HashMap;
import java.util.Map;

/** Replaces some of one class's calls to the JDK with calls to Zabsim. That includes its method references. */
final class CallRedirects implements ClassTransform {

  private record StaticMethod(ClassDesc owner, MethodTypeDesc type) {}

  private final Map<MemberRefEntry, StaticMethod> methods = new HashMap<>();
  private final Map<ClassEntry, ClassDesc> subclasses = new HashMap<>();

  /** Calls the static method of the same name in `owner` instead. */
  void toStatic(MethodRefEntry method, ClassDesc owner, MethodTypeDesc type) {
    methods.put(method, new StaticMethod(owner, type));
  }

  /** Instantiates and extends `subclass` instead of `type`. It must have all the constructors of `type`. */
  void toSubclass(ClassEntry type, ClassDesc subclass) {
    subclasses.put(type, subclass);
  }

  boolean isEmpty() {
    return methods.isEmpty() && subclasses.isEmpty();
  }

  @Override
  public void accept(ClassBuilder to, ClassElement element) {
    switch (element) {
      case Superclass parent -> to.withSuperclass(typeFor(to.constantPool(), parent.superclassEntry()));
      case MethodModel method -> to.transformMethod(method, (builder, part) -> {
        if (part instanceof CodeModel old) builder.withCode(code -> rewrite(code, old));
        else builder.with(part);
      });
      default -> to.with(element);
    }
  }

  /**
   * A redirected call takes and leaves the same operands, so the old stack maps stay valid. Computing new ones would
   * need every class that the method mentions, and jars often mention optional libraries that aren't installed.
   */
  private void rewrite(CodeBuilder code, CodeModel old) {
    old.findAttribute(Attributes.stackMapTable()).ifPresent(map -> code.with(StackMapTableAttribute.of(map.entries())));
    for (CodeElement element : old) rewrite(code, element);
  }

  private void rewrite(CodeBuilder code, CodeElement element) {
    ConstantPoolBuilder pool = code.constantPool();
    switch (element) {
      case NewObjectInstruction creation -> code.new_(typeFor(pool, creation.className()));
      // `super.delete()` must stay, because the replacement would call the overriding method again.
      case InvokeInstruction call when call.opcode() == Opcode.INVOKESPECIAL -> code.invoke(
        Opcode.INVOKESPECIAL,
        constructorFor(pool, call.method())
      );
      case InvokeInstruction call when methods.containsKey(call.method()) -> code.invoke(
        Opcode.INVOKESTATIC,
        staticFor(pool, call.method())
      );
      case InvokeDynamicInstruction call -> code.invokedynamic(
        pool.invokeDynamicEntry(bootstrapFor(pool, call.invokedynamic()), call.invokedynamic().nameAndType())
      );
      case ConstantInstruction.LoadConstantInstruction load -> code.ldc(constantFor(pool, load.constantEntry()));
      default -> code.with(element);
    }
  }

  private ClassEntry typeFor(ConstantPoolBuilder pool, ClassEntry type) {
    return subclasses.containsKey(type) ? pool.classEntry(subclasses.get(type)) : type;
  }

  private MemberRefEntry constructorFor(ConstantPoolBuilder pool, MemberRefEntry member) {
    boolean isRedirected = subclasses.containsKey(member.owner()) && member.name().equalsString("<init>");
    return isRedirected ? pool.methodRefEntry(typeFor(pool, member.owner()), member.nameAndType()) : member;
  }

  private MethodRefEntry staticFor(ConstantPoolBuilder pool, MemberRefEntry method) {
    StaticMethod target = methods.get(method);
    return pool.methodRefEntry(target.owner(), method.name().stringValue(), target.type());
  }

  private BootstrapMethodEntry bootstrapFor(ConstantPoolBuilder pool, DynamicConstantPoolEntry dynamic) {
    BootstrapMethodEntry old = dynamic.bootstrap();
    return pool.bsmEntry(
      old.bootstrapMethod(),
      old
        .arguments()
        .stream()
        .map(argument -> constantFor(pool, argument))
        .toList()
    );
  }

  /** A method reference such as `System::nanoTime` compiles to a method handle constant. */
  private LoadableConstantEntry constantFor(ConstantPoolBuilder pool, LoadableConstantEntry constant) {
    return switch (constant) {
      case MethodHandleEntry handle when methods.containsKey(handle.reference()) -> pool.methodHandleEntry(
        MethodHandleInfo.REF_invokeStatic,
        staticFor(pool, handle.reference())
      );
      case MethodHandleEntry handle -> pool.methodHandleEntry(handle.kind(), constructorFor(pool, handle.reference()));
      case ConstantDynamicEntry lazy -> pool.constantDynamicEntry(bootstrapFor(pool, lazy), lazy.nameAndType());
      default -> constant;
    };
  }
}
