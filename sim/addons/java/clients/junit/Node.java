package zabsim;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.toList;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds a Node that can run the engine. */
final class Node {

  static final String HOME = variable(Build.IS_ON_WINDOWS ? "USERPROFILE" : "HOME").orElse(
    System.getProperty("user.home")
  );

  private static final String PROGRAM = Build.IS_ON_WINDOWS ? "node.exe" : "bin/node";

  /**
   * Version managers and installers put Node into these folders. A place begins with the home folder, a variable or the
   * root, and `*` ends the name of a folder. Shims are not listed, because most need the settings of a shell.
   */
  private static final List<String> PLACES = List.of(
    "$NVM_DIR/versions/node/*",
    "~/.nvm/versions/node/*",
    "~/.config/nvm/versions/node/*",
    "$NVM_HOME/*",
    "$FNM_DIR/node-versions/*/installation",
    "$XDG_DATA_HOME/fnm/node-versions/*/installation",
    "~/.local/share/fnm/node-versions/*/installation",
    "~/.fnm/node-versions/*/installation",
    "~/Library/Application Support/fnm/node-versions/*/installation",
    "$APPDATA/fnm/node-versions/*/installation",
    "$ASDF_DATA_DIR/installs/nodejs/*",
    "~/.asdf/installs/nodejs/*",
    "$MISE_DATA_DIR/installs/node/*",
    "$XDG_DATA_HOME/mise/installs/node/*",
    "~/.local/share/mise/installs/node/*",
    "$LOCALAPPDATA/mise/installs/node/*",
    "$VOLTA_HOME/tools/image/node/*",
    "~/.volta/tools/image/node/*",
    "$LOCALAPPDATA/Volta/tools/image/node/*",
    "~/.nodenv/versions/*",
    "~/scoop/apps/nodejs*/current",
    "$ProgramFiles/nodejs",
    "/opt/homebrew/opt/node*",
    "/usr/local/opt/node*",
    "/usr/local"
  );

  private static final Pattern VERSION = Pattern.compile("(?m)^v(\\d{1,4})\\.\\d+\\.\\d+");
  private static final int OLDEST = 26;

  private Node() {}

  static String find() {
    Optional<String> named = Build.setting("node");
    String found = named.map(path -> path + " is none").orElse("none was found");
    for (String node : named.map(List::of).orElseGet(Node::candidates)) {
      Matcher version = VERSION.matcher(versionOf(node));
      if (!version.find()) continue;
      if (Integer.parseInt(version.group(1)) >= OLDEST) return node;
      found = node + " is " + version.group();
    }
    String remedy = "install it from https://nodejs.org, and add it to PATH or set ZABSIM_NODE to the file ";
    throw new IllegalStateException(
      "Zabsim needs Node " + OLDEST + " or later, and " + found + "; " + remedy + PROGRAM + "."
    );
  }

  /** The options that a build sets for its own JavaScript must not reach the engine. */
  static ProcessBuilder process(List<String> command) {
    ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
    builder.environment().keySet().removeAll(List.of("NODE_OPTIONS", "FORCE_COLOR"));
    return builder;
  }

  /** An IDE often lacks the PATH of the shell, so the usual places follow. */
  private static List<String> candidates() {
    Stream<File> inPath = Stream.of(variable("PATH").orElse("").split(File.pathSeparator))
      .map(folder -> Build.IS_ON_WINDOWS ? folder.replace("\"", "") : folder)
      .filter(folder -> !folder.isEmpty())
      .map(folder -> new File(folder, new File(PROGRAM).getName()));
    Stream<File> installed = PLACES.stream().flatMap(place -> filesAt(place + "/" + PROGRAM));
    return Stream.concat(inPath, installed).filter(File::isFile).map(File::getPath).collect(toList());
  }

  private static Stream<File> filesAt(String place) {
    List<String> names = List.of(place.split("/"));
    Stream<File> files = startOf(names.get(0)).map(File::new).stream();
    for (String name : names.subList(1, names.size())) files = files.flatMap(folder -> filesIn(folder, name));
    return files;
  }

  /** On Windows, any user may create a folder such as /opt, so no program in it is trusted. */
  private static Optional<String> startOf(String name) {
    if (name.isEmpty()) return Build.IS_ON_WINDOWS ? Optional.empty() : Optional.of("/");
    return name.equals("~") ? Optional.of(HOME) : variable(name.substring(1));
  }

  private static Stream<File> filesIn(File folder, String pattern) {
    if (!pattern.endsWith("*")) return Stream.of(new File(folder, pattern));
    File[] files = folder.listFiles(file -> file.getName().startsWith(pattern.replace("*", "")));
    return files == null ? Stream.empty() : Stream.of(files).sorted(Comparator.reverseOrder());
  }

  /** Windows writes `Path`, and only this form of getenv ignores the case there. */
  private static Optional<String> variable(String name) {
    return Optional.ofNullable(System.getenv(name)).filter(value -> !value.isEmpty());
  }

  private static String versionOf(String node) {
    try (InputStream output = process(List.of(node, "--version")).start().getInputStream()) {
      return new String(output.readAllBytes(), UTF_8);
    } catch (IOException missing) {
      return "";
    }
  }
}
