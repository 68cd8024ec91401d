package zabsim.host;

import java.io.IOException;
import java.lang.classfile.ClassModel;
import java.lang.classfile.MethodModel;
import java.nio.file.Path;
import java.util.List;

/**
 * Prints the methods of some classes, as `preempt` names them. The arguments are a folder of the cache, a class path,
 * and the names of the classes without their packages, with commas between them. A name also stands for the
 * inner classes of its class, and may lack the outer ones.
 */
public final class MethodNames {

  private MethodNames() {}

  public static void main(String[] arguments) throws IOException {
    List<String> classPath = List.of(arguments[1].split(":"));
    List<String> wanted = List.of(arguments[2].split(","));
    Models models = new Loader(Path.of(arguments[0], Probes.FILE), classPath).models;
    for (String file : new ClassPathHash(classPath).checksums.keySet()) {
      String name = file.replaceFirst("\\.class$", "");
      String owner = "$" + Probes.ownerOf(name) + "$";
      boolean isWanted = wanted.stream().anyMatch(part -> owner.contains("$" + part + "$"));
      ClassModel type = isWanted ? models.get(name) : null;
      if (type != null) for (MethodModel method : type.methods()) System.out.println(Probes.nameOf(type, method));
    }
  }
}
