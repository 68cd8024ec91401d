package zabsim.scheduler;

import java.lang.reflect.Field;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InterfaceAddress;
import java.net.NetworkInterface;
import java.util.Collections;
import java.util.Enumeration;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import jdk.internal.misc.Unsafe;

/** A process has the interfaces eth0 and lo, as in a container. These methods stand for those of NetworkInterface. */
public final class Interfaces {

  private Interfaces() {}

  public static Stream<NetworkInterface> all() {
    InetAddress loopback = Hosts.withoutName(InetAddress.getLoopbackAddress());
    return Stream.of(create("eth0", 2, Tcp.own().hosts.own()), create("lo", 1, loopback));
  }

  private static NetworkInterface create(String name, int index, InetAddress address) {
    InetAddress[] addresses = { address };
    InterfaceAddress[] bindings = { bindingOf(address) };
    NetworkInterface[] none = {};
    return filled(
      NetworkInterface.class,
      Map.of(
        "name",
        name,
        "displayName",
        name,
        "index",
        index,
        "addrs",
        addresses,
        "bindings",
        bindings,
        "childs",
        none
      )
    );
  }

  private static InterfaceAddress bindingOf(InetAddress address) {
    if (address.isLoopbackAddress() || !(address instanceof Inet4Address)) {
      return filled(InterfaceAddress.class, Map.of("address", address, "maskLength", (short) 8));
    }
    byte[] bytes = address.getAddress();
    InetAddress broadcast = Hosts.of(null, new byte[] { bytes[0], bytes[1], -1, -1 });
    return filled(InterfaceAddress.class, Map.of("address", address, "maskLength", (short) 16, "broadcast", broadcast));
  }

  /** Only native code makes these objects, so they have no constructor for their fields. */
  private static <T> T filled(Class<T> type, Map<String, Object> values) {
    try {
      T object = type.cast(Unsafe.getUnsafe().allocateInstance(type));
      for (String name : values.keySet()) {
        Field field = type.getDeclaredField(name);
        field.setAccessible(true);
        field.set(object, values.get(name));
      }
      return object;
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(e);
    }
  }

  public static Enumeration<NetworkInterface> enumeration() {
    return Collections.enumeration(all().toList());
  }

  private static NetworkInterface find(Predicate<NetworkInterface> fits) {
    return all().filter(fits).findFirst().orElse(null);
  }

  public static NetworkInterface byName(String name) {
    return find(one -> name.equals(one.getName()));
  }

  public static NetworkInterface byIndex(int index) {
    if (index < 0) throw new IllegalArgumentException("Interface index can't be negative");
    return find(one -> one.getIndex() == index);
  }

  public static NetworkInterface byAddress(InetAddress address) {
    return find(one -> address.equals(one.getInetAddresses().nextElement()));
  }

  public static boolean isLoopback(NetworkInterface one) {
    return one.getName().equals("lo");
  }

  public static boolean supportsMulticast(NetworkInterface one) {
    return !isLoopback(one);
  }

  public static int mtu(NetworkInterface one) {
    return isLoopback(one) ? 65536 : 1500;
  }

  /** It ends with the IP address, so ids that programs make of it differ between processes. */
  public static byte[] hardwareAddress(NetworkInterface one) {
    if (isLoopback(one)) return null;
    byte[] address = one.getInetAddresses().nextElement().getAddress();
    byte[] bytes = { 2, 0x42, 0, 0, 0, 0 };
    System.arraycopy(address, address.length - 4, bytes, 2, 4);
    return bytes;
  }
}
