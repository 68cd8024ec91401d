package zabsim;

import static zabsim.Members.field;
import static zabsim.Members.invoke;
import static zabsim.Members.method;

import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import zabsim.Members.Variable;

/**
 * ZooKeeper serves clients with NIO. In lockstep, its channels are virtual. In real time, its client port is a free
 * port on loopback, and each connection from the simulated network is bridged to that port.
 */
final class ClientHooks {

  private static final String FACTORY = ".server.NIOServerCnxnFactory";
  private static final String CNXN = ".server.NIOServerCnxn";
  /** Has the process id and the real client port, so that a real client can take part in a round. */
  private static final String PORT_FILE = "client-port";
  static final int VIRTUAL_PORT = 2181;
  /** These two are set with the hooks, because a wire uses this class also without ZooKeeper. */
  private static Variable identities;
  private static Constructor<?> identity;

  private static final class Bridge {

    final int id;
    final String host;

    Bridge(int id, String host) {
      this.id = id;
      this.host = host;
    }
  }

  /** By the address from which ZooKeeper sees them come. */
  private static final Map<Object, Bridge> BRIDGES = new ConcurrentHashMap<>();
  private static final List<String> HOSTS = new ArrayList<>();
  private static final Set<Object> THROTTLED = ConcurrentHashMap.newKeySet();
  private static final ThreadLocal<Boolean> IS_CONNECTING = ThreadLocal.withInitial(() -> false);
  private static volatile int port;

  private ClientHooks() {}

  static void register() {
    Method localPort = method(FACTORY, "int getLocalPort()");
    Method configure = method(
      FACTORY,
      "void configure(InetSocketAddress, int, int, boolean)",
      "void configure(InetSocketAddress, int, boolean)",
      "void configure(InetSocketAddress, int)"
    );
    Hooks.around(configure, call -> {
      call.arguments[0] = new InetSocketAddress("127.0.0.1", Clock.IS_VIRTUAL ? VIRTUAL_PORT : 0);
      call.proceed();
      port = invoke(localPort, call.self);
      return null;
    });
    // Differs: the client port stays when a reconfiguration names another one.
    if (Members.since(5)) Hooks.around(method(FACTORY, "void reconfigure(InetSocketAddress)"), call -> null);
    Hooks.after(method(FACTORY, "void start()"), call -> {
      if (!Clock.IS_VIRTUAL) Files.writeString(Path.of(PORT_FILE), ProcessHandle.current().pid() + " " + port);
      Link.report("listen: channel", "client");
    });
    registerConnections();
    registerStandIns();
    registerThrottling();
    NettyHooks.register();
    try {
      if (Members.since(7)) registerDemand();
    } catch (Members.Misfit | NoClassDefFoundError patched) {
      // Such a build still runs. It demands a login of every client.
    }
  }

  /** Only Java clients can log in, so a server that demands it makes an exception for all others. */
  private static void registerDemand() {
    Method remote = method(".server.ServerCnxn", "InetSocketAddress getRemoteSocketAddress()");
    Hooks.around(method(".server.AuthenticationHelper", "boolean isCnxnAuthenticated(ServerCnxn)"), call -> {
      String javaHosts = System.getProperty("zabsim.javaHosts");
      Bridge bridge = javaHosts == null ? null : bridgeOf(invoke(remote, call.arguments[0]));
      return bridge != null && !List.of(javaHosts.split(",")).contains(bridge.host) ? true : call.proceed();
    });
  }

