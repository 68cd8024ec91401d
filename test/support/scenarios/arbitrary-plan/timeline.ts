import { asEmitters } from '../../../../scenarios/format/emitters.ts';
import * as fc from 'fast-check';
import type { Caption } from '../../../../sim/model/plan/plan.ts';
import type { ServerSpec } from '../../../../protocol/config.ts';
import type { FaultDefinition } from '../../../../sim/model/catalogues/fault-definition.ts';
import { definitionOf, FAULT_KINDS, type FaultKind } from '../../../../sim/model/catalogues/fault-kinds.ts';
import { faultText } from '../../../../sim/model/plan/text/faults.ts';
import { serverParty } from '../../../../sim/model/trace/party.ts';
import type { NameOf } from '../../../../sim/model/plan/text/names.ts';
import type { Target } from '../../../../sim/model/catalogues/targets.ts';
import type { Ending, Fault, TimelineEntry, Trigger, When } from '../../../../sim/model/plan/fault-plan.ts';
import { interval, time, timeAbove, timeBetween } from './amounts.ts';
import { arbitraryFields } from './parameters.ts';
import { times } from './workload.ts';

/** The servers and clients that a generated plan can name. */
export interface Roster {
  readonly servers: readonly ServerSpec[];
  readonly clients: readonly string[];
  readonly nameOf: NameOf;
}

export const timelineEntry = (roster: Roster, durationMs: number): fc.Arbitrary<TimelineEntry> =>
  fc
    .tuple(trigger(roster, durationMs), fc.constantFrom(...FAULT_KINDS))
    .chain(([trigger, kind]) =>
      fc.tuple(fc.constant(trigger), arbitraryFault(kind, roster), ending(kind, trigger, roster)),
    )
    .map(([trigger, fault, ending]) => {
      const ends = isOverAtOnce(fault) ? undefined : ending;
      return { trigger, fault, ending: ends, text: faultText(fault, ends, roster.nameOf), source: '' };
    });

/** Whether a fault of a kind that sometimes lasts is over at once. */
const isOverAtOnce = (fault: Fault): boolean =>
  (fault.kind === 'clock' && fault.driftPpm === undefined && fault.freeze === undefined) ||
  (fault.kind === 'disconnect' && fault.told !== 'nobody');

// ---------------------------------------------------------------------------------------------- triggers and endings

const trigger = (roster: Roster, durationMs: number): fc.Arbitrary<Trigger> =>
  fc.oneof(
    timeBetween(0, durationMs - 1).map((atMs) => ({ kind: 'at', atMs }) as const),
    timeBetween(0, durationMs - 1).chain((fromMs) =>
      fc.record({
        kind: fc.constant('every' as const),
        interval,
        fromMs: fc.constant(fromMs),
        untilMs: fc.oneof(fc.constant(durationMs), timeBetween(fromMs + 0.001, durationMs)),
        times,
      }),
    ),
    timeBetween(0, durationMs - 1).map((delayMs) => ({ kind: 'then', delayMs }) as const),
    fc.tuple(when(roster), time, fc.boolean()).map(([{ afterMs, ...when }, delayMs, afterPrevious]) => ({
      kind: 'when' as const,
      ...when,
      afterMs: afterPrevious ? 0 : afterMs,
      delayMs,
      afterPrevious,
    })),
  );

function ending(kind: FaultKind, trigger: Trigger, roster: Roster): fc.Arbitrary<Ending | undefined> {
  const none = fc.constant(undefined);
  if (definitionOf(kind).lasts === 'never') return none;
  const forMs = timeAbove.map((ms) => ({ kind: 'for', ms }) as const);
  if (trigger.kind === 'every') return fc.oneof(none, forMs);
  const fromMs = trigger.kind === 'at' ? trigger.atMs : 0;
  return fc.oneof(
    none,
    forMs,
    fc.constant({ kind: 'untilNext' } as const),
    timeAbove.map((ms) => ({ kind: 'until', atMs: Math.round((fromMs + ms) * 1000) / 1000 }) as const),
    when(roster).map((when) => ({ kind: 'untilEvent', ...when }) as const),
  );
}

export function caption(roster: Roster, durationMs: number): fc.Arbitrary<Caption> {
  const server = fc.option(fc.constantFrom(...roster.servers.map(({ sid }) => sid)), { nil: undefined });
  const event = fc.tuple(when(roster), server).map(([{ event, fields, count, afterMs }, on]) => ({
    event,
    fields,
    server: on,
    count,
    sinceMs: afterMs,
  }));
  const say = fc.string({ unit: 'binary' }).map((text) => `Look: ${text}`.trim());
  return fc.oneof(fc.record({ atMs: timeBetween(0, durationMs - 1), say }), fc.record({ when: event, say }));
}

