package zabsim.host;

import java.io.File;
import java.io.IOException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import java.util.zip.ZipException;

/**
 * Prints a hash of all classes and resources of a class path. The first file of each name counts, as in a JVM, and the
 * same files have the same hash whichever jars hold them. The argument is a file with an entry in each line, which also
 * gets the jars that manifests name.
 */
public final class ClassPathHash {

  /** These entries describe a jar or its build, and often have the time of that. */
  private static final Pattern OF_BUILD = Pattern.compile(
    ".*/|.*module-info\\.class|git\\.properties|META-INF/(MANIFEST\\.MF|maven/.*|build-info\\.properties)"
  );

  final Map<String, Long> checksums = new TreeMap<>();
  private final Set<Path> entries = new HashSet<>();

  ClassPathHash(List<String> classPath) throws IOException {
    for (String entry : classPath) add(Path.of(entry));
    checksums.keySet().removeIf(OF_BUILD.asMatchPredicate());
  }

  public static void main(String[] arguments) throws IOException {
    Path list = Path.of(arguments[0]);
    ClassPathHash all = new ClassPathHash(Files.readAllLines(list));
    byte[] hash = digest("SHA-256", all.checksums.toString().getBytes());
    System.out.println(HexFormat.of().formatHex(hash, 0, 8));
    Files.writeString(list, String.join("\n", all.entries.stream().map(Path::toString).toList()));
  }

  /** A jar may name further ones in its manifest. */
  private void add(Path entry) throws IOException {
    if (!entries.add(entry.normalize()) || !Files.exists(entry)) return;
    if (Files.isDirectory(entry)) {
      // The working folder also has reports and failure files, which are no part of the program.
      String ending = Path.of("").toRealPath().startsWith(entry.toRealPath()) ? ".class" : "";
      try (Stream<Path> files = Files.walk(entry.toRealPath()).filter(file -> file.toString().endsWith(ending))) {
        for (Path file : files.filter(Files::isRegularFile).filter(Files::isReadable).toList()) {
          String name = entry.toRealPath().relativize(file).toString().replace(File.separatorChar, '/');
          checksums.putIfAbsent(name, crcOf(Files.readAllBytes(file)));
        }
      }
      return;
    }
    try (JarFile jar = new JarFile(entry.toFile(), false)) {
      for (var file : jar.stream().toList()) checksums.putIfAbsent(file.getName(), file.getCrc());
      Manifest manifest = jar.getManifest();
      String others = manifest == null ? null : manifest.getMainAttributes().getValue("Class-Path");
      if (others != null) for (String other : others.trim().split("\\s+")) add(entry.resolveSibling(pathOf(other)));
    } catch (ZipException e) {
      System.err.println(entry + " is no jar (" + e.getMessage() + "); get it again, or leave it out");
      System.exit(65); // BAD_INPUT in jdk.ts
    }
  }

  /** A manifest has URLs, which may be absolute, as those of Maven's Surefire are. */
  private static String pathOf(String url) {
    String path = url.replaceFirst("^file:", "").replaceAll("%(?!\\p{XDigit}{2})", "%25");
    // Unlike a Path, a File takes /C:/lib on Windows.
    return new File(URLDecoder.decode(path.replace("+", "%2B"), StandardCharsets.UTF_8)).getPath();
  }

  static byte[] digest(String algorithm, byte[] bytes) {
    try {
      return MessageDigest.getInstance(algorithm).digest(bytes);
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException(e);
    }
  }

  static long crcOf(byte[] bytes) {
    CRC32 crc = new CRC32();
    crc.update(bytes);
    return crc.getValue();
  }
}
