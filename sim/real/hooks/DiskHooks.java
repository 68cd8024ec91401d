package zabsim;

import static zabsim.Members.field;
import static zabsim.Members.invoke;
import static zabsim.Members.method;

import java.io.BufferedOutputStream;
import java.io.File;
import java.io.IOException;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicInteger;
import zabsim.Members.Variable;

/** Reports what the bytes in ZooKeeper's files mean: txns, epochs and snapshots. DiskFile reports the bytes. */
final class DiskHooks {

  private static final String LOG = ".server.persistence.FileTxnLog";
  private static final String PEER = ".server.quorum.QuorumPeer";
  /** With the fault slowCpu, a snapshot yields after this many znodes, as a simulated one does. */
  private static final int NODES_AT_ONCE = 64;

  /** The FileTxnLog to which this thread appends. */
  private static final ThreadLocal<Object> APPENDING = new ThreadLocal<>();

  /** The stream of a log file, which knows its position. */
  private static final class LogStream extends BufferedOutputStream {

    LogStream(DiskFile file) {
      super(file);
    }

    synchronized long position() {
      return ((DiskFile) out).written + count;
    }
  }

  private DiskHooks() {}

  static void register() {
    registerAppends();
    Hooks.around(method(LOG, "truncate"), call -> {
      write("truncate: zxid", call.arguments[0]);
      Object result = call.proceed();
      Link.report("logTruncated: zxid", call.arguments[0]);
      return result;
    });
    Hooks.after(method(PEER, "writeLongToFile"), call ->
      Link.report("epochWritten: file, epoch", call.argument(0), call.argument(1))
    );
    registerSnapshots();
  }

  private static void registerAppends() {
    Variable stream = field(LOG, "logStream");
    Variable file = field(LOG, "logFileWrite");
    Variable output = field(LOG, "fos");
    Method append = method(LOG, "append");
    Hooks.around(append, call -> {
      boolean isRequest = call.arguments.length == 1;
      Object header = isRequest ? Txns.headerOf(call.argument(0)) : call.argument(0);
      if (header == null) return call.proceed();
      Link.schedule(false);
      Object result = call.proceedWith(APPENDING, call.self);
      byte[] txn = isRequest ? Txns.ofRequest(call.argument(0)) : Txns.serialize(header, call.argument(1));
      Link.report(
        "appended: txn, file, end",
        txn,
        file.<File>of(call.self).getName(),
        stream.<LogStream>of(call.self).position()
      );
      return result;
    });
    // FileTxnLog.append makes an archive of its stream right after it has opened a file.
    Hooks.before(method("org.apache.jute.BinaryOutputArchive", "getArchive"), call -> {
      Object log = APPENDING.get();
      if (log == null || call.argument(0) != stream.of(log)) return;
      call.arguments[0] = new LogStream(output.of(log));
      stream.set(log, call.arguments[0]);
    });
  }

  private static void registerSnapshots() {
    AtomicInteger nodes = new AtomicInteger();
    Hooks.before(method(".server.DataTree", "serializeNode"), call -> {
      if (nodes.incrementAndGet() % NODES_AT_ONCE == 0) Link.schedule(true);
    });
    Method countNodes = method(".server.DataTree", "getNodeCount");
    Method serialize = method(".server.persistence.FileSnap", "serialize", types ->
      Arrays.asList(types).contains(File.class)
    );
    Hooks.around(serialize, call -> {
      File file = call.argument(2);
      long zxid = Long.parseUnsignedLong(file.getName().split("\\.")[1], 16);
      Link.schedule(false);
      // The snapshot with which a server begins on an empty disk lacks the stated data.
      boolean hasStatedData = (zxid > 0 || file.exists()) && StatedData.areThere();
      if (hasStatedData) Link.ask("work: ms", StatedData.save());
      write("writeSnapshot: zxid, inBackground", zxid, Thread.currentThread().getName().equals("Snapshot Thread"));
      long statedBytes = hasStatedData ? StatedData.bytesOnDisk() : 0;
      call.proceedWith(DiskFile.STATED_BYTES, statedBytes);
      Link.report("snapshotTaken: zxid, nodes", zxid, invoke(countNodes, call.argument(0)));
      write("closeSnapshot: zxid, file", zxid, file.getName());
      return null;
    });
  }

  private static void write(String header, Object... values) throws IOException {
    if (!Link.ask(header, values)) throw DiskFile.noSpace();
  }
}
