package zabsim;

import java.lang.constant.Constable;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import zabsim.scheduler.ClassFacts;
import zabsim.scheduler.Commons;
import zabsim.scheduler.RawObjects;

/**
 * Notices that a process changes its own copy of something that the test may take for shared. It compares checksums
 * whenever the process waits or makes a request. It runs no code of the program, so it changes no run.
 */
public final class OwnCopies {

  /** PERF: after so many comparisons they become ever rarer, and each reads only so many objects of a value. */
  private static final int DENSE_COMPARISONS = 128;
  private static final int MAX_OBJECTS = 500;
  private static final Pattern IN_MEMORY = Pattern.compile(
    "jdbc:((h2|hsqldb):mem|derby:memory|(sqlite|duckdb):(?=.*(:memory:|mode=memory)))"
  );

  private static final Map<String, Watched> WATCHED = new LinkedHashMap<>();
  private static final List<Map.Entry<String, Watched>> CAPTURED = new ArrayList<>();
  private static final Set<String> REPORTED = new HashSet<>();
  private static int comparisons;

  private static final class Watched {

    Object value;
    long checksum;
    boolean wasSet;

    Watched(Object value) {
      this.value = value;
      checksum = checksumOf(value);
    }

    /** A single value may be set once, as a setting is. */
    boolean hasChanged() {
      long before = checksum;
      checksum = checksumOf(value);
      if (checksum == before) return false;
      boolean isSingle = Parcel.isPlain(value) || value instanceof AtomicBoolean || value instanceof AtomicReference;
      boolean isSetting = isSingle && !wasSet;
      wasSet = true;
      return !isSetting;
    }
  }

  private OwnCopies() {}

  /** The code has read this value from a static field of the test, or writes it there. */
  public static void onStatic(Object value, String what) {
    if (REPORTED.contains(what) || Commons.isVisited()) return;
    if (WATCHED.get(what) instanceof Watched watched) watched.value = value;
    else if (value != null) WATCHED.put(what, new Watched(value));
  }

  /** The rest of the URL may be secret, or may be a random name. */
  public static void onConnect(String url) {
    Matcher memory = IN_MEMORY.matcher(String.valueOf(url));
    if (memory.lookingAt() && !Commons.isVisited()) report("a database in memory (" + memory.group() + ")");
  }

  static void watchCaptured(Object code) {
    for (Field field : RawObjects.fieldsOf(code.getClass())) {
      Object value = RawObjects.get(code, field);
      if (Parcel.isPlain(value) || !isData(value.getClass())) continue;
      CAPTURED.add(Map.entry("the " + value.getClass().getSimpleName() + " of the setup", new Watched(value)));
    }
  }

  /** What a process puts into static fields before it first waits is its configuration. */
  static void compare() {
    if (++comparisons == 1) WATCHED.replaceAll((_, watched) -> new Watched(watched.value));
    if (comparisons <= DENSE_COMPARISONS || Integer.bitCount(comparisons) <= 2) compareNow();
  }

  static void compareNow() {
    WATCHED.forEach(OwnCopies::reportChange);
    for (var captured : CAPTURED) reportChange(captured.getKey(), captured.getValue());
  }

  private static void reportChange(String what, Watched watched) {
    if (!REPORTED.contains(what) && watched.hasChanged()) report(what);
  }

  private static void report(String what) {
    if (REPORTED.add(what) && !Sim.hasStated("perProcess", name -> (" " + what).endsWith(" " + name))) {
      Link.report("ownCopy: what", what);
    }
  }

  /** It is a sum over numbers and texts, so a view that a collection makes of itself changes nothing. */
  private static long checksumOf(Object value) {
    long sum = 0;
    Set<Parcel.Identity> seen = new HashSet<>();
    List<Object> found = new ArrayList<>(Collections.singleton(value));
    for (int at = 0; at < found.size() && seen.size() < MAX_OBJECTS; at++) {
      switch (found.get(at)) {
        case null -> {
        }
        case Enum<?> constant -> sum += constant.name().hashCode();
        case Constable plain -> sum += (long) plain.hashCode() * (plain.hashCode() | 1);
        case Object object -> {
          if (isData(object.getClass()) && seen.add(new Parcel.Identity(object))) addParts(object, found);
        }
      }
    }
    return sum;
  }

  private static void addParts(Object object, List<Object> found) {
    int length = object.getClass().isArray() ? Math.min(Array.getLength(object), MAX_OBJECTS) : 0;
    for (int at = 0; at < length; at++) found.add(Array.get(object, at));
    for (Field field : RawObjects.fieldsOf(object.getClass())) {
      if (field.getName().equals(ClassFacts.HASH) || CopyHooks.isOfOneProcess(field.getName())) continue;
      found.add(RawObjects.get(object, field));
    }
  }

  /** Loggers, clients, pools and the like belong to one process anyway. */
  private static boolean isData(Class<?> type) {
    if (type.isArray()) return true;
    if (Proxy.class.isAssignableFrom(type) || Thread.class.isAssignableFrom(type)) return false;
    Class<?> outer = type.getNestHost();
    if (!Parcel.isOfJdk(type)) return (
      ClientProcess.isOfProject(outer) || outer.getName().equals("kotlin.jvm.internal.Ref")
    );
    if (Collection.class.isAssignableFrom(outer) || Map.class.isAssignableFrom(outer)) return true;
    return outer == Collections.class || type.getPackageName().equals("java.util.concurrent.atomic");
  }
}
