import type { Password, RequestBody } from '../../../protocol/client-packets.ts';
import type { ClientLibrary } from '../../../protocol/client/libraries/client-library.ts';
import { CLIENT_LIBRARIES, type LibraryName } from '../../../protocol/client/libraries/libraries.ts';
import type { SessionId, Sid } from '../../../protocol/ids.ts';
import type { CodeEvent, RefusalEvent } from '../trace/trace-events.ts';
import type { OperationCatalogue, PARTS } from '../catalogues/operations.ts';
import type { FieldsOf } from '../catalogues/parameters.ts';
import type { Distribution } from '../../kernel/distributions.ts';
import type { StreamAction } from '../trace/streams.ts';

/**
 * One address for several servers, as a Service of Kubernetes has.
 * - `headless`: its name resolves to the addresses of all servers.
 * - `balanced`: it has a fixed address of its own, and passes each connection to a server that is ready.
 */
export type ServiceKind = 'headless' | 'balanced';

export interface ClientPlan {
  readonly name: string;
  /** The connect string. The client shuffles it. */
  readonly servers: readonly Sid[];
  /** The connect string has only the address of a service, which stands for `servers`. */
  readonly service?: ServiceKind | undefined;
  /** The chroot in the connect string that user code gets. The paths in `activities` already include it. */
  readonly chroot?: string | undefined;
  readonly sessionTimeoutMs: number;
  /** A client without a session gives up if it reaches no server for this time. If absent, it never does. */
  readonly newSessionTimeoutMs?: number | undefined;
  /** ZooKeeper's Java client if absent. */
  readonly library?: LibraryPlan | undefined;
  /** `synced`: the server catches up with the leader before it answers a read. */
  readonly reads: 'local' | 'synced';
  /** False: the client does not set its watches again on a new connection. */
  readonly autoWatchReset?: boolean | undefined;
  /** Whether the client also connects to a read-only server. */
  readonly canBeReadOnly?: true | undefined;
  /** The IP address of its machine, which ACLs can name. Clients with the same address share maxClientCnxns. */
  readonly address?: string | undefined;
  /** The client's jute.maxbuffer: the longest reply that it accepts. If absent, it is derived from the servers'. */
  readonly juteMaxBuffer?: number | undefined;
  /** The xid of the first request, at least 1. A value near 2³¹ − 2 shows what happens when xids run out. */
  readonly firstXid?: number | undefined;
  /**
   * `stop`: the client does nothing more after its session has expired. Otherwise it opens a new one, as most
   * applications do.
   */
  readonly afterExpiry?: 'stop' | undefined;
  /**
   * A supervisor starts its process again this long after its code has exited with a status other than 0, or has died
   * of an uncaught error.
   */
  readonly restartAfterExitMs?: number | undefined;
  readonly startMs: number;
  readonly activities: readonly Activity[];
  /**
   * Present if the client runs user code instead of activities. A recorded run stores here what the code did, so that
   * the run can be repeated without the code.
   */
  readonly code?: readonly CodeTurn[] | undefined;
  /** Zabsim does not simulate the client library: the packets come from outside, or from a library of the user code. */
  readonly external?: true | undefined;
  /** Present if the client is a Java program. Such a client is also `external`, and has `code`. */
  readonly java?: JavaMain | undefined;
}

export type Texts = Readonly<Record<string, string>>;

/** How a Java client is started. The strings may contain the placeholders {connectString}, {name} and {n}. */
export interface JavaMain {
  /** The binary name of the class with the method `main`. */
  readonly main: string;
  readonly args: readonly string[];
  readonly properties?: Texts;
  readonly env?: Texts;
  /** The contents of files to create, by their paths in the working folder. */
  readonly files?: Texts;
  /** If absent, the client shares its working folder with the others. */
  readonly folder?: 'own';
  /** The client connects to real servers with TLS. */
  readonly tls?: true;
  /** The user name with which the client logs in to real servers. */
  readonly sasl?: string;
  /** Describes the client's stand-in certificate and password, in the syntax of the setting `credentials`. */
  readonly credentials?: string;
}

/** The TLS and SASL settings of a Java client. */
export type Security = Pick<JavaMain, 'tls' | 'sasl' | 'credentials'>;

export interface LibraryPlan {
  readonly name: LibraryName;
  /** The release of ZooKeeper's Java client. By default it is that of the run. */
  readonly release?: string | undefined;
}

export const libraryOf = ({ library }: ClientPlan): ClientLibrary =>
  CLIENT_LIBRARIES[library?.name ?? 'java'];

/** The address of a service in reports. It has the port of the first server. */
export const serviceAddress = (kind: ServiceKind, [first = '']: readonly string[]): string =>
  `${kind}-service${first.slice(first.lastIndexOf(':'))}`;

/** Whether the client registers its watches again on a new connection. */
export const setsWatchesAgain = (client: ClientPlan): boolean =>
  client.autoWatchReset !== false && libraryOf(client).watchBatches !== undefined;

/** What the code of a client did in one turn: from the moment when something woke it until it waited again. */
export interface CodeTurn {
  /** Counted from 1. Turns without actions are not recorded. */
  readonly turn: number;
  readonly actions: readonly CodeAction[];
}

