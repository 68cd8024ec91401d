package zabsim;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.File;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.invoke.MethodType;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.stream.Collectors;

/**
 * Writes a copy of each class of ZooKeeper that has hooks. A hooked method keeps its code under another name, and a new
 * method with its old name calls Hooks.call. The new code has no branches, so it needs no stack map, and no library for
 * bytecode, which a JDK before 24 lacks (The Java Virtual Machine Specification, chapter 4). The classes that write
 * files get DiskFile, by instructions of the same length.
 *
 * <p>The arguments are the folder of the compiled hooks, and the jar for them and the woven classes. The first line of
 * the output is the release; a second line says what is missing.
 */
public final class Weaver {

  /** The lengths of the constants in a pool, by their tags. The tag 1 is a text, which has its length before it. */
  private static final int[] LENGTHS = { 0, 0, 0, 4, 4, 8, 8, 2, 2, 4, 4, 4, 4, 0, 0, 3, 2, 4, 4, 2, 2 };
  private static final int TEXT = 1;
  private static final int LONG = 5;
  private static final int DOUBLE = 6;
  private static final int CLASS = 7;
  private static final int METHOD = 10;
  private static final int NAME_AND_TYPE = 12;
  private static final int ACONST_NULL = 0x01;
  private static final int SIPUSH = 0x11;
  private static final int ILOAD = 0x15;
  private static final int ALOAD_0 = 0x2a;
  private static final int AASTORE = 0x53;
  private static final int DUP = 0x59;
  private static final int IRETURN = 0xac;
  private static final int RETURN = 0xb1;
  private static final int INVOKEVIRTUAL = 0xb6;
  private static final int INVOKESTATIC = 0xb8;
  private static final int INVOKESPECIAL = 0xb7;
  private static final int NEW = 0xbb;
  private static final int ANEWARRAY = 0xbd;
  private static final int CHECKCAST = 0xc0;
  private static final int TABLESWITCH = 0xaa;
  private static final int LOOKUPSWITCH = 0xab;
  private static final int WIDE = 0xc4;
  private static final int IINC = 0x84;
  /** The lengths of the other instructions, by their opcodes. */
  private static final String INSTRUCTION_LENGTHS =
    "1111111111111111232332222211111111111111111111111111112222211111" +
    "1111111111111111111111111111111111111111111111111111111111111111" +
    "1111311111111111111111111333333333333333320011111133333335532311" +
    "3311043355";
  /** The classes that write the files of the data folder. */
  private static final List<String> WRITERS = List.of(
    ".common.AtomicFileOutputStream",
    ".server.persistence.FileSnap",
    ".server.persistence.FileTxnLog",
    ".server.persistence.FileTxnSnapLog",
    ".server.persistence.FilePadding"
  );
  /** The number, the object, the array twice, an index, and a long. */
  private static final int MAX_STACK = 7;

  private final ByteBuffer file;
  /** By the index of a constant: the position after its tag, and its text if it is one. */
  private final Map<Integer, Integer> positions = new HashMap<>();
  private final Map<Integer, String> texts = new HashMap<>();
  private final ByteArrayOutputStream addedConstants = new ByteArrayOutputStream();
  private final DataOutputStream pool = new DataOutputStream(addedConstants);
  private int constants;

  private Weaver(byte[] file) {
    this.file = ByteBuffer.wrap(file);
  }

  public static void main(String[] arguments) throws IOException {
    try {
      System.out.println("release " + Members.RELEASE);
      Hooks.register();
    } catch (Members.Misfit e) {
      System.out.println("misfit " + e.getMessage());
      return;
    } catch (NoClassDefFoundError e) {
      System.out.println("missing " + e.getMessage().replace('/', '.'));
      return;
    }
    try (JarOutputStream jar = new JarOutputStream(new FileOutputStream(arguments[1]))) {
      for (File hook : new File(arguments[0], "zabsim").listFiles(File::isFile)) {
        jar.putNextEntry(new JarEntry("zabsim/" + hook.getName()));
        Files.copy(hook.toPath(), jar);
      }
      writeWovenClasses(jar);
    }
  }

  private static void writeWovenClasses(JarOutputStream jar) throws IOException {
    Set<Class<?>> clockUsers = new HashSet<>();
    for (String user : Clock.USERS) {
      clockUsers.add(Members.type(user));
      clockUsers.addAll(List.of(Members.type(user).getDeclaredClasses()));
    }
    Map<Class<?>, List<Method>> hooked = Hooks.METHODS.stream().collect(
      Collectors.groupingBy(Method::getDeclaringClass)
    );
    for (Class<?> type : clockUsers) hooked.putIfAbsent(type, List.of());
    for (String writer : WRITERS) hooked.putIfAbsent(Members.type(writer), List.of());
    if (Members.since(6)) hooked.putIfAbsent(Members.type(".server.persistence.SnapStream"), List.of());
    for (Class<?> type : hooked.keySet()) {
      String name = nameOf(type) + ".class";
      jar.putNextEntry(new JarEntry(name));
      try (InputStream original = type.getResourceAsStream("/" + name)) {
        jar.write(new Weaver(original.readAllBytes()).weave(hooked.get(type), clockUsers.contains(type)));
      }
    }
  }

