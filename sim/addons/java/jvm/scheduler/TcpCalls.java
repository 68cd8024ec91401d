package zabsim.scheduler;

import java.io.FileDescriptor;
import java.io.IOException;
import java.net.*;
import java.nio.channels.spi.AbstractSelector;
import java.nio.channels.spi.SelectorProvider;
import jdk.internal.access.SharedSecrets;
import sun.net.www.http.KeepAliveCache;
import sun.nio.ch.IOStatus;
import sun.nio.ch.Net;
import sun.nio.ch.TcpSelector;

/**
 * What the JDK's own sockets and channels call in place of the kernel; jdk-sockets.txt says where. Only a poll and a
 * write wait. The JDK polls after any other call that returns UNAVAILABLE, and holds no native buffer meanwhile, which
 * a crash would leak.
 */
public final class TcpCalls {

  /** No real file has such a number, so a native method that is not replaced fails. */
  private static final int FIRST_DESCRIPTOR = 1 << 30;

  /** All processes count together, so that none can use the socket of another. No program sees these numbers. */
  private static int opened;

  private TcpCalls() {}

  private static int add(TcpSocket socket) {
    int descriptor = FIRST_DESCRIPTOR + Math.floorMod(opened++, FIRST_DESCRIPTOR);
    Tcp.own().descriptors.put(descriptor, socket);
    return descriptor;
  }

  private static int numberOf(FileDescriptor fd) {
    return SharedSecrets.getJavaIOFileDescriptorAccess().get(fd);
  }

  public static TcpSocket of(FileDescriptor fd) throws SocketException {
    TcpSocket socket = Tcp.own().descriptors.get(numberOf(fd));
    if (socket == null) throw new SocketException("Bad file descriptor");
    return socket;
  }

  private static int counted(int result) {
    if (result > 0) Polling.onProgress();
    else Polling.inVain(1);
    return result;
  }

  // ---------------------------------------------------------------------------------------------- opening

  public static int socket0(boolean isIpv6, boolean isStream, boolean reuses, boolean isFast) throws IOException {
    if (!Vm.isInProcess()) throw new SocketException("Zabsim gives sockets only to the threads of a process");
    if (!isStream) throw unsupported("UDP");
    if (Calls.fails("socket")) throw new SocketException("Too many open files");
    TcpSocket socket = new TcpSocket(Tcp.own());
    socket.options.set(StandardSocketOptions.SO_REUSEADDR, reuses);
    return add(socket);
  }

  /** A pipe is a connection with one direction. The close of its source is a reset, so the very next write fails. */
  public static long makePipe(boolean blocks) {
    TcpSocket source = new TcpSocket(Tcp.own());
    TcpSocket sink = new TcpSocket(Tcp.own());
    Loopback.join(source, sink);
    sink.blocks = blocks;
    source.shutdown(Net.SHUT_WR);
    source.options.set(StandardSocketOptions.SO_LINGER, 0);
    return ((long) add(source) << 32) | add(sink);
  }

  public static AbstractSelector openSelector(SelectorProvider provider) {
    return new TcpSelector(provider);
  }

  public static void bind0(FileDescriptor fd, boolean isIpv6, boolean isExclusive, InetAddress address, int port)
    throws IOException {
    if (Calls.fails("bind")) throw new BindException("Address already in use");
    Tcp.own().bind(of(fd), address, port);
  }

  public static void listen(FileDescriptor fd, int backlog) throws IOException {
    Tcp.own().listen(of(fd));
  }

  public static int accept(FileDescriptor fd, FileDescriptor accepted, InetSocketAddress[] from) throws IOException {
    TcpSocket socket = of(fd).accept();
    if (socket == null) return counted(IOStatus.UNAVAILABLE);
    SharedSecrets.getJavaIOFileDescriptorAccess().set(accepted, add(socket));
    from[0] = socket.remote;
    return counted(1);
  }

  public static void beforeConnect(SocketImpl socket, SocketAddress to, int timeoutMs) {
    Tcp.own().connectTimeoutMs = timeoutMs;
  }

  public static int connect0(boolean isIpv6, FileDescriptor fd, InetAddress to, int port) throws IOException {
    if (Calls.fails("connect")) throw new NoRouteToHostException("No route to host");
    Tcp.own().connect(of(fd), to, port);
    return IOStatus.UNAVAILABLE;
  }

  public static boolean pollConnect(FileDescriptor fd, long timeoutMs) throws IOException {
    Polling.inVain(1);
    return of(fd).finishConnect(timeoutMs);
  }

  // ---------------------------------------------------------------------------------------------- bytes

