package zabsim;

import java.lang.classfile.MethodModel;
import java.lang.classfile.constantpool.MethodRefEntry;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.MethodTypeDesc;
import java.lang.invoke.MethodType;
import java.lang.reflect.Executable;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;

/** Converts what reflection finds to the names that class files use. A signature looks like {@code delete()Z}. */
final class Signatures {

  private Signatures() {}

  static String signatureOf(Executable call) {
    return nameOf(call) + typeOf(call).descriptorString();
  }

  static String signatureOf(MethodRefEntry method) {
    return method.name().stringValue() + method.type().stringValue();
  }

  static String signatureOf(MethodModel method) {
    return method.methodName().stringValue() + method.methodType().stringValue();
  }

  static String nameOf(Class<?> type) {
    return type.getName().replace('.', '/');
  }

  static String nameOf(Executable call) {
    return call instanceof Method ? call.getName() : ConstantDescs.INIT_NAME;
  }

  static ClassDesc descOf(Class<?> type) {
    return type.describeConstable().orElseThrow();
  }

  static MethodTypeDesc typeOf(Executable call) {
    Class<?> result = call instanceof Method method ? method.getReturnType() : void.class;
    return MethodType.methodType(result, call.getParameterTypes()).describeConstable().orElseThrow();
  }

  static boolean hasReceiver(Executable call) {
    return call instanceof Method && !Modifier.isStatic(call.getModifiers());
  }
}
