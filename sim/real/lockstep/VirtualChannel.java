package zabsim;

import java.io.IOException;
import java.net.*;
import java.nio.ByteBuffer;
import java.nio.channels.*;
import java.util.Set;

/** The connection of a client, as ZooKeeper's NIO code sees it. */
class VirtualChannel extends SocketChannel implements VirtualSelector.Selectable {

  private static final InetSocketAddress LOCAL = new InetSocketAddress(InetAddress.getLoopbackAddress(), 2181);

  /** A server has one client port. No client reaches a port that it opens beside that one. */
  static final class Port extends ServerSocketChannel implements VirtualSelector.Selectable {

    private static Port ofClients;

    private final Backlog<VirtualChannel> backlog = new Backlog<>();
    private Runnable onChange = () -> {};

    private final ServerSocket socket = new ServerSocket() {
      @Override
      public void bind(SocketAddress address, int backlog) {}

      @Override
      public InetAddress getInetAddress() {
        return LOCAL.getAddress();
      }

      @Override
      public int getLocalPort() {
        return LOCAL.getPort();
      }

      @Override
      public SocketAddress getLocalSocketAddress() {
        return LOCAL;
      }

      @Override
      public boolean isClosed() {
        return !isOpen();
      }

      @Override
      public void close() throws IOException {
        Port.this.close();
      }
    };

    Port() throws IOException {
      super(null);
      if (ofClients == null || !ofClients.isOpen()) ofClients = this;
    }

    static void onConnection(Connection connection, InetSocketAddress from) throws IOException {
      ofClients.backlog.add(new VirtualChannel(connection, from));
      ofClients.onChange.run();
    }

    @Override
    public int readyOps() {
      return backlog.isEmpty() ? 0 : SelectionKey.OP_ACCEPT;
    }

    @Override
    public void onChange(Runnable action) {
      onChange = action;
    }

    @Override
    public SocketChannel accept() throws IOException {
      if (!isOpen()) throw new ClosedChannelException();
      if (!isBlocking() && backlog.isEmpty()) return null;
      SocketChannel accepted = backlog.take(0);
      if (accepted == null) throw new AsynchronousCloseException();
      return accepted;
    }

    @Override
    public ServerSocket socket() {
      return socket;
    }

    @Override
    public SocketAddress getLocalAddress() {
      return LOCAL;
    }

    @Override
    public ServerSocketChannel bind(SocketAddress address, int backlog) {
      return this;
    }

    @Override
    public <T> ServerSocketChannel setOption(SocketOption<T> name, T value) {
      return this;
    }

    @Override
    public <T> T getOption(SocketOption<T> name) {
      throw new UnsupportedOperationException(name.name());
    }

    @Override
    public Set<SocketOption<?>> supportedOptions() {
      return Set.of();
    }

    @Override
    protected void implCloseSelectableChannel() throws IOException {
      if (this == ofClients) Link.report("unlisten");
      backlog.close();
    }

    @Override
    protected void implConfigureBlocking(boolean blocks) {}
  }

  final Connection connection;
  /** Null until a ClientChannel connects. */
  InetSocketAddress remote;
  private final Socket socket = new Socket(new VirtualSocket()) {
    @Override
    public InetAddress getInetAddress() {
      return remote == null ? null : remote.getAddress();
    }

    @Override
    public SocketAddress getRemoteSocketAddress() {
      return remote;
    }

    /** ZooKeeper closes the socket right after these two. */
    @Override
    public void shutdownInput() {}

    @Override
    public void shutdownOutput() {}

    @Override
    public void close() throws IOException {
      VirtualChannel.this.close();
    }
  };

  VirtualChannel(Connection connection, InetSocketAddress remote) throws IOException {
    super(null);
    this.connection = connection;
    this.remote = remote;
  }

  @Override
  public int readyOps() {
    return (connection.isReadable() ? SelectionKey.OP_READ : 0) | (connection.isFull() ? 0 : SelectionKey.OP_WRITE);
  }

  @Override
  public void onChange(Runnable action) {
    connection.onChange = action;
  }

  @Override
  public int read(ByteBuffer to) throws IOException {
    if (!isOpen()) throw new ClosedChannelException();
    if (!to.hasRemaining() || (!isBlocking() && connection.wouldWait())) return 0;
    byte[] bytes = new byte[to.remaining()];
    int count = connection.read(bytes, 0, bytes.length, 0);
    if (count > 0) to.put(bytes, 0, count);
    return count;
  }

  @Override
  public int write(ByteBuffer from) throws IOException {
    if (!isOpen()) throw new ClosedChannelException();
    if (!from.hasRemaining() || (!isBlocking() && connection.isFull())) return 0;
    byte[] bytes = new byte[isBlocking() ? from.remaining() : Connection.drawPart(from.remaining())];
    from.get(bytes);
    connection.write(bytes, 0, bytes.length);
    return bytes.length;
  }

  @Override
  public long read(ByteBuffer[] to, int offset, int length) throws IOException {
    for (int index = offset; index < offset + length; index++) if (to[index].hasRemaining()) return read(to[index]);
    return 0;
  }

  @Override
  public long write(ByteBuffer[] from, int offset, int length) throws IOException {
    long count = 0;
    for (int index = offset; index < offset + length; index++) {
      count += write(from[index]);
      if (from[index].hasRemaining()) break;
    }
    return count;
  }

  @Override
  protected void implCloseSelectableChannel() {
    connection.close();
  }

  @Override
  public Socket socket() {
    return socket;
  }

  @Override
  public SocketAddress getRemoteAddress() {
    return remote;
  }

  @Override
  public SocketAddress getLocalAddress() {
    return LOCAL;
  }

  // ---------------------------------------------------------------------------------------------- without an effect

  @Override
  public SocketChannel bind(SocketAddress address) {
    throw new AlreadyBoundException();
  }

  @Override
  public boolean connect(SocketAddress address) throws IOException {
    throw new AlreadyConnectedException();
  }

  @Override
  public boolean finishConnect() throws IOException {
    return true;
  }

  @Override
  public boolean isConnected() {
    return isOpen();
  }

  @Override
  public boolean isConnectionPending() {
    return false;
  }

  @Override
  public SocketChannel shutdownInput() {
    return this;
  }

  @Override
  public SocketChannel shutdownOutput() {
    return this;
  }

  @Override
  public <T> SocketChannel setOption(SocketOption<T> name, T value) {
    return this;
  }

  @Override
  public <T> T getOption(SocketOption<T> name) {
    throw new UnsupportedOperationException(name.name());
  }

  @Override
  public Set<SocketOption<?>> supportedOptions() {
    return Set.of();
  }

  @Override
  protected void implConfigureBlocking(boolean blocks) {}
}