  /** A password and its stand-in match each other's digests, as they do in `isSameUser` of protocol/auth. */
  private static void registerStandIns() {
    Method scheme = method(".data.Id", "String getScheme()");
    Method name = method(".data.Id", "String getId()");
    Hooks.after(method(".server.ServerCnxn", "void addAuthInfo(Id)"), call -> {
      String superDigest = System.getProperty("zookeeper.DigestAuthenticationProvider.superDigest");
      if (superDigest == null || !"digest".equals(invoke(scheme, call.arguments[0]))) return;
      if (standsFor(superDigest, invoke(name, call.arguments[0]))) {
        identities.<Collection<Object>>of(call.self).add(identity.newInstance("super", ""));
      }
    });
    // DigestAuthenticationProvider can't be hooked: since 3.9, reflection on it needs the optional servlet API.
    Method checkAcl = Members.since(6)
      ? method(".server.ZooKeeperServer", "void checkACL(ServerCnxn, List, int, List, String, List)")
      : method(".server.PrepRequestProcessor", "void checkACL(ZooKeeperServer, List, int, List)");
    Method grantee = method(".data.ACL", "Id getId()");
    Hooks.before(checkAcl, call -> {
      List<Object> acl = call.argument(1);
      List<Object> own = call.argument(3);
      if (acl == null || own == null) return;
      List<Object> all = new ArrayList<>(own);
      for (Object entry : acl) {
        Object granted = invoke(grantee, entry);
        if (!"digest".equals(invoke(scheme, granted))) continue;
        String inAcl = invoke(name, granted);
        for (Object id : own) {
          if (!"digest".equals(invoke(scheme, id))) continue;
          String digest = invoke(name, id);
          if (standsFor(digest, inAcl) || standsFor(inAcl, digest)) all.add(granted);
        }
      }
      call.arguments[3] = all;
    });
  }

  private static boolean standsFor(String digestOfStandIn, String digest) throws NoSuchAlgorithmException {
    String user = digest.substring(0, digest.indexOf(':') + 1);
    String standIn = user + "stand-in-" + Integer.toHexString(ByteBuffer.wrap(sha1(digest)).getChar());
    return digestOfStandIn.equals(user + Base64.getEncoder().encodeToString(sha1(standIn)));
  }

  private static byte[] sha1(String text) throws NoSuchAlgorithmException {
    return MessageDigest.getInstance("SHA-1").digest(text.getBytes(StandardCharsets.UTF_8));
  }

  private static void registerConnections() {
    identities = field(".server.ServerCnxn", "authInfo");
    identity = Members.constructor(".data.Id", String.class, String.class);
    Variable socket = field(CNXN, "sock");
    Method createConnection = method(
      FACTORY,
      "NIOServerCnxn createConnection(SocketChannel, SelectionKey, SelectorThread)",
      "NIOServerCnxn createConnection(SocketChannel, SelectionKey)"
    );
    Hooks.around(createConnection, call -> {
      Object cnxn = call.proceed();
      identify(cnxn, remoteOf(socket.of(cnxn)));
      return cnxn;
    });
    // Only releases since 3.9 tell a client which txn has fired its watch. The checkers need that for all releases.
    Method sendResponse = method(
      CNXN,
      "int sendResponse(ReplyHeader, Record, String, String, Stat, int)",
      "void sendResponse(ReplyHeader, Record, String, String, Stat, int)",
      "void sendResponse(ReplyHeader, Record, String)"
    );
    Hooks.before(sendResponse, call -> {
      if (isWatchEvent(call)) reportWatch(remoteOf(socket.of(call.self)));
    });
  }

  /** ACLs with the scheme ip must see the simulated host of the client. The identity of its certificate stays. */
  static void identify(Object cnxn, Object remote) throws ReflectiveOperationException {
    Bridge bridge = bridgeOf(remote);
    if (bridge == null) return;
    Collection<Object> ids = identities.of(cnxn);
    ids.remove(identity.newInstance("ip", ((InetSocketAddress) remote).getAddress().getHostAddress()));
    ids.add(identity.newInstance("ip", bridge.host));
  }

  /** The xid does not tell, because a request may have that of watch events (ZOOKEEPER-3253). */
  static boolean isWatchEvent(Hooks.Call sendResponse) {
    Object body = sendResponse.argument(1);
    return body != null && body.getClass().getSimpleName().equals("WatcherEvent");
  }

  static void reportWatch(Object remote) {
    Bridge bridge = bridgeOf(remote);
    if (bridge != null) Link.report("watchFired: id, zxid", bridge.id, TreeHooks.APPLYING.get());
  }

