package zabsim.host;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.classfile.ClassModel;
import java.lang.classfile.FieldModel;
import java.lang.classfile.MethodModel;
import java.lang.classfile.constantpool.ClassEntry;
import java.net.URI;
import java.net.URL;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import zabsim.scheduler.ClassState;

/** The originals of the classes that ClassRewriter changes: those of a class path, and of some modules of the JDK. */
final class Models {

  /** The modules of the JDK, by the internal names of their packages. */
  private static final Map<String, String> MODULES = new HashMap<>();
  private static final FileSystem IMAGE = image();

  private final Function<String, URL> classPath;
  private final Map<String, Original> parsed;
  /** If this is not null, it gets the name of each class that is looked up. */
  private final Set<String> asked;

  /** The checksum has the length of the class file and its CRC. */
  record Original(ClassModel model, long checksum) {
    static final Original MISSING = new Original(null, 0);

    static Original of(byte[] bytes) {
      return of(Redirects.FILES.parse(bytes), bytes);
    }

    static Original of(ClassModel model, byte[] bytes) {
      return new Original(model, ((long) bytes.length << 32) | ClassPathHash.crcOf(bytes));
    }
  }

  Models(Function<String, URL> classPath) {
    this(classPath, new HashMap<>(), null);
  }

  private Models(Function<String, URL> classPath, Map<String, Original> parsed, Set<String> asked) {
    this.classPath = classPath;
    this.parsed = parsed;
    this.asked = asked;
  }

  /** The same classes, but each one that is looked up is added to `names`. */
  Models noting(Set<String> names) {
    return new Models(classPath, parsed, names);
  }

  /** The module of a class of the JDK, or null. */
  static String moduleOf(String internalName) {
    if (MODULES.isEmpty()) {
      for (Module module : ModuleLayer.boot().modules()) {
        for (String name : module.getPackages()) MODULES.put(name.replace('.', '/'), module.getName());
      }
    }
    return MODULES.get(internalName.substring(0, Math.max(0, internalName.lastIndexOf('/'))));
  }

  static Path folderOf(String module) {
    return IMAGE.getPath("/modules", module);
  }

  /** The property zabsim.image names the JDK of another system, so that a test can hold the rules against it. */
  private static FileSystem image() {
    String home = System.getProperty("zabsim.image");
    URI root = URI.create("jrt:/");
    try {
      return home == null
        ? FileSystems.getFileSystem(root)
        : FileSystems.newFileSystem(root, Map.of("java.home", home));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Null if the class is missing or is not rewritten. The classes of the JDK hide those of a jar. */
  ClassModel get(String internalName) {
    return original(internalName).model();
  }

  Original original(String internalName) {
    if (asked != null) asked.add(internalName);
    return parsed.computeIfAbsent(internalName, this::parse);
  }

  /** The declaration of a field, which the class may have inherited. Null if it is in none of these classes. */
  FieldModel field(ClassModel owner, String name) {
    if (owner == null) return null;
    for (FieldModel field : owner.fields()) if (field.fieldName().equalsString(name)) return field;
    for (ClassEntry parent : Stream.concat(owner.interfaces().stream(), owner.superclass().stream()).toList()) {
      if (field(get(parent.asInternalName()), name) instanceof FieldModel field) return field;
    }
    return null;
  }

  static boolean hasMethod(ClassModel type, String name) {
    for (MethodModel method : type.methods()) if (method.methodName().equalsString(name)) return true;
    return false;
  }

  private Original parse(String internalName) {
    try (InputStream bytes = open(internalName + ".class")) {
      return bytes == null ? Original.MISSING : Original.of(bytes.readAllBytes());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private InputStream open(String file) throws IOException {
    if (moduleOf(file) instanceof String module && ClassLoader.getPlatformClassLoader().getResource(file) != null) {
      return ClassState.isLibrary(module) ? Files.newInputStream(folderOf(module).resolve(file)) : null;
    }
    return classPath.apply(file) instanceof URL url ? url.openStream() : null;
  }
}
