package zabsim;

import java.io.File;
import java.io.FileDescriptor;
import java.io.FileNotFoundException;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * A file that ZooKeeper writes. Weaver puts this class in place of FileOutputStream, and the static methods in place
 * of those of the JDK. So Zabsim knows what the code has really written, synced and renamed, whatever it meant to do.
 * No sync reaches the disk of this machine: the plan's disk decides how long it takes, and whether it fails.
 */
public final class DiskFile extends FileOutputStream {

  private static final int BLOCK = 4096;
  private static final boolean FORCES_SYNC = !"no".equals(System.getProperty("zookeeper.forceSync"));
  /** The open files of the data folder. Others, such as the dynamic configuration, are durable at once. */
  private static final List<DiskFile> OPEN = new CopyOnWriteArrayList<>();

  /** The disk is full, or fails. */
  static volatile boolean refusesData;
  /** What the stated data add to the snapshot that this thread writes. */
  static final ThreadLocal<Long> STATED_BYTES = ThreadLocal.withInitial(() -> 0L);

  private final String name;
  private final boolean isLog;
  /** The bytes that the kernel has, and those that it had at the last flush. */
  volatile long written;
  private long flushed;

  public DiskFile(File file) throws FileNotFoundException {
    super(beforeCreating(file));
    name = file.getName();
    isLog = isData(file) && name.startsWith("log.");
    if (isData(file)) OPEN.add(this);
  }

  private static boolean isData(File file) {
    return file.getParentFile() != null && file.getParentFile().getName().equals("version-2");
  }

  private static File beforeCreating(File file) {
    if (isData(file)) Link.ask("createFile: file, replaces", file.getName(), file.exists());
    return file;
  }

  @Override
  public void write(int one) throws IOException {
    write(new byte[] { (byte) one });
  }

  @Override
  public void write(byte[] bytes) throws IOException {
    write(bytes, 0, bytes.length);
  }

  /** A write to the log that fails may still fill the block that the file already has, as in a file system. */
  @Override
  public void write(byte[] bytes, int offset, int length) throws IOException {
    boolean fails = isLog && refusesData;
    int room = (int) (-written & (BLOCK - 1));
    int count = !fails ? length : room < length ? room : 0;
    super.write(bytes, offset, count);
    written += count;
    if (isLog) Link.report("written: file, end", name, written);
    if (!fails) return;
    Link.report("writeFailed: write", "log");
    throw noSpace();
  }

  /** With forceSync=no, the page cache is all that ZooKeeper waits for. */
  @Override
  public void flush() throws IOException {
    if (isLog && !FORCES_SYNC && written > flushed) sync();
    flushed = written;
  }

  @Override
  public void close() throws IOException {
    OPEN.remove(this);
    super.close();
  }

  private void sync() throws IOException {
    if (!Link.ask("sync: file, bytes", name, written + STATED_BYTES.get())) throw noSpace();
  }

  /** If the channel is closed or the thread was interrupted, `size` throws what a real force would. */
  public static void force(FileChannel channel, boolean withMetadata) throws IOException {
    if (!channel.isOpen() || Thread.currentThread().isInterrupted()) channel.size();
    for (DiskFile file : OPEN) if (file.getChannel() == channel) file.sync();
  }

  public static void sync(FileDescriptor descriptor) throws IOException {
    for (DiskFile file : OPEN) if (file.getFD() == descriptor) file.sync();
  }

  public static boolean renameTo(File from, File to) {
    if (isData(from)) Link.ask("rename: file, to", from.getName(), to.getName());
    return from.renameTo(to);
  }

  static IOException noSpace() {
    return new IOException("No space left on device");
  }
}
