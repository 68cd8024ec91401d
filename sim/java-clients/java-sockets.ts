import { type ConnectionId, connectionId, type Sid } from '../../protocol/ids.ts';
import { JuteReader } from '../../protocol/wire/jute-reader.ts';
import type { News } from '../plan/client-code.ts';
import type { CodeAction } from '../plan/client-plan.ts';
import type { Command } from '../plan/real-recording.ts';
import { ExternalConnection } from '../process/external/external-connection.ts';
import { ServerStats } from '../process/external/server-stats.ts';
import { commandLine } from '../real/server-files.ts';
import type { Origin } from './curator/history.ts';

export type SocketReport =
  | { readonly type: 'unreachable' }
  | ({ readonly id: ConnectionId } & (
      | { readonly type: 'connect'; readonly address: string }
      | { readonly type: 'send'; readonly bytes: string }
      | { readonly type: 'flush' | 'close' | 'listen' | 'unlisten' | 'full' | 'room' | 'shutdown' }
    ));

export const isSocketReport = (report: { readonly type: string }): report is SocketReport =>
  'id' in report || report.type === 'unreachable';

interface JavaSocketsInit {
  readonly name: string;
  /** All servers by their client addresses. */
  readonly servers: ReadonlyMap<string, Sid>;
  /** The names of all Java clients, which are their host names. */
  readonly peers: readonly string[];
  /** Passes a command to the process, which reads it in its next turn. */
  readonly tell: (command: string) => void;
  readonly act: (action: CodeAction) => void;
  readonly error: (reason: string) => Error;
}

/** The sockets of the Java processes of one client. Their reports become actions, and news becomes commands. */
export class JavaSockets {
  readonly #init: JavaSocketsInit;
  readonly #sockets = new Map<number, ExternalConnection>();
  readonly #originOfXid = new Map<number, Origin>();
  readonly #originOfFrame = new WeakMap<Uint8Array, Origin | undefined>();

  constructor(init: JavaSocketsInit) {
    this.#init = init;
  }

  onStarted(): void {
    this.#sockets.clear();
    this.#originOfXid.clear();
  }

  onOrigin(xid: number, origin: Origin): void {
    this.#originOfXid.set(xid, origin);
  }

  originOf(frame: Uint8Array): Origin | undefined {
    return this.#originOfFrame.get(frame);
  }

  /** Whether the news is about a connection that the process has closed. It then needs no turn. */
  isStale(news: News): boolean {
    return 'connection' in news && !this.#sockets.has(news.connection);
  }

  /** News that is not about a socket is ignored. */
  deliver(news: News): void {
    if (news.type === 'peer') this.#init.tell(news.command);
    if (news.type === 'connected') this.#send('connected', connectionId(news.connection));
    if (news.type === 'received') this.#sockets.get(news.connection)?.onPacket(news.packet);
    if (news.type !== 'disconnected') return;
    // A connection that ends before its first request was refused or reset.
    const isNew = this.#sockets.get(news.connection)?.isNew === true;
    this.#send(isNew ? 'reset' : 'closed', connectionId(news.connection));
    this.#sockets.delete(news.connection);
  }

  #send(...command: Command): void {
    this.#init.tell(commandLine(command));
  }

  onReport(report: SocketReport): void {
    if (
      report.type === 'unreachable' ||
      report.type === 'full' ||
      report.type === 'room' ||
      report.type === 'shutdown'
    )
      return;
    const { id: connection } = report;
    const text = 'address' in report ? report.address : 'bytes' in report ? report.bytes : '';
    const isToPeer =
      report.type === 'connect'
        ? !this.#init.servers.has(text) && this.#init.peers.includes(text.slice(0, text.lastIndexOf(':')))
        : report.type.endsWith('listen') || !this.#sockets.has(connection);
    if (isToPeer) this.#init.act({ do: 'peer', call: report.type, id: connection, text });
    else if (report.type === 'connect') this.#connect(connection, report.address);
    else if (report.type === 'send')
      this.#sockets.get(connection)?.onBytes(Buffer.from(report.bytes, 'base64'));
    else if (report.type === 'flush') this.#send('writable', connection);
    else if (this.#sockets.delete(connection)) this.#init.act({ do: 'disconnect', connection });
  }

  #connect(connection: ConnectionId, address: string): void {
    const sid = this.#init.servers.get(address);
    if (sid === undefined)
      throw this.#init.error(
        `it connects to ${address}, but a run has only its servers; take those from Sim.connectString(), or from {connectString} in \`args\``,
      );
    this.#init.act({ do: 'connect', connection, sid, isFurther: this.#sockets.size > 0 });
    const socket = {
      host: this.#init.name,
      write: (bytes: Uint8Array) => this.#send('data', connection, bytes),
      end: () => this.#init.act({ do: 'disconnect', connection }),
    };
    const packets = new ExternalConnection(connection, socket, {
      sid,
      stats: new ServerStats(),
      clock: () => 0,
      perform: (input) => {
        if ('frame' in input) this.#sendFrame(connection, Uint8Array.from(input.frame));
      },
      answerFourLetterWord: (word) => {
        throw this.#init.error(
          `it sends the command ${word}, which only \`zabsim serve\` and \`hunt\` answer`,
        );
      },
    });
    this.#sockets.set(connection, packets);
  }

  #sendFrame(connection: number, frame: Uint8Array): void {
    const xid = new JuteReader(frame).int();
    this.#originOfFrame.set(frame, this.#originOfXid.get(xid));
    this.#originOfXid.delete(xid);
    this.#init.act({ do: 'send', connection, frame });
  }
}
