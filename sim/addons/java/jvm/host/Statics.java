package zabsim.host;

import static java.lang.constant.ConstantDescs.*;

import java.lang.classfile.*;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.DirectMethodHandleDesc;
import java.lang.constant.MethodHandleDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.reflect.AccessFlag;
import java.util.List;
import java.util.stream.Collectors;
import zabsim.scheduler.ClassState;
import zabsim.scheduler.Defaults;

/**
 * Moves the static fields of a class into an array that each process has for itself, and runs the static initializer
 * once in each process. So all processes of all runs share one copy of the code, and the JIT compiles it once.
 */
final class Statics {

  private static final String STATE = "zabsim$state";
  private static final ClassDesc OF_STATE = ClassDesc.of(ClassState.class.getName());
  static final int FLAGS = ClassFile.ACC_PUBLIC | ClassFile.ACC_STATIC | ClassFile.ACC_SYNTHETIC;

  private final ClassModel type;
  private final List<FieldModel> fields;

  Statics(ClassModel type) {
    this.type = type;
    fields = type.fields().stream().filter(Statics::isMoved).toList();
  }

  static boolean isMoved(FieldModel field) {
    boolean isConstant = field.findAttribute(Attributes.constantValue()).isPresent();
    return field.flags().has(AccessFlag.STATIC) && !isConstant;
  }

  boolean areThere() {
    return !fields.isEmpty() || hasInitializer();
  }

  private boolean hasInitializer() {
    return Models.hasMethod(type, CLASS_INIT_NAME);
  }

  /** A class inherits the static methods of its superclass, which may not be public, but not those of an interface. */
  static void access(CodeBuilder code, FieldInstruction access, FieldModel field) {
    ClassModel owner = field.parent().orElseThrow();
    ClassDesc through = isInterface(owner) ? owner.thisClass().asSymbol() : access.owner().asSymbol();
    code.invokestatic(through, ClassState.ACCESSOR + access.name(), typeOf(field, access.opcode()), isInterface(owner));
  }

  /** For a field whose class is not known yet. ClassState.fieldHandle leads the handle to the accessor, if any. */
  static void accessByHandle(CodeBuilder code, FieldInstruction access) {
    boolean reads = access.opcode() == Opcode.GETSTATIC;
    var kind = reads ? DirectMethodHandleDesc.Kind.STATIC_GETTER : DirectMethodHandleDesc.Kind.STATIC_SETTER;
    var handle = MethodHandleDesc.ofField(kind, access.owner().asSymbol(), "" + access.name(), access.typeSymbol());
    code.ldc(handle);
    if (!reads && TypeKind.from(access.typeSymbol()).slotSize() == 1) code.swap();
    else if (!reads) code.dup_x2().pop();
    code.invokevirtual(CD_MethodHandle, "invokeExact", handle.invocationType());
  }

  /** A JVM also initializes a class when it makes an instance or calls a static method. */
  void initialize(CodeBuilder code) {
    array(code).pop();
  }

  /** The initializer that the JVM runs only describes the class. */
  void addMembers(ClassBuilder to) {
    ClassDesc self = type.thisClass().asSymbol();
    int flags = isInterface(type) ? FLAGS : FLAGS - ClassFile.ACC_PUBLIC + ClassFile.ACC_PRIVATE;
    to.withField(STATE, OF_STATE, flags | ClassFile.ACC_FINAL);
    to.withMethodBody(CLASS_INIT_NAME, MTD_void, ClassFile.ACC_STATIC, code -> {
      code.new_(OF_STATE).dup().ldc(self);
      code.ldc(fields.stream().map(FieldModel::fieldName).collect(Collectors.joining(";")));
      code.ldc(
        fields
          .stream()
          .map(field -> field.fieldType().subSequence(0, 1))
          .collect(Collectors.joining())
      );
      code.loadConstant(hasInitializer() ? handleOf(Defaults.INITIALIZER, MTD_void) : NULL);
      code.invokespecial(
        OF_STATE,
        INIT_NAME,
        MethodTypeDesc.of(CD_void, CD_Class, CD_String, CD_String, CD_MethodHandle)
      );
      code.putstatic(self, STATE, OF_STATE).return_();
    });
    for (FieldModel field : fields) addAccessors(to, field);
  }

  MethodHandleDesc handleOf(String staticMethod, MethodTypeDesc signature) {
    var kind = isInterface(type) ? DirectMethodHandleDesc.Kind.INTERFACE_STATIC : DirectMethodHandleDesc.Kind.STATIC;
    return MethodHandleDesc.ofMethod(kind, type.thisClass().asSymbol(), staticMethod, signature);
  }

  private void addAccessors(ClassBuilder to, FieldModel field) {
    String name = ClassState.ACCESSOR + field.fieldName();
    TypeKind kind = TypeKind.from(field.fieldTypeSymbol());
    to.withMethodBody(name, typeOf(field, Opcode.GETSTATIC), FLAGS, code -> {
      element(code, field).arrayLoad(kind);
      if (kind == TypeKind.REFERENCE) code.checkcast(field.fieldTypeSymbol());
      code.return_(kind);
    });
    to.withMethodBody(name, typeOf(field, Opcode.PUTSTATIC), FLAGS, code ->
      element(code, field).loadLocal(kind, 0).arrayStore(kind).return_()
    );
  }

  /** Pushes the array that has the value of the field, and its index. */
  private CodeBuilder element(CodeBuilder code, FieldModel field) {
    ClassDesc value = field.fieldTypeSymbol();
    array(code).loadConstant(fields.indexOf(field));
    return value.isPrimitive() ? code.aaload().checkcast(value.arrayType()).iconst_0() : code;
  }

  private CodeBuilder array(CodeBuilder code) {
    code.getstatic(type.thisClass().asSymbol(), STATE, OF_STATE);
    return code.invokevirtual(OF_STATE, "fields", MethodTypeDesc.of(CD_Object.arrayType()));
  }

  private static MethodTypeDesc typeOf(FieldModel field, Opcode access) {
    ClassDesc value = field.fieldTypeSymbol();
    return access == Opcode.GETSTATIC ? MethodTypeDesc.of(value) : MethodTypeDesc.of(CD_void, value);
  }

  static boolean isInterface(ClassModel type) {
    return type.flags().has(AccessFlag.INTERFACE);
  }
}
