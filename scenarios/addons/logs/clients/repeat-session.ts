/** Writes what happened to a session as a scenario, in which the same happens to the first session of any program. */
import { DEFAULT_VERSION } from '../../../../protocol/release/versions.ts';
import { DEFAULT_SESSION_MS } from '../../../../sim/model/plan/new-client.ts';
import type { RunPlan } from '../../../../sim/model/plan/plan.ts';
import { timeText } from '../../../../sim/kernel/quantities.ts';
import { loadText } from '../../../format/loader.ts';
import { writeScenario } from '../../../format/scenario.ts';
import { UsageError } from '../../../io/errors.ts';
import { runSideBySide } from '../../../io/run-to-end.ts';
import { USUAL_SIZE } from '../facts.ts';
import type { Incident } from '../incident.ts';
import type { ExplainedSession } from './explain.ts';
import { FAILURES } from './failures.ts';
import type { Library } from './messages.ts';
import { fatalFailureOf } from './session.ts';

/** The fault comes this long after the session has begun, so that the program can set itself up. */
const SETUP_MS = 3000;
/** The scenario goes on for this long after the fault, so that a client can come back. */
const TAIL_MS = 10_000;
/** Servers look for expired sessions once in a tick, so short ticks make the time of an expiry precise. */
const TICK_MS = 500;
/** A longer fault or timeout is shortened to this, because a real program has to wait for it. */
const LONGEST_MS = 600_000;
const MAX_SERVERS = 7;

const HEADER = `What happened to the session of a real client, as far as its log tells.
The fault hits the first session, ${SETUP_MS / 1000} s after it has begun. To have it hit your program:
  npx zabsim serve THIS-FILE
  npx zabsim hunt --repeat THIS-FILE -- COMMAND
  await startEnsemble({ scenario: 'THIS-FILE' })`;

/** The simulator has these libraries. The others use the Java client, which gives a session up only since 3.9.3. */
const OWN_LIBRARIES: ReadonlySet<Library> = new Set(['curator', 'kazoo', 'c', 'go']);
const SEEDS = ['1', '2', '3', '4', '5'];

export interface RepeatedSession {
  /** What the scenario does, in words that follow "in which". */
  readonly story: string;
  /** How many runs had a simulated client of the same library, and in how many it met the fate of the real one. */
  readonly runs: number;
  readonly alike: number;
}

interface RepeatControl {
  readonly signal: AbortSignal;
  /** Gets the text of the scenario file before the first run. */
  readonly onScenario: (text: string) => void;
}

/** What the timeline does, and for how long. */
interface RepeatedFault {
  readonly story: string;
  readonly fault: object;
  readonly ms: number;
}

/** The session that `--save` is about. A fault in the logs of servers goes first, because it is the better evidence. */
export function sessionToRepeat({ sessions, faults, servers }: Incident): ExplainedSession | undefined {
  const [worst] = sessions;
  const hasServers = servers.some(({ hasLog }) => hasLog);
  return faults.length > 0 ? undefined : (sessions.find(canRepeat) ?? (hasServers ? undefined : worst));
}

export const canRepeat = (session: ExplainedSession): boolean =>
  typeof repeatedFaultOf(session, DEFAULT_SESSION_MS) !== 'string';

/**
 * `name` is that of the file. Throws UsageError if no fault can do what happened, and returns undefined if the signal
 * aborts.
 */
export async function repeatSession(
  session: ExplainedSession,
  name: string,
  { signal, onScenario }: RepeatControl,
): Promise<RepeatedSession | undefined> {
  const { grantedMs, askedMs, loss, hosts } = session;
  const guessedMs =
    session.evidence?.kind === 'onTime' && loss?.silentMs ? Math.round(loss.silentMs * 0.0015) * 1000 : 0;
  const timeoutMs = Math.min(
    LONGEST_MS,
    Math.max(2 * TICK_MS, grantedMs ?? askedMs ?? (guessedMs || DEFAULT_SESSION_MS)),
  );
  const repeated = repeatedFaultOf(session, timeoutMs);
  if (typeof repeated === 'string') throw new UsageError(`${name} is not written: ${repeated}`);
  const size = Math.min(MAX_SERVERS, Math.max(USUAL_SIZE, hosts?.split(',').length ?? 0));
  const timeout = timeText(timeoutMs);
  const story = `${repeated.story}. Each session gets a timeout of ${timeout}${grantedMs === undefined ? ' (a guess)' : ''}`;
  const written = {
    name: 'session',
    description: `The fate of a real session: ${story}.`,
    generated: true,
    release: DEFAULT_VERSION,
    ensemble: {
      servers: Array.from({ length: size }, (_, index) => `zk${index + 1}`),
      ...{ tickTime: timeText(TICK_MS), minSessionTimeout: timeout, maxSessionTimeout: timeout },
    },
    timeline: [repeated.fault],
    duration: timeText(SETUP_MS + repeated.ms + timeoutMs + TAIL_MS),
  };
  const planOf = (more: object): RunPlan => {
    const loaded = loadText(name, JSON.stringify({ ...written, ...more }, undefined, 1));
    if (!loaded.ok) throw new UsageError(`${name} is not written: ${loaded.problems[0]?.message}`);
    return loaded.plan;
  };
  onScenario(writeScenario(planOf({}), HEADER));
  const plan = planOf(standInOf(session, repeated));
  const runs = await runSideBySide(
    SEEDS.map((seed) => ({ scenario: name, plan, seed })),
    signal,
  );
  return (
    runs && {
      story,
      runs: runs.length,
      alike: runs.filter((run) => run.expectations.every(({ met }) => met)).length,
    }
  );
}