  private byte[] weave(List<Method> hooked, boolean usesClock) throws IOException {
    readPool();
    if (usesClock) redirectToClock();
    int endOfPool = file.position();
    skip(6);
    skip(2 * u2());
    for (int fields = u2(); fields > 0; fields--) skipMember();
    int countAt = file.position();
    int count = u2();
    ByteArrayOutputStream added = new ByteArrayOutputStream();
    for (int index = 0; index < count; index++) {
      int at = file.position();
      String signature = texts.get(u2(at + 2)) + texts.get(u2(at + 4));
      for (Method method : hooked)
        if (signature.equals(method.getName() + descriptorOf(method))) wrap(method, at, new DataOutputStream(added));
      skip(6);
      for (int attributes = u2(); attributes > 0; attributes--) {
        if (texts.get(u2()).equals("Code")) redirectToDisk(file.position() + 12, file.getInt(file.position() + 8));
        skip(file.getInt());
      }
    }
    file.putShort(8, (short) constants).putShort(countAt, (short) (count + hooked.size()));
    ByteArrayOutputStream woven = new ByteArrayOutputStream();
    woven.write(file.array(), 0, endOfPool);
    addedConstants.writeTo(woven);
    woven.write(file.array(), endOfPool, file.position() - endOfPool);
    added.writeTo(woven);
    woven.write(file.array(), file.position(), file.remaining());
    return woven.toByteArray();
  }

  /** A reference to a static method gets another class. */
  private void redirectToClock() throws IOException {
    int clock = type(Clock.class);
    for (int at : positions.values()) {
      if (file.get(at - 1) != METHOD || !texts.get(u2(positions.get(u2(at)))).startsWith("java/lang/")) continue;
      int nameAndType = positions.get(u2(at + 2));
      if (Clock.METHODS.contains(texts.get(u2(nameAndType)) + texts.get(u2(nameAndType + 2)))) {
        file.putShort(at, (short) clock);
      }
    }
  }

  /** Each `new FileOutputStream(file)` makes a DiskFile, and the calls that make a file durable go there too. */
  private void redirectToDisk(int start, int length) throws IOException {
    Deque<Integer> creations = new ArrayDeque<>();
    for (int at = start; at < start + length; at += lengthOfInstruction(at, start)) {
      int opcode = Byte.toUnsignedInt(file.get(at));
      if (opcode == NEW) creations.push(at);
      String called = opcode == INVOKEVIRTUAL || opcode == INVOKESPECIAL ? calledBy(at) : "";
      Integer creation = called.contains(".<init>") ? creations.poll() : null;
      if (creation != null && called.equals("java/io/FileOutputStream.<init>(Ljava/io/File;)V")) {
        file.putShort(creation + 1, (short) type(DiskFile.class));
        file.putShort(at + 1, (short) method(DiskFile.class, "<init>", void.class, File.class));
      }
      for (Method own : DiskFile.class.getDeclaredMethods())
        if (Modifier.isPublic(own.getModifiers()) && Modifier.isStatic(own.getModifiers()) && replaces(own, called)) {
          int index = method(DiskFile.class, own.getName(), own.getReturnType(), own.getParameterTypes());
          file.put(at, (byte) INVOKESTATIC).putShort(at + 1, (short) index);
        }
    }
  }

  /** The first parameter of the static method is the object whose method was called. */
  private static boolean replaces(Method own, String called) {
    return called.startsWith(nameOf(own.getParameterTypes()[0]) + "." + own.getName() + "(");
  }

  /** Such as java/io/File.delete()Z. */
  private String calledBy(int instruction) {
    int reference = positions.get(u2(instruction + 1));
    int nameAndType = positions.get(u2(reference + 2));
    String owner = texts.get(u2(positions.get(u2(reference))));
    return owner + "." + texts.get(u2(nameAndType)) + texts.get(u2(nameAndType + 2));
  }

  private int lengthOfInstruction(int at, int start) {
    int opcode = Byte.toUnsignedInt(file.get(at));
    int table = start + ((at - start + 4) & ~3);
    if (opcode == TABLESWITCH) return table - at + 16 + 4 * (file.getInt(table + 8) - file.getInt(table + 4));
    if (opcode == LOOKUPSWITCH) return table - at + 8 + 8 * file.getInt(table + 4);
    if (opcode == WIDE) return Byte.toUnsignedInt(file.get(at + 1)) == IINC ? 6 : 4;
    return INSTRUCTION_LENGTHS.charAt(opcode) - '0';
  }

