import { configText, type EnsembleConfig } from '../../../protocol/config.ts';
import { isDistributed, ownersOf, sessionTimeouts } from './checks.ts';
import type { ServerLine } from './server-line.ts';
import type { Settings } from './settings.ts';

/** What QuorumPeerConfig has read. */
export interface QuorumPeerConfig {
  readonly mode: 'standalone' | 'distributed';
  readonly tickTime: number;
  /** 0 if it is not set, which only a standalone server allows. */
  readonly initLimit: number;
  readonly syncLimit: number;
  readonly minSessionTimeout: number;
  readonly maxSessionTimeout: number;
  readonly clientPort?: number;
  readonly secureClientPort?: number;
  /** The id of the first server to which this file may belong. */
  readonly myid: number;
  readonly servers: readonly {
    readonly id: number;
    readonly host: string;
    readonly quorumPort: number;
    readonly electionPort: number;
    readonly role: 'participant' | 'observer';
    /** Is set only if the server line has a client port. */
    readonly clientPort?: number;
    /** Is set only if the server line has a TLS port. */
    readonly secureClientPort?: number;
  }[];
  /** The `group.` and `weight.` lines of hierarchical quorums, including the default weights. */
  readonly quorums?: readonly string[];
}

export function quorumPeerConfig(
  config: EnsembleConfig,
  lines: readonly ServerLine[],
  settings: Settings,
): QuorumPeerConfig {
  const [minSessionTimeout, maxSessionTimeout] = sessionTimeouts(settings);
  const sorted = lines.toSorted((a, b) => a.sid - b.sid);
  const ports = ['clientPort', 'secureClientPort'].flatMap((key) =>
    settings.has(key) ? [[key, settings.int(key, 0)] as const] : [],
  );
  const quorums = configText(config)
    .split('\n')
    .filter((line) => /^(group|weight)\./.test(line));
  return {
    mode: isDistributed(lines, settings) ? 'distributed' : 'standalone',
    tickTime: settings.int('tickTime', 3000),
    initLimit: settings.int('initLimit', 0),
    syncLimit: settings.int('syncLimit', 0),
    minSessionTimeout,
    maxSessionTimeout,
    ...Object.fromEntries(ports),
    myid: ownersOf(sorted, settings)[0]?.sid ?? 1,
    servers: sorted.map(({ sid, host, quorumPort, electionPort, learnerType, clientPort, secure }) => ({
      id: sid,
      host,
      quorumPort,
      electionPort,
      role: learnerType === 'OBSERVER' ? ('observer' as const) : ('participant' as const),
      ...(clientPort !== undefined && { clientPort }),
      ...(secure && { secureClientPort: secure.port }),
    })),
    ...(quorums.length > 0 && { quorums }),
  };
}
