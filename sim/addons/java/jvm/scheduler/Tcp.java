package zabsim.scheduler;

import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import sun.net.www.http.KeepAliveCache;

/** The network of one process. It decides where a connection leads: into the process, onto the wire, or nowhere. */
public final class Tcp {

  /** The size of a socket's buffer for each direction. Linux begins with this one for received bytes (tcp_rmem). */
  static final int BUFFER = 128 * 1024;
  /** A program that scans addresses must not fill the report. */
  private static final int MAX_UNREACHABLE = 20;
  /** A refusal counts as so many calls in vain, because its exception is costly. */
  private static final int POLLS_PER_REFUSAL = 100;

  public final Hosts hosts;
  public Wire wire = new ProcessWire(this);

  final Machine machine = Machine.current();
  final TcpPorts ports = new TcpPorts();
  final Map<Integer, TcpSocket> descriptors = new HashMap<>();
  /** The idle connections of HttpURLConnection. Null until it needs them. */
  KeepAliveCache keptAlive;
  /** The timeout of the Socket.connect that is about to reach `connect`. */
  int connectTimeoutMs;

  private final Set<String> unreachable = new HashSet<>();

  /** All processes of a run must get the same hosts in the same order, which decides their addresses. */
  public Tcp(String name, String[] hosts) {
    this.hosts = new Hosts(name, hosts);
  }

  /** A process that has not set Machine.tcp is alone in its network. */
  public static Tcp own() {
    Machine machine = Machine.current();
    if (machine.tcp == null) machine.tcp = new Tcp("process", new String[0]);
    return machine.tcp;
  }

  void bind(TcpSocket socket, InetAddress address, int port) throws BindException {
    if (!wire.takesAllAddresses()) {
      if (!hosts.isLocal(address)) throw new BindException("Cannot assign requested address");
      ports.checkFree(socket, address, port);
    }
    ports.add(socket, Hosts.withoutName(address), port);
  }

  void listen(TcpSocket socket) throws BindException {
    if (!wire.takesAllAddresses()) ports.checkFree(socket, socket.address, socket.port);
    socket.listen();
  }

  /** Another host may have a loopback address, as the servers of an ensemble on localhost do. */
  void connect(TcpSocket socket, InetAddress to, int port) throws IOException {
    int timeoutMs = connectTimeoutMs;
    connectTimeoutMs = 0;
    if (socket.port == 0) ports.add(socket, socket.address, 0);
    if (socket.address.isAnyLocalAddress()) socket.address = hosts.sourceFor(to);
    TcpSocket listener = hosts.isLocal(to) ? ports.listenerAt(to, port) : null;
    boolean isOnWire = wire.takesAllAddresses() || (listener == null && hosts.isOther(to));
    if (isOnWire) wire.connect(socket, new InetSocketAddress(to, port), timeoutMs);
    else if (listener == null) refuse(socket, new InetSocketAddress(to, port));
    else {
      TcpSocket accepted = new TcpSocket(this);
      Loopback.join(socket, accepted);
      listener.offer(accepted, Hosts.withoutName(to), new InetSocketAddress(socket.address, socket.port));
    }
  }

  private void refuse(TcpSocket socket, InetSocketAddress to) {
    String host = to.getHostString().contains(":") ? "[" + to.getHostString() + "]" : to.getHostString();
    unreachable(hosts.isLocal(to.getAddress()) ? "nobodyListens" : "foreign", host + ":" + to.getPort());
    socket.on("refused");
    Polling.inVain(POLLS_PER_REFUSAL);
  }

  /** `why` is foreign, nobodyListens, unknownHost or unsupported. A process reports each address once. */
  void unreachable(String why, String address) {
    if (unreachable.size() >= MAX_UNREACHABLE || !unreachable.add(address)) return;
    wire.onUnreachable(why, address, Outside.place());
  }
}
