package zabsim;

import static java.util.stream.Collectors.joining;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The little JSON that the hooks and the JUnit jar need. A library could clash with the versions in the user's project.
 * As part of that jar, this file must compile for Java 11.
 */
final class Json {

  private static final String TEXT = "\"((?:[^\"\\\\]++|\\\\.)*+)\"";
  private static final Pattern FIELD = Pattern.compile("\\G(?:\\A\\{|,)" + TEXT + ":" + TEXT);
  private static final Pattern ESCAPE = Pattern.compile("\\\\(u\\p{XDigit}{4}|.)");

  private Json() {}

  /** Reads an object whose values are all texts, as JSON.stringify writes it. */
  static Map<String, String> fieldsOf(String json) {
    Map<String, String> fields = new HashMap<>();
    int end = 0;
    for (Matcher field = FIELD.matcher(json); field.find(); end = field.end()) {
      fields.put(unescaped(field.group(1)), unescaped(field.group(2)));
    }
    if (end > 0 && json.substring(end).equals("}")) return fields;
    throw new IllegalStateException("The result of Zabsim's engine is damaged after character " + end + ".");
  }

  /** Writes maps, lists and numbers. Anything else becomes a text. */
  static String textOf(Object value) {
    if (value instanceof List) return ((List<?>) value)
      .stream()
      .map(Json::textOf)
      .collect(joining(",", "[", "]"));
    if (!(value instanceof Map)) return value instanceof Number ? value.toString() : quoted(value.toString());
    return ((Map<?, ?>) value)
      .entrySet()
      .stream()
      .map(field -> textOf(field.getKey()) + ":" + textOf(field.getValue()))
      .collect(joining(",", "{", "}"));
  }

  /** The result is ASCII, and YAML reads it too. */
  static String quoted(String text) {
    StringBuilder json = new StringBuilder("\"");
    for (char one : text.toCharArray()) {
      if (one >= ' ' && one <= '~' && one != '"' && one != '\\') json.append(one);
      else json.append("\\u").append(Integer.toHexString(0x10000 | one), 1, 5);
    }
    return json.append('"').toString();
  }

  private static String unescaped(String text) {
    return ESCAPE.matcher(text).replaceAll(escape -> Matcher.quoteReplacement(characterOf(escape.group(1))));
  }

  private static String characterOf(String escape) {
    if (escape.length() > 1) return Character.toString(Integer.parseInt(escape.substring(1), 16));
    int index = "bfnrt".indexOf(escape);
    return index < 0 ? escape : "\b\f\n\r\t".substring(index, index + 1);
  }
}
