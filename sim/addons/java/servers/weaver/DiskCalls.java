package zabsim;

import static java.lang.constant.ConstantDescs.*;
import static zabsim.Signatures.*;

import java.io.*;
import java.lang.classfile.ClassFile;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.Opcode;
import java.lang.classfile.TypeKind;
import java.lang.classfile.constantpool.MethodRefEntry;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.reflect.*;
import java.nio.channels.AsynchronousFileChannel;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.spi.FileSystemProvider;
import java.util.*;

/**
 * Leads the calls with which a class opens, syncs and moves files to Disk. A call that Disk cannot follow gets a guard,
 * which ends the run if the file is one of the server's data.
 */
final class DiskCalls {

  private static final Set<Class<?>> FILES = Set.of(File.class, Path.class, String.class, FileDescriptor.class);

  /** The generated classes, by their names. */
  final Map<String, byte[]> guards = new HashMap<>();
  /** By the signature in a class file: the methods and constructors of the JDK, each with the class that stands in. */
  private final Map<String, Map<Executable, ClassDesc>> standIns = new HashMap<>();
  /** The names in `standIns`. Checking them first saves decoding the descriptor of nearly every call. */
  private final Set<String> names = new HashSet<>();

  DiskCalls() {
    for (Class<?> own : Disk.class.getClasses())
      for (Executable constructor : own.getSuperclass().getConstructors()) add(constructor, descOf(own));
    for (Class<?> owner : List.of(
      Files.class,
      FileChannel.class,
      File.class,
      FileDescriptor.class,
      RandomAccessFile.class
    ))
      for (Method method : owner.getMethods()) if (isInDisk(method)) add(method, descOf(Disk.class));
    for (Class<?> owner : List.of(FileWriter.class, PrintWriter.class, PrintStream.class)) guard(owner);
    guard(Files.class, "createLink", "createSymbolicLink");
    guard(AsynchronousFileChannel.class, "open");
    guard(FileSystemProvider.class, "newOutputStream", "newByteChannel", "newFileChannel", "copy", "move");
  }

  private static boolean isInDisk(Method method) {
    return Arrays.stream(Disk.class.getMethods()).anyMatch(
      own -> own.getName().equals(method.getName()) && typeOf(own).equals(typeOfStandIn(method))
    );
  }

  private void add(Executable call, ClassDesc standIn) {
    names.add(nameOf(call));
    standIns.computeIfAbsent(signatureOf(call), _ -> new HashMap<>()).put(call, standIn);
  }

  // ---------------------------------------------------------------------------------------------- callers

  /** Adds a redirect if `method` is one of the JDK's file operations. */
  void redirect(MethodRefEntry method, CallRedirects redirects) {
    if (!names.contains(method.name().stringValue())) return;
    standIns.getOrDefault(signatureOf(method), Map.of()).forEach((call, standIn) -> {
      if (!reaches(method.owner().asInternalName(), call)) return;
      if (call instanceof Constructor) redirects.toSubclass(method.owner(), standIn);
      else redirects.toStatic(method, standIn, typeOfStandIn(call));
    });
  }

  /** A call may name a class that has inherited the method. */
  private static boolean reaches(String owner, Executable call) {
    if (owner.equals(nameOf(call.getDeclaringClass()))) return true;
    try {
      return hasReceiver(call) && call.getDeclaringClass().isAssignableFrom(Members.type(owner.replace('/', '.')));
    } catch (LinkageError | SecurityException cannotBeLoaded) {
      return false;
    }
  }

  // ---------------------------------------------------------------------------------------------- guards

  /** Generates a class with a guard for each of these methods. Without any, it is a subclass with all constructors. */
  private void guard(Class<?> owner, String... methods) {
    String name = DiskFile.GUARD.replace('.', '/') + owner.getSimpleName();
    ClassDesc type = ClassDesc.ofInternalName(name);
    List<Executable> calls = new ArrayList<>(List.of(owner.getConstructors()));
    for (Method method : owner.getMethods()) if (List.of(methods).contains(method.getName())) calls.add(method);
    calls.sort(Comparator.comparing(Executable::toString));
    for (Executable call : calls) if (FILES.contains(call.getParameterTypes()[0])) add(call, type);
    byte[] bytes = ClassFile.of().build(type, to -> {
      to.withSuperclass(methods.length == 0 ? descOf(owner) : CD_Object);
      for (Executable call : calls) {
        int flags = Modifier.PUBLIC | (call instanceof Method ? Modifier.STATIC : 0);
        to.withMethodBody(nameOf(call), typeOfStandIn(call), flags, code -> writeGuard(code, call));
      }
    });
    guards.put(name, bytes);
  }

  /** Writes code that passes each file among its arguments to Disk.guard, and then makes the call. */
  private static void writeGuard(CodeBuilder code, Executable call) {
    int slot = 0;
    if (!Modifier.isStatic(call.getModifiers())) code.aload(slot++);
    for (Class<?> type : call.getParameterTypes()) {
      code.loadLocal(TypeKind.from(type), slot);
      slot += TypeKind.from(type).slotSize();
      if (!FILES.contains(type)) continue;
      code.dup().invokestatic(descOf(Disk.class), "guard", MethodTypeDesc.of(CD_void, CD_Object));
    }
    Opcode ofMethod = hasReceiver(call) ? Opcode.INVOKEVIRTUAL : Opcode.INVOKESTATIC;
    Opcode opcode = call instanceof Constructor ? Opcode.INVOKESPECIAL : ofMethod;
    code.invoke(opcode, descOf(call.getDeclaringClass()), nameOf(call), typeOf(call), false);
    code.return_(TypeKind.from(typeOf(call).returnType()));
  }

  /** The stand-in of a method is static. Its first parameter is the object whose method was called. */
  private static MethodTypeDesc typeOfStandIn(Executable call) {
    return hasReceiver(call) ? typeOf(call).insertParameterTypes(0, descOf(call.getDeclaringClass())) : typeOf(call);
  }
}
