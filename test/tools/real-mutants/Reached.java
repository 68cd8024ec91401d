package mutants;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.BitSet;

/** Lists the places that runs reach. It is outside of ZooKeeper's packages, so all servers of a JVM share its field. */
public final class Reached {

  private static final BitSet PLACES = new BitSet();

  private Reached() {}

  public static void at(int place, String file) throws IOException {
    if (PLACES.get(place)) return;
    PLACES.set(place);
    Files.writeString(Path.of(file), place + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
  }
}