export type CodeAction =
  | SocketAction
  | StreamAction
  /** Sends a request. The code numbers its client handles; the default is 0, the handle that the code starts with. */
  | {
      readonly do: 'submit';
      readonly body: RequestBody;
      readonly handle?: number | undefined;
      /** The request fails with the connection that has just been lost, and is never sent. */
      readonly isLost?: boolean | undefined;
    }
  | ({ readonly do: 'newHandle'; readonly handle: number } & HandleSettings)
  /** Drops a client handle without closing its session on the servers. */
  | { readonly do: 'abandon'; readonly handle: number }
  | { readonly do: 'setServers'; readonly handle: number; readonly servers: readonly string[] }
  /** Replaces handle 0 after its session has ended. Only stored recordings have it. */
  | { readonly do: 'open' }
  | {
      readonly do: 'setTimer';
      readonly timer: number;
      readonly ms: number;
      /** The user's own code waits for this timer. It's marked only in a run with the fault `stretch`. */
      readonly isWork?: true;
    }
  | { readonly do: 'cancelTimer'; readonly timer: number }
  /** Sets or cancels the alarm: the process's only timer that follows the machine's clock, not virtual time. */
  | { readonly do: 'setAlarm'; readonly ms: number | undefined }
  | { readonly do: 'emit'; readonly event: CodeEvent | RefusalEvent }
  /** Asks for time to run shutdown hooks. Without it, SIGTERM ends the process at once. */
  | { readonly do: 'catchSigterm' }
  /** The process ends, as a Node process does after an uncaught error. */
  | {
      readonly do: 'exit';
      /** The exit status is not 0. */
      readonly isAbnormal?: true;
      /** The delay until the process is started again, unless the client's plan has `restartAfterExitMs`. */
      readonly restartAfterMs?: number;
    };

/** The settings that user code can choose for a client handle. All others come from the client's plan. */
export interface HandleSettings {
  /** The addresses of the connect string. */
  readonly servers: readonly string[];
  readonly sessionTimeoutMs: number;
  /** The servers are not shuffled. */
  readonly keepsOrder?: boolean | undefined;
  /** An existing session that the handle reconnects to. */
  readonly session?: { readonly sessionId: SessionId; readonly passwd: Password } | undefined;
}

/** An action of code that brings its own client library. The code numbers its connections. */
export type SocketAction =
  | {
      readonly do: 'connect';
      readonly connection: number;
      readonly sid: Sid;
      /** True if the process has another connection in use already. Without it, a new session ends the last one. */
      readonly isFurther?: boolean | undefined;
    }
  /** A packet in ZooKeeper's format. The first one is the connect request. */
  | {
      readonly do: 'send';
      readonly connection: number;
      readonly frame: Uint8Array;
      /** With TLS, the server gets these bytes instead. They are in Base64, and may contain earlier frames too. */
      readonly records?: string | undefined;
    }
  /** Sends handshake bytes of TLS or SASL, in Base64. The first TLS action names the connection's session. */
  | {
      readonly do: 'handshake';
      readonly connection: number;
      readonly protocol: 'tls' | 'sasl';
      readonly bytes: string;
      readonly securePort?: number | undefined;
      readonly sessionId?: SessionId | undefined;
    }
  | { readonly do: 'disconnect'; readonly connection: number };

/** The machine that servers see a client come from. */
export const hostOf = ({ address, name }: ClientPlan): string => address ?? name;

/** An operation that a client does once or repeatedly. The activities of a client are independent of each other. */
export interface Activity {
  readonly startMs: number;
  /**
   * The step begins when the client first has a session, instead of at `startMs`. `false` marks the steps of a run that
   * was recorded before steps could wait.
   */
  readonly waitsForSession?: boolean | undefined;
  /** The client does the operation again in each new session. Only for activities whose `repeat` is `once`. */
  readonly everySession?: boolean | undefined;
  readonly repeat: Repeat;
  readonly operation: OperationPlan;
  /** `file:line:column`, if a person has written the step. It has no influence on the run. */
  readonly source?: string | undefined;
}

export type Repeat =
  | { readonly kind: 'once' }
  /** At fixed or drawn intervals, whether or not answers arrive. */
  | {
      readonly kind: 'every';
      readonly interval: Distribution;
      readonly untilMs: number;
      readonly times: number;
    }
  /** Sends the next request as soon as fewer than `inFlight` requests are unanswered. */
  | {
      readonly kind: 'backToBack';
      readonly inFlight: number;
      readonly untilMs: number;
      readonly times: number;
    };

/** An operation of a client. Its fields are derived from its parameters in `OperationCatalogue`. */
export type OperationPlan =
  | PlanOf<Exclude<keyof OperationCatalogue, keyof typeof PARTS>>
  | { readonly op: 'multi'; readonly ops: readonly OperationPlan[] }
  | { readonly op: 'multiRead'; readonly ops: readonly MultiReadPlan[] };

type PlanOf<Op extends keyof OperationCatalogue> = {
  readonly [One in Op]: { readonly op: One } & FieldsOf<OperationCatalogue[One]['parameters']>;
}[Op];

interface MultiReadPlan {
  readonly op: (typeof PARTS)['multiRead'][number];
  readonly path: string;
}