  /** A server also stops reading from a connection while it opens the session. That is no throttling. */
  private static void registerThrottling() {
    Hooks.around(
      method(
        ".server.ZooKeeperServer",
        "void processConnectRequest(ServerCnxn, ConnectRequest)",
        "void processConnectRequest(ServerCnxn, ByteBuffer)"
      ),
      call -> call.proceedWith(IS_CONNECTING, true)
    );
    registerThrottling(CNXN);
  }

  static void registerThrottling(String cnxn) {
    Variable session = field(cnxn, "sessionId");
    Method disableRecv = method(cnxn, "void disableRecv(boolean)", "void disableRecv()");
    Hooks.before(disableRecv, call -> {
      if (!IS_CONNECTING.get() && THROTTLED.add(call.self)) {
        Link.report("throttled: sessionId, isThrottled", sessionId(session.of(call.self)), true);
      }
    });
    Hooks.before(method(cnxn, "void enableRecv()"), call -> {
      if (THROTTLED.remove(call.self)) {
        Link.report("throttled: sessionId, isThrottled", sessionId(session.of(call.self)), false);
      }
    });
  }

  static String sessionId(long id) {
    return "0x" + Long.toHexString(id);
  }

  private static Object remoteOf(SocketChannel channel) {
    return channel.socket().getRemoteSocketAddress();
  }

  private static Bridge bridgeOf(Object address) {
    return address == null ? null : BRIDGES.get(address);
  }

  /** Each host gets a loopback address of its own, because maxClientCnxns counts by address. */
  private static InetAddress addressOf(String host) throws IOException {
    if (!HOSTS.contains(host)) HOSTS.add(host);
    int number = 2 + HOSTS.indexOf(host);
    return InetAddress.getByAddress(new byte[] { 127, 0, (byte) (number >> 8), (byte) number });
  }

  /** In lockstep: returns the address from which ZooKeeper sees this connection come. */
  static InetSocketAddress admit(int id, String host) throws IOException {
    InetSocketAddress from = new InetSocketAddress(addressOf(host), VirtualSocket.portOf(id));
    BRIDGES.put(from, new Bridge(id, host));
    return from;
  }

  /** In real time: bridges the connection to the client port. */
  static void accept(Connection connection, String host) throws IOException {
    InetAddress address = addressOf(host);
    Link.daemon("to-server", () -> {
      try (SocketChannel channel = SocketChannel.open()) {
        bind(channel, address);
        BRIDGES.put(channel.getLocalAddress(), new Bridge(connection.id, host));
        channel.setOption(StandardSocketOptions.TCP_NODELAY, true).connect(new InetSocketAddress("127.0.0.1", port));
        Link.daemon("to-client", () -> copyToClient(channel, connection));
        copyToServer(connection, channel);
      } catch (IOException e) {
        connection.close();
      }
    });
  }

  private static void bind(SocketChannel channel, InetAddress address) throws IOException {
    try {
      channel.bind(new InetSocketAddress(address, 0));
    } catch (IOException onlyOneLoopbackAddress) {
      channel.bind(new InetSocketAddress("127.0.0.1", 0));
    }
  }

  /** If the server has closed the connection, the other thread still copies the server's last replies. */
  private static void copyToServer(Connection connection, SocketChannel channel) throws IOException {
    byte[] bytes = new byte[16 * 1024];
    boolean isOpen = true;
    for (int count; (count = connection.read(bytes, 0, bytes.length, 0)) > 0; ) try {
      if (isOpen) channel.write(ByteBuffer.wrap(bytes, 0, count));
    } catch (IOException closedByServer) {
      isOpen = false;
    }
  }

  private static void copyToClient(SocketChannel channel, Connection connection) {
    ByteBuffer buffer = ByteBuffer.allocate(16 * 1024);
    try {
      while (channel.read(buffer.clear()) > 0) connection.write(buffer.array(), 0, buffer.position());
    } catch (IOException e) {
      // One of the two ends has closed the connection.
    }
    connection.close();
  }
}