  /** Writes the new method, and makes the one at this position private, with another name. */
  private void wrap(Method method, int at, DataOutputStream to) throws IOException {
    byte[] code = callOfHook(method);
    to.write(file.array(), at, 6);
    to.writeShort(1);
    to.writeShort(text("Code"));
    to.writeInt(12 + code.length);
    to.writeShort(MAX_STACK);
    to.writeShort(1 + 2 * method.getParameterCount());
    to.writeInt(code.length);
    to.write(code);
    to.writeInt(0);
    file.putShort(at, (short) ((u2(at) & ~(Modifier.PUBLIC | Modifier.PROTECTED)) | Modifier.PRIVATE));
    file.putShort(at + 2, (short) text(method.getName() + Hooks.ORIGINAL));
  }

  /** The code of {@code return (Result) Hooks.call(number, this, new Object[] {arguments})}. */
  private byte[] callOfHook(Method method) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    DataOutputStream code = new DataOutputStream(bytes);
    boolean isStatic = Modifier.isStatic(method.getModifiers());
    instruction(code, SIPUSH, Hooks.METHODS.indexOf(method));
    code.write(isStatic ? ACONST_NULL : ALOAD_0);
    instruction(code, SIPUSH, method.getParameterCount());
    instruction(code, ANEWARRAY, type(Object.class));
    int slot = isStatic ? 0 : 1;
    for (int index = 0; index < method.getParameterCount(); index++) {
      Class<?> type = method.getParameterTypes()[index];
      code.write(DUP);
      instruction(code, SIPUSH, index);
      code.write(ILOAD + kindOf(type));
      code.write(slot);
      if (type.isPrimitive()) instruction(code, INVOKESTATIC, method(boxOf(type), "valueOf", boxOf(type), type));
      code.write(AASTORE);
      slot += type == long.class || type == double.class ? 2 : 1;
    }
    instruction(code, INVOKESTATIC, method(Hooks.class, "call", Object.class, int.class, Object.class, Object[].class));
    returnResult(code, method.getReturnType());
    return bytes.toByteArray();
  }

  private void returnResult(DataOutputStream code, Class<?> type) throws IOException {
    if (type == void.class) {
      code.write(RETURN);
      return;
    }
    instruction(code, CHECKCAST, type(boxOf(type)));
    if (type.isPrimitive()) instruction(code, INVOKEVIRTUAL, method(boxOf(type), type.getName() + "Value", type));
    code.write(IRETURN + kindOf(type));
  }

  private static void instruction(DataOutputStream code, int operation, int operand) throws IOException {
    code.write(operation);
    code.writeShort(operand);
  }

  /** The instructions that load and return values come in the order int, long, float, double, reference. */
  private static int kindOf(Class<?> type) {
    return type.isPrimitive() ? 1 + Arrays.asList(long.class, float.class, double.class).indexOf(type) : 4;
  }

  private static Class<?> boxOf(Class<?> type) {
    return MethodType.methodType(type).wrap().returnType();
  }

  private static String nameOf(Class<?> type) {
    return type.getName().replace('.', '/');
  }

  private static String descriptorOf(Method method) {
    return MethodType.methodType(method.getReturnType(), method.getParameterTypes()).toMethodDescriptorString();
  }

  // ---------------------------------------------------------------------------------------------- the constant pool

  private void readPool() throws IOException {
    skip(8);
    constants = u2();
    for (int index = 1; index < constants; index++) {
      int tag = file.get();
      positions.put(index, file.position());
      if (tag == TEXT) {
        InputStream rest = new ByteArrayInputStream(file.array(), file.position(), file.remaining());
        texts.put(index, new DataInputStream(rest).readUTF());
        skip(u2());
      } else skip(LENGTHS[tag]);
      if (tag == LONG || tag == DOUBLE) index++;
    }
  }

  private int text(String text) throws IOException {
    pool.write(TEXT);
    pool.writeUTF(text);
    return constants++;
  }

  private int type(Class<?> type) throws IOException {
    return constant(CLASS, text(nameOf(type)));
  }

  private int method(Class<?> owner, String name, Class<?> result, Class<?>... parameters) throws IOException {
    String descriptor = MethodType.methodType(result, parameters).toMethodDescriptorString();
    return constant(METHOD, type(owner), constant(NAME_AND_TYPE, text(name), text(descriptor)));
  }

  private int constant(int tag, int... references) throws IOException {
    pool.write(tag);
    for (int reference : references) pool.writeShort(reference);
    return constants++;
  }

  // ---------------------------------------------------------------------------------------------- reading

  private void skipMember() {
    skip(6);
    for (int attributes = u2(); attributes > 0; attributes--) {
      skip(2);
      skip(file.getInt());
    }
  }

  private int u2() {
    return Short.toUnsignedInt(file.getShort());
  }

  private int u2(int at) {
    return Short.toUnsignedInt(file.getShort(at));
  }

  private void skip(int bytes) {
    file.position(file.position() + bytes);
  }
}
