package zabsim;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassTransform;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.*;
import java.util.jar.*;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipException;

/** Changes the classes of this JVM's class path. As in a JVM, the first class of each name counts. */
final class ClassCopies {

  interface Change {
    /** Returns the transforms to apply in order, or none to leave the class alone. */
    List<ClassTransform> of(String name, ClassModel type);
  }

  private interface Source {
    InputStream open(String file) throws IOException;
  }

  private record Original(byte[] bytes, ClassModel type) {}

  /** Generated methods have no branches, and CallRedirects copies the stack maps of the methods that it rewrites. */
  private static final ClassFile FILES = ClassFile.of(ClassFile.StackMapsOption.DROP_STACK_MAPS);

  private final Change change;
  private final Set<Path> entries = new HashSet<>();
  private final Set<String> names = new HashSet<>();
  private final Map<String, byte[]> copies = new TreeMap<>();

  private ClassCopies(Change change) {
    this.change = change;
  }

  /** Returns the classes that must come first on the class path, by their names. */
  static Map<String, byte[]> changedBy(Change change) throws IOException {
    ClassCopies all = new ClassCopies(change);
    for (String entry : System.getProperty("java.class.path").split(File.pathSeparator)) all.add(Path.of(entry));
    return all.copies;
  }

  private void add(Path entry) throws IOException {
    if (!Files.isReadable(entry) || !entries.add(entry.toRealPath())) return;
    if (Files.isDirectory(entry)) addFolder(entry);
    else addJar(entry.toRealPath());
  }

  private void addFolder(Path folder) throws IOException {
    try (Stream<Path> files = Files.walk(folder, FileVisitOption.FOLLOW_LINKS)) {
      add(
        files.map(file -> folder.relativize(file).toString()),
        file -> Files.newInputStream(folder.resolve(file)),
        false
      );
    }
  }

  /** Debian's jar names the others that it needs in its manifest. */
  private void addJar(Path path) throws IOException {
    try (JarFile jar = new JarFile(path.toFile(), false, JarFile.OPEN_READ, Runtime.version())) {
      Manifest manifest = Objects.requireNonNullElse(jar.getManifest(), new Manifest());
      // A JVM refuses a package that comes only in part from a sealed or signed jar.
      boolean staysWhole = manifest.getMainAttributes().getValue("Sealed") != null || !manifest.getEntries().isEmpty();
      add(jar.versionedStream().map(JarEntry::getName), file -> jar.getInputStream(jar.getEntry(file)), staysWhole);
      String others = Objects.toString(manifest.getMainAttributes().getValue("Class-Path"), "");
      for (String other : others.split(" ")) if (!other.isEmpty()) add(path.resolveSibling(other));
    } catch (ZipException e) {
      // A JVM passes over a file that is no jar, too.
    }
  }

  private void add(Stream<String> files, Source source, boolean staysWhole) throws IOException {
    Map<String, List<String>> packages = files
      .filter(file -> file.endsWith(".class") && !file.startsWith("zabsim/") && names.add(file))
      .collect(Collectors.groupingBy(file -> file.substring(0, file.lastIndexOf('/') + 1)));
    for (List<String> ofPackage : packages.values()) {
      Map<String, Original> classes = read(ofPackage, source);
      classes.forEach((name, original) -> copyIfChanged(name, original.type()));
      if (staysWhole && classes.keySet().stream().anyMatch(copies::containsKey)) {
        classes.forEach((name, original) -> copies.putIfAbsent(name, original.bytes()));
      }
    }
  }

  private void copyIfChanged(String name, ClassModel type) {
    for (ClassTransform transform : change.of(name, type)) {
      copies.put(name, FILES.transformClass(type, transform));
      type = FILES.parse(copies.get(name));
    }
  }

  private static Map<String, Original> read(List<String> files, Source source) throws IOException {
    Map<String, Original> classes = new HashMap<>();
    for (String file : files)
      try (InputStream stream = source.open(file)) {
        byte[] bytes = stream.readAllBytes();
        classes.put(file.substring(0, file.lastIndexOf('.')), new Original(bytes, FILES.parse(bytes)));
      } catch (ZipException | RuntimeException _) {
        // This JVM can't load a class that is damaged or too new, so that class will never write a file.
      }
    return classes;
  }
}
