package zabsim;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.NoConnectionPendingException;
import java.nio.channels.SelectionKey;
import java.nio.channels.UnresolvedAddressException;

/** A channel that connects to a server, as ClientCnxnSocketNIO does. */
final class ClientChannel extends VirtualChannel {

  private boolean isConnected;

  ClientChannel() throws IOException {
    super(Connection.unconnected(), null);
  }

  @Override
  public boolean connect(SocketAddress address) throws IOException {
    if (remote != null) return super.connect(address);
    if (((InetSocketAddress) address).isUnresolved()) throw new UnresolvedAddressException();
    remote = (InetSocketAddress) address;
    connection.beginConnect(VirtualSocket.nameOf(remote), "client", 0);
    return finishConnect();
  }

  /** A failed attempt closes the channel (SocketChannelImpl.finishConnect). */
  @Override
  public boolean finishConnect() throws IOException {
    if (!isOpen()) throw new ClosedChannelException();
    if (remote == null) throw new NoConnectionPendingException();
    if (!isBlocking() && connection.isConnecting()) return false;
    try {
      connection.finishConnect(0);
    } catch (IOException e) {
      close();
      throw e;
    }
    isConnected = true;
    return true;
  }

  @Override
  public int readyOps() {
    if (isConnected) return super.readyOps();
    return connection.isConnecting() ? 0 : SelectionKey.OP_CONNECT;
  }

  @Override
  public boolean isConnected() {
    return isConnected && isOpen();
  }

  @Override
  public boolean isConnectionPending() {
    return remote != null && !isConnected && isOpen();
  }
}
