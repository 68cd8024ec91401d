import { cutList, duration } from '../../kernel/numbers.ts';
import { PROBE_KINDS, type ProbeKind } from '../catalogues/health-probes.ts';
import type { Definitions } from './event-definition.ts';
import { text, words } from './field-types.ts';
import type { SupervisorEvent } from './trace-events.ts';

/** The events and results of probes, ordered starts and rollouts. */

export type ProbeFailure = Extract<SupervisorEvent, { type: 'probeFailed' }>['why'];

/** Why a probe failed, as a clause. */
export const PROBE_FAILURES: Readonly<Record<ProbeFailure, string>> = {
  loading: 'it was loading its data',
  portClosed: 'its client port was closed',
  timeout: "it didn't answer in time",
  whitelist: 'the word of the probe was not in 4lw.commands.whitelist',
  noLeader: 'it had no leader',
  synchronizing: "it had a role, but wasn't serving clients",
};

/** Why a rollout or an ordered start waits for a server. */
export const WAIT_REASONS = {
  ...PROBE_FAILURES,
  down: 'it was down',
  notProbed: 'its probes had not passed yet',
  minReady: '`minReady` was not over',
};

export type AwaitedReason = keyof typeof WAIT_REASONS;

export interface AwaitedServer {
  readonly server: string;
  readonly why: AwaitedReason;
}

/** What a rollout or an ordered start had left to do when the fault phase ended, or the next rollout began. */
export interface Unfinished {
  /** The time of its last step. */
  readonly sinceMs: number;
  readonly waitsFor: readonly AwaitedServer[];
  /** The servers that it has not restarted or started yet. */
  readonly left: readonly string[];
}

const MAX_AWAITED = 3;

/** `since 10.0 s it waited for zk3 (it had no leader)` */
export function waitText({ sinceMs, waitsFor }: Unfinished): string {
  if (waitsFor.length === 0) return 'its next step was just due';
  return `since ${duration(sinceMs)} it waited for ${awaitedText(waitsFor)}`;
}

export const awaitedText = (servers: readonly AwaitedServer[]): string =>
  cutList(
    servers.map(({ server, why }) => `${server} (${WAIT_REASONS[why]})`),
    MAX_AWAITED,
  );

export interface RolloutResult {
  readonly text: string;
  readonly fromMs: number;
  /** When the rollout ended. A rollout has either `toMs` or `unfinished`. */
  readonly toMs?: number;
  readonly unfinished?: Unfinished;
  /** The rollout is unfinished because the next rollout has reverted the servers that it had changed. */
  readonly isRolledBack?: true;
  readonly steps: readonly { readonly server: string; readonly atMs: number }[];
  /** The first time that the rollout stopped a server while another one that it had restarted did not serve yet. */
  readonly overlap?: { readonly stopped: string; readonly atMs: number } & AwaitedServer;
}

/** A probe has killed a server `times` times for this reason. */
export interface ProbeKills {
  readonly server: string;
  readonly probe: ProbeKind;
  readonly why: ProbeFailure;
  readonly times: number;
  readonly firstMs: number;
}

const FAILURE = { probe: words(PROBE_KINDS), why: words(Object.keys(PROBE_FAILURES) as ProbeFailure[]) };

export const SUPERVISOR_EVENTS: Definitions<SupervisorEvent> = {
  probeFailed: {
    fields: FAILURE,
    kind: 'faults',
    sentence: ({ probe, why }) => `failed its ${probe} probe: ${PROBE_FAILURES[why]}`,
  },
  killed: {
    fields: FAILURE,
    kind: 'faults',
    mattersTo: 'process',
    isNarrated: true,
    sentence: ({ probe, why }) => `was killed by its ${probe} probe: ${PROBE_FAILURES[why]}`,
    note: ({ probe }) => ({ text: `${probe} probe kills`, shorter: ['probe kills'] }),
  },
  ready: {
    fields: {},
    kind: 'faults',
    isNarrated: true,
    sentence: () => 'became ready',
    note: () => 'ready',
  },
  notReady: {
    fields: {},
    kind: 'faults',
    isNarrated: true,
    sentence: () => 'was no longer ready',
    note: () => 'not ready',
  },
  heldBack: {
    fields: {},
    kind: 'faults',
    isNarrated: true,
    sentence: () => 'was held back, to wait for the servers with lower numbers',
    note: () => 'held back',
  },
  rolloutEnded: {
    fields: { text },
    kind: 'faults',
    isNarrated: true,
    sentence: ({ text }) => `The rollout finished: ${text}`,
  },
  rolloutUnfinished: {
    fields: { text },
    kind: 'faults',
    isNarrated: true,
    sentence: ({ text }) => `The rollout didn't finish: ${text}`,
  },
  startUnfinished: {
    fields: {},
    kind: 'faults',
    isNarrated: true,
    sentence: () => "The ordered start didn't finish.",
  },
};