function when(roster: Roster): fc.Arbitrary<When> {
  const server = fc.constantFrom(...roster.servers.map(({ sid }) => sid));
  const party = fc.constantFrom(...roster.servers.map(({ sid }) => serverParty(sid)), -2);
  const what = fc.oneof(
    fc.constantFrom('committed' as const, 'settlingBegan' as const).map((event) => ({ event, fields: {} })),
    server.map((learner) => ({ event: 'syncDecision' as const, fields: { mode: 'SNAP', learner } })),
    party.map((from) => ({ event: 'delivered' as const, fields: { packet: 'NEWLEADER', from } })),
    fc
      .string({ unit: 'binary' })
      .map((reason) => ({ event: 'state' as const, fields: { to: 'LOOKING', reason } })),
    fc.nat().map((zxid) => ({ event: 'committed' as const, fields: { zxid } })),
    fc.boolean().map((reset) => ({ event: 'disconnected' as const, fields: { reset } })),
  );
  return fc
    .record({
      what,
      // The loader reads `any follower` as `followers` here, so only an old failure file gives a plan with that role.
      on: fc.option(target(roster, { rest: false }).map(asEmitters), { nil: undefined }),
      count: fc.integer({ min: 1, max: 9 }),
      afterMs: time,
    })
    .map(({ what, ...when }) => ({ ...what, ...when }));
}

// ---------------------------------------------------------------------------------------------- targets

const clientTarget = ({ clients }: Roster): fc.Arbitrary<Target> =>
  fc.oneof(
    fc.constantFrom(...clients).map((name) => ({ kind: 'client', name }) as const),
    fc.constantFrom({ kind: 'anyClient' } as const, { kind: 'clients' } as const, LAST_STRUCK),
  );

const LAST_STRUCK = { kind: 'lastStruck' } as const;

const serverTarget = ({ servers }: Roster): fc.Arbitrary<Target> =>
  fc.oneof(
    fc.constantFrom(...servers).map(({ sid }) => ({ kind: 'server', sid }) as const),
    fc
      .constantFrom(
        ...(['leader', 'anyFollower', 'followers', 'anyObserver', 'observers', 'anyServer'] as const),
        ...(['minority', 'minorityWithLeader', 'majority', 'allServers', 'lastStruck'] as const),
      )
      .map((kind) => ({ kind })),
  );

const target = (roster: Roster, { rest }: { readonly rest: boolean }): fc.Arbitrary<Target> =>
  fc.oneof(
    serverTarget(roster),
    clientTarget(roster),
    ...(rest ? [fc.constant({ kind: 'rest' } as const)] : []),
  );

// ---------------------------------------------------------------------------------------------- faults

/** A fault of this kind with any parameters that a file may give it. */
function arbitraryFault(kind: FaultKind, roster: Roster): fc.Arbitrary<Fault> {
  const { targetKind, parameters = {} } = definitionOf(kind);
  const server = serverTarget(roster).filter(({ kind }) =>
    ['server', 'leader', 'anyFollower'].includes(kind),
  );
  const members = fc.subarray(
    roster.servers.map(({ sid }) => sid),
    { minLength: 1 },
  );
  // These plans have no Java clients, so only their servers have ports.
  const isOfPort = definitionOf(kind).cause === 'closedPort';
  return fc
    .record({
      ...targetFields(roster)[isOfPort ? 'servers' : targetKind],
      ...arbitraryFields(parameters, server, members),
    })
    .map((fields) => possible({ kind, ...fields } as Fault))
    .filter(
      (fault) =>
        !Object.values(parameters).some(({ is }) => is === 'change') ||
        Object.entries(fault).some(([name, value]) => parameters[name]?.is === 'change' && Boolean(value)),
    );
}

const targetFields = (
  roster: Roster,
): Record<FaultDefinition['targetKind'], Record<string, fc.Arbitrary<unknown>>> => {
  const some = (one: fc.Arbitrary<Target>): fc.Arbitrary<readonly Target[]> =>
    fc.array(one, { minLength: 1, maxLength: 3 });
  const servers = { target: some(serverTarget(roster)) };
  const anyProcess = some(target(roster, { rest: false }));
  return {
    servers,
    runningServers: servers,
    clients: { target: some(clientTarget(roster)) },
    processes: { target: anyProcess },
    runningProcesses: { target: anyProcess },
    links: { between: fc.tuple(anyProcess, anyProcess) },
    groups: { groups: groups(roster) },
    everything: {},
  };
};

/** Removes combinations of parameters that are not allowed. */
const possible = (fault: Fault): Fault =>
  fault.kind !== 'crash'
    ? fault
    : {
        ...fault,
        lose: fault.power === 'lost' ? fault.lose : 'none',
        forGood: fault.forGood && fault.restartAfterMs === undefined,
        afterWrites: fault.afterEffects === undefined ? fault.afterWrites : undefined,
      };

/** Groups without a common member. */
const groups = ({ servers, clients }: Roster): fc.Arbitrary<readonly (readonly Target[])[]> =>
  fc
    .tuple(
      fc.shuffledSubarray<Target>(
        [
          ...servers.map(({ sid }) => ({ kind: 'server', sid }) as const),
          ...clients.map((name) => ({ kind: 'client', name }) as const),
        ],
        { minLength: 1 },
      ),
      fc.boolean(),
    )
    .map(([named, isSplit]) =>
      isSplit && named.length > 1
        ? [named.slice(0, 1), named.slice(1)]
        : [named, [{ kind: 'rest' as const }]],
    );
