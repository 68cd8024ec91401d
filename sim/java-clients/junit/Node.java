package zabsim;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds a Node that can run the engine. */
final class Node {

  static final Path HOME = Path.of(System.getenv().getOrDefault("HOME", System.getProperty("user.home")));

  private static final Pattern VERSION = Pattern.compile("(?m)^v(\\d{1,4})\\.(\\d{1,4})\\.\\d+");

  private Node() {}

  static String find() {
    Optional<String> named = Build.setting("node");
    String found = named.map(path -> path + " is none").orElse("none was found");
    for (String node : named.map(List::of).orElseGet(Node::candidates)) {
      Matcher version = VERSION.matcher(versionOf(node));
      if (!version.find()) continue;
      if (isSupported(Integer.parseInt(version.group(1)), Integer.parseInt(version.group(2)))) return node;
      found = node + " is " + version.group();
    }
    String remedy = "install it from https://nodejs.org, and add it to PATH or set ZABSIM_NODE to the file bin/node.";
    throw new IllegalStateException("Zabsim needs Node 20.19+ or 22.12+, and " + found + "; " + remedy);
  }

  /** The options that a build sets for its own JavaScript must not reach the engine. */
  static ProcessBuilder process(List<String> command) {
    ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
    builder.environment().keySet().removeAll(List.of("NODE_OPTIONS", "FORCE_COLOR"));
    return builder;
  }

  /** This is {@code engines} of package.json. */
  private static boolean isSupported(int major, int minor) {
    return (major == 20 && minor >= 19) || (major == 22 && minor >= 12) || major > 22;
  }

  /** An IDE often lacks the PATH of the shell, so the folders of nvm, Volta and Homebrew follow. */
  private static List<String> candidates() {
    List<String> folders = new ArrayList<>(List.of(System.getenv().getOrDefault("PATH", "").split(":")));
    folders.removeIf(String::isEmpty);
    File[] ofNvm = HOME.resolve(".nvm/versions/node").toFile().listFiles();
    if (ofNvm != null) Stream.of(ofNvm)
      .sorted(Comparator.reverseOrder())
      .forEach(one -> folders.add(one + "/bin"));
    folders.addAll(List.of(HOME + "/.volta/bin", "/opt/homebrew/bin", "/usr/local/bin"));
    folders.replaceAll(folder -> folder + "/node");
    return folders;
  }

  private static String versionOf(String node) {
    try (InputStream output = process(List.of(node, "--version")).start().getInputStream()) {
      return new String(output.readAllBytes(), UTF_8);
    } catch (IOException missing) {
      return "";
    }
  }
}