/**
 * A client in the place of the program, and the fate that it must meet. The file has none, because it would be first.
 */
function standInOf({ library, fate, losses, loss }: ExplainedSession, { ms }: RepeatedFault): object {
  const app = {
    start: '1s',
    library: OWN_LIBRARIES.has(library) ? library : { java: fate === 'givenUp' ? '3.9.4' : '3.8.4' },
  };
  const expected = (session: string, more: object = {}): object => ({ session, client: 'app', ...more });
  const expect =
    fate === 'expired' || fate === 'givenUp'
      ? [expected('Expired')]
      : losses === 0 && loss !== undefined
        ? [expected('SyncConnected', { until: timeText(ms), times: 0 })]
        : [
            expected('Disconnected', { from: timeText(SETUP_MS) }),
            ...(fate === 'reconnected'
              ? [expected('Expired', { times: 0 }), expected('SyncConnected', { atLeast: 2 })]
              : []),
          ];
  return { clients: { app }, expect };
}

/** Returns the reason if there is no such fault. */
function repeatedFaultOf(session: ExplainedSession, timeoutMs: number): RepeatedFault | string {
  const { fate, loss, evidence, cause } = session;
  const fatal = fatalFailureOf(session);
  if (fatal !== undefined)
    return `no fault of the simulator makes a client fail because ${FAILURES[fatal].clause}`;
  if (loss === undefined && fate !== 'expired') return 'the session has had no problem';
  const { at = NaN, until = NaN, silentMs = 0, attempts = [] } = loss ?? {};
  const stillMs = evidence !== undefined && 'ms' in evidence ? evidence.ms : 0;
  const loggedMs = Math.min(LONGEST_MS, Math.max(silentMs, stillMs) + (until - at || 0));
  const lasting = (story: string, leastMs: number, fault: (length: string) => object): RepeatedFault => {
    const ms = Math.ceil(Math.max(loggedMs, leastMs) / 1000) * 1000;
    return { story: `${story} for ${timeText(ms)}`, fault: fault(timeText(ms)), ms };
  };
  if (session.losses === 0 && loss !== undefined) {
    if (attempts.includes('unresolved'))
      return 'real clients resolve names by themselves; give yours a wrong name instead';
    const kind = attempts.includes('refused') || attempts.includes('closed') ? 'refuse' : 'fullBacklog';
    const story = `from the start, the servers ${kind === 'refuse' ? 'refuse' : 'do not answer'} new connections`;
    return lasting(story, timeoutMs, (length) => ({ at: '0s', [kind]: 'all', port: 'client', for: length }));
  }
  const trigger = {
    when: { event: 'keeperState', with: { state: 'SyncConnected' } },
    after: timeText(SETUP_MS),
  };
  // Zabsim cannot stop a real process, so a client that stood still is cut off. The servers see no difference. A client
  // that gives up by itself does so after 5/3 of its timeout at most: Curator waits for all of it after it has noticed.
  if (fate === 'expired' || (fate === 'givenUp' && !attempts.includes('refused')))
    return lasting(
      'the first client is cut off',
      fate === 'expired' ? timeoutMs + 4 * TICK_MS : 2 * timeoutMs,
      (length) => ({ ...trigger, isolate: 'that process', for: length }),
    );
  if (attempts.length > 0) {
    const leastMs = fate === 'givenUp' ? 2 * timeoutMs : 1000;
    return lasting('all servers are down', leastMs, (length) => ({
      ...trigger,
      crash: 'all',
      restartAfter: length,
    }));
  }
  const isSilent = loss?.failure === 'silent' || cause === 'silence' || cause === 'pause';
  return {
    story: `the connection of the first client ${isSilent ? 'falls silent' : 'breaks'}`,
    fault: { ...trigger, disconnect: ['that process', 'all'], told: isSilent ? 'nobody' : 'both' },
    ms: 0,
  };
}
