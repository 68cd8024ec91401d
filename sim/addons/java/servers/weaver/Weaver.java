package zabsim;

import static java.lang.constant.ConstantDescs.*;
import static zabsim.Signatures.*;

import java.io.BufferedOutputStream;
import java.io.File;
import java.io.FileOutputStream;
import java.io.IOException;
import java.lang.classfile.*;
import java.lang.classfile.constantpool.MethodRefEntry;
import java.lang.classfile.constantpool.PoolEntry;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.invoke.MethodType;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.stream.Collectors;

/**
 * Writes a copy of each class of the class path that has hooks, or that opens, syncs or moves files (DiskCalls). A
 * hooked method keeps its code under another name, and a new method with its old name calls Hooks.call.
 *
 * <p>The arguments are the folder of the compiled hooks, and the jar for them and the woven classes. The first line of
 * the output is the release, if there is one; a second line says what is missing.
 */
public final class Weaver {

  private Weaver() {}

  public static void main(String[] arguments) throws IOException {
    try {
      System.out.println("release " + Members.RELEASE);
    } catch (Members.Misfit | NoClassDefFoundError e) {
      return;
    }
    try {
      Hooks.register();
      writeJar(arguments[0], arguments[1]);
      if (NettyHooks.hasNetty()) new File(arguments[1] + ".netty").createNewFile();
    } catch (Members.Misfit e) {
      System.out.println("misfit " + e.getMessage());
    } catch (NoClassDefFoundError e) {
      System.out.println("missing " + MissingJar.describe(e));
    }
  }

  private static void writeJar(String hooks, String woven) throws IOException {
    try (JarOutputStream jar = new JarOutputStream(new BufferedOutputStream(new FileOutputStream(woven)))) {
      for (File hook : new File(hooks, "zabsim").listFiles(File::isFile)) {
        jar.putNextEntry(new JarEntry("zabsim/" + hook.getName()));
        Files.copy(hook.toPath(), jar);
      }
      for (Map.Entry<String, byte[]> type : wovenClasses().entrySet()) {
        jar.putNextEntry(new JarEntry(type.getKey() + ".class"));
        jar.write(type.getValue());
      }
    }
  }

  private static Map<String, byte[]> wovenClasses() throws IOException {
    Set<String> clockUsers = new HashSet<>();
    for (String user : Clock.USERS) {
      clockUsers.add(nameOf(Members.type(user)));
      for (Class<?> member : Members.type(user).getDeclaredClasses()) clockUsers.add(nameOf(member));
    }
    Map<String, List<Method>> hooked = Hooks.METHODS.stream().collect(
      Collectors.groupingBy(method -> nameOf(method.getDeclaringClass()))
    );
    DiskCalls diskCalls = new DiskCalls();
    Map<String, byte[]> woven = ClassCopies.changedBy((name, type) -> {
      CallRedirects redirects = new CallRedirects();
      for (PoolEntry entry : type.constantPool()) {
        if (!(entry instanceof MethodRefEntry method)) continue;
        diskCalls.redirect(method, redirects);
        if (clockUsers.contains(name)) redirectToClock(method, redirects);
      }
      List<ClassTransform> transforms = new ArrayList<>();
      if (!redirects.isEmpty()) transforms.add(redirects);
      if (hooked.containsKey(name)) transforms.add(wrapping(hooked.get(name)));
      return transforms;
    });
    woven.putAll(diskCalls.guards);
    return woven;
  }

  private static void redirectToClock(MethodRefEntry method, CallRedirects redirects) {
    if (method.owner().asInternalName().startsWith("java/lang/") && Clock.METHODS.contains(signatureOf(method))) {
      redirects.toStatic(method, descOf(Clock.class), method.typeSymbol());
    }
  }

  /** Makes each hooked method private and renames it, and adds a method with the old name that calls the hook. */
  private static ClassTransform wrapping(List<Method> hooked) {
    Map<String, Method> bySignature = hooked.stream().collect(Collectors.toMap(Signatures::signatureOf, one -> one));
    return (to, element) -> {
      if (element instanceof MethodModel old && bySignature.get(signatureOf(old)) instanceof Method method) {
        int flags = old.flags().flagsMask();
        int hidden = (flags & ~(Modifier.PUBLIC | Modifier.PROTECTED)) | Modifier.PRIVATE;
        to.withMethod(method.getName() + Hooks.ORIGINAL, old.methodTypeSymbol(), hidden, copy ->
          copy.transform(old, MethodTransform.dropping(part -> part instanceof AccessFlags))
        );
        to.withMethodBody(old.methodName(), old.methodType(), flags, code -> callHook(code, method));
      } else to.with(element);
    };
  }

  /** Writes {@code return (Result) Hooks.call(number, this, new Object[] {arguments})}. */
  private static void callHook(CodeBuilder code, Method method) {
    code.loadConstant(Hooks.METHODS.indexOf(method));
    if (hasReceiver(method)) code.aload(code.receiverSlot());
    else code.aconst_null();
    code.loadConstant(method.getParameterCount()).anewarray(CD_Object);
    for (int index = 0; index < method.getParameterCount(); index++) {
      Class<?> type = method.getParameterTypes()[index];
      code.dup().loadConstant(index).loadLocal(TypeKind.from(type), code.parameterSlot(index));
      if (type.isPrimitive()) code.invokestatic(boxOf(type), "valueOf", MethodTypeDesc.of(boxOf(type), descOf(type)));
      code.aastore();
    }
    MethodTypeDesc ofCall = MethodTypeDesc.of(CD_Object, CD_int, CD_Object, CD_Object.arrayType());
    code.invokestatic(descOf(Hooks.class), "call", ofCall);
    unbox(code, method.getReturnType());
    code.return_(TypeKind.from(method.getReturnType()));
  }

  private static void unbox(CodeBuilder code, Class<?> type) {
    if (type == void.class) return;
    code.checkcast(boxOf(type));
    if (type.isPrimitive()) code.invokevirtual(boxOf(type), type.getName() + "Value", MethodTypeDesc.of(descOf(type)));
  }

  private static ClassDesc boxOf(Class<?> type) {
    return descOf(MethodType.methodType(type).wrap().returnType());
  }
}