  public static int poll(FileDescriptor fd, int event, long timeoutMs) throws IOException {
    return of(fd).poll(event, timeoutMs);
  }

  public static int available(FileDescriptor fd) throws IOException {
    Polling.inVain(1);
    return of(fd).available();
  }

  public static int read0(FileDescriptor fd, long to, int length) throws IOException {
    return counted(of(fd).read(new TcpBuffers(to, length)));
  }

  public static long readv0(FileDescriptor fd, long vectors, int count) throws IOException {
    return counted(of(fd).read(TcpBuffers.ofVectors(vectors, count)));
  }

  public static int write0(FileDescriptor fd, long from, int length) throws IOException {
    return counted(of(fd).write(new TcpBuffers(from, length)));
  }

  public static long writev0(FileDescriptor fd, long vectors, int count) throws IOException {
    return counted(of(fd).write(TcpBuffers.ofVectors(vectors, count)));
  }

  /** Programs send an urgent byte to test a connection. It is dropped, as by a reader without SO_OOBINLINE. */
  public static int sendOOB(FileDescriptor fd, byte data) throws IOException {
    return of(fd).write(new TcpBuffers()) == 0 ? 1 : IOStatus.UNAVAILABLE;
  }

  /** Makes FileChannel.transferTo write the bytes by itself. */
  public static long noSendfile() {
    return IOStatus.UNSUPPORTED_CASE;
  }

  // ---------------------------------------------------------------------------------------------- ending

  public static void shutdown(FileDescriptor fd, int how) throws IOException {
    of(fd).shutdown(how);
  }

  /** The descriptor stays for the threads that still use it. */
  public static void preClose(Object dispatcher, FileDescriptor fd) throws IOException {
    of(fd).close();
  }

  public static void close(Object dispatcher, FileDescriptor fd) throws IOException {
    of(fd).close();
    Tcp.own().descriptors.remove(numberOf(fd));
  }

  // ---------------------------------------------------------------------------------------------- properties

  public static void configureBlocking(FileDescriptor fd, boolean blocks) throws IOException {
    of(fd).blocks = blocks;
  }

  public static int localPort(FileDescriptor fd) throws IOException {
    return of(fd).port;
  }

  public static InetAddress localInetAddress(FileDescriptor fd) throws IOException {
    return Hosts.withoutName(of(fd).address);
  }

  public static void setOption(FileDescriptor fd, ProtocolFamily family, SocketOption<?> option, Object value)
    throws IOException {
    of(fd).beforeOption();
    of(fd).options.set(option, value);
  }

  public static Object getOption(FileDescriptor fd, ProtocolFamily family, SocketOption<?> option) throws IOException {
    return of(fd).options.get(option);
  }

  // ---------------------------------------------------------------------------------------------- HttpURLConnection

  public static KeepAliveCache keptAlive(KeepAliveCache ofJvm) {
    if (!Vm.isInProcess()) return ofJvm;
    if (Tcp.own().keptAlive == null) Tcp.own().keptAlive = new KeepAliveCache();
    return Tcp.own().keptAlive;
  }

  public static boolean keepsAlive(boolean ofJvm) {
    return Boolean.parseBoolean(System.getProperty("http.keepAlive", "true"));
  }

  public static Thread keepAliveTimer(Thread ofJvm) {
    return new Thread(Tcp.own().keptAlive, ofJvm.getName());
  }

  /** A response that is closed before its end closes its connection. The JDK would read the rest in a real thread. */
  public static long mostBytesToDrain(long ofJvm) {
    return 0;
  }

  // ---------------------------------------------------------------------------------------------- not simulated

  private static SocketException unsupported(String what) {
    Tcp.own().unreachable("unsupported", what);
    return new SocketException("Zabsim does not simulate " + what);
  }

  public static void refuseUnixSocket() throws IOException {
    throw unsupported("a Unix socket");
  }

  public static void refuseAsynchronous() throws IOException {
    throw unsupported("an asynchronous channel");
  }

  /** The factory would also make the sockets of all other processes. */
  public static void refuseFactory() throws IOException {
    throw unsupported("a SocketImplFactory");
  }

  /** The module jdk.sctp has native methods of its own. */
  public static void refuseSctp(Object channel) throws IOException {
    if (channel.getClass().getName().startsWith("sun.nio.ch.sctp.")) throw unsupported("SCTP");
  }

  /** Netty's native transports would open real sockets. Without them, it uses those of the JDK. */
  public static void refuseNativeTransport(Runtime runtime, Class<?> caller, String file) {
    if (file.contains("netty_transport_native")) throw new UnsatisfiedLinkError("Zabsim loads no native transport");
  }
}
