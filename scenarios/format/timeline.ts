import { z } from 'zod';
import { assert } from '../../protocol/assert.ts';
import { MAX_SERVERS } from '../../protocol/ids.ts';
import type { FaultDefinition } from '../../sim/model/catalogues/fault-definition.ts';
import {
  definitionOf,
  FAULT_KINDS,
  hasParameter,
  type FaultKind,
} from '../../sim/model/catalogues/fault-kinds.ts';
import type { Ending, Fault, TimelineEntry, Trigger, When } from '../../sim/model/plan/fault-plan.ts';
import { optional, withDefault } from '../../sim/model/catalogues/parameters.ts';
import { FOR_EVER } from '../../sim/model/plan/plan-defaults.ts';
import type { RunPlan } from '../../sim/model/plan/plan.ts';
import { distributionWords } from '../../sim/model/plan/text/distributions.ts';
import { whenWords } from '../../sim/model/plan/text/events.ts';
import { faultText, generatedText } from '../../sim/model/plan/text/faults.ts';
import { type FlowMap, flowPairs } from '../../sim/model/plan/text/flow.ts';
import { ROLE_WORDS } from '../../sim/model/catalogues/targets.ts';
import type { NameOf } from '../../sim/model/plan/text/names.ts';
import { timeText } from '../../sim/kernel/quantities.ts';
import { roundToMicros } from '../../sim/model/plan/text/read-quantity.ts';
import { afterTheEnd } from './clients.ts';
import { checkInterval, interval } from './distribution.ts';
import { eventPattern } from './events.ts';
import { ZOO_CFG_CHANGE } from '../../sim/model/catalogues/zoo-cfg-change.ts';
import { type RoleInOn, withAllEmitters } from './emitters.ts';
import { readFault } from './faults.ts';
import { type Fields, keysOf, readFields } from './fields.ts';
import { block, type Lines } from './lines.ts';
import { ANY_PROCESS, type Names } from './names.ts';
import { checkNewZooCfgs } from './new-zoo-cfgs.ts';
import { parameterKeys, target } from './parameters.ts';
import type { SourceLocation } from './source-location.ts';
import { checkPointlessFaults } from './pointless-faults.ts';
import { time } from './yaml/quantities.ts';

/** The timeline: faults, when they are injected, and when they end. */

// -------------------------------------------------------------------------------------------- targets

const targets = z
  .union([target, z.array(target).min(1)], { error: 'a target or a list of targets' })
  .meta({ id: 'targets' });
const sides = z
  .tuple([targets, targets], {
    error:
      'the two ends: [leader, zk2] or [alice, all]; to cut one off for some time, `isolate: alice` with `for`',
  })
  .meta({
    id: 'sides',
    description: 'The links from each member of one side to each member of the other, and back.',
  });

export type WrittenTarget = z.output<typeof target>;
export type WrittenTargets = z.output<typeof targets>;
export type WrittenSides = z.output<typeof sides>;

// ---------------------------------------------------------------------------------------- when a fault is injected

const WHEN: Fields<When> = {
  event: { ...eventPattern.event, description: 'Name of a trace event.' },
  fields: eventPattern.fields,
  on: {
    type: target,
    description: 'Only on this server, or on the one that has this role when the event happens.',
    read: (word: WrittenTarget, { names, location }) => names.readTarget(word, ANY_PROCESS, location),
  },
  count: { type: z.int().min(1), default: 1, description: 'Which of these events; the first if absent.' },
  afterMs: { ...withDefault('time', 0, 'Earlier events do not count.'), key: 'since' },
  beforeMs: { ...optional('time', 'Events at this time or later do not count.'), key: 'before' },
};

const when = z
  .strictObject({
    ...keysOf(WHEN),
    since: z
      .union([time, z.literal('previous')], { error: 'a time such as 3s, or `previous`' })
      .optional()
      .describe('Earlier events do not count. `previous`: those before the entry above was injected.'),
  })
  .meta({ id: 'when' });

const until = z
  .union([time, z.literal('next'), z.strictObject(keysOf(WHEN))], {
    error: 'a time such as 20s, an event such as { event: established }, or `next`: the entry below',
  })
  .meta({ id: 'until' });

const trigger = {
  at: time.optional().describe('The time, from the start of the run.'),
  every: interval.optional().describe('Again and again; for the first time after one such interval.'),
  from: time.optional().describe('Only with `every`: when the first interval begins.'),
  times: z.int().min(1).optional().describe('Only with `every`: how often at most.'),
  when: when.optional().describe('The event that triggers the fault.'),
  then: time
    .optional()
    .describe(
      'This long after the entry above was injected, or its rollout has ended; 0s: at the same moment.',
    ),
  after: time.optional().describe('Only with `when`: how long after the event.'),
  until: until
    .optional()
    .describe('With `every`: when it is no longer injected. Otherwise: when the fault ends.'),
};
const lasting = { for: time.optional().describe('The fault ends after this long.') };

type WrittenUntil = z.output<typeof until>;

// -------------------------------------------------------------------------------------------- faults

const GROUPS = { error: 'groups, such as [[zk1, zk2], rest]' };

const TARGET_SCHEMAS: Readonly<Record<FaultDefinition['targetKind'], z.ZodType>> = {
  servers: targets,
  runningServers: targets,
  clients: targets,
  processes: targets,
  runningProcesses: targets,
  links: z.union([sides, target.transform((one) => [one, 'all'])], {
    error: 'a target, or the two ends: [leader, zk2]',
  }),
  groups: z
    .union([z.array(targets).min(1, GROUPS), target.transform((one) => [one])], GROUPS)
    .transform((groups) => (groups.length === 1 ? [...groups, 'rest'] : groups)),
  everything: z.literal(['all', true]),
};

function targetSchemaOf(kind: FaultKind, targetKind: FaultDefinition['targetKind']): z.ZodType {
  // `disconnect` needs both ends, because people who write `disconnect: zk1` may mean `isolate`.
  if (kind === 'disconnect') return sides;
  // In a generated file, `resume: []` stands in for a fault that an experiment left out.
  if (kind === 'resume')
    return z.union([target, z.array(target)], { error: 'a target or a list of targets' });
  return TARGET_SCHEMAS[targetKind];
}

/** The timing keys of an entry. The type has `for` for all faults, but the schema allows it only on those that end. */
type Timing = typeof trigger & typeof lasting;

/** The key `config` of a restart. `readRestartFiles` replaces it with the changes that the file makes. */
const RESTART_WITH_FILE = {
  config: z
    .string({ error: 'the path of a zoo.cfg, relative to this file' })
    .min(1)
    .optional()
    .describe('Path of the zoo.cfg that the servers have from now on.'),
};

/** Whether a fault of this kind stops its targets, so that it ends when they start again. */
const stops = (kind: FaultKind): boolean =>
  kind === 'restart' || (kind !== 'rollout' && hasParameter(kind, 'restartAfterMs'));

/** An entry with a fault of this kind, whose key names the targets: `crash: leader`. */
function faultSchema(kind: FaultKind): z.ZodObject<Timing, z.core.$strict> {
  const { description, targetKind, lasts, parameters = {} } = definitionOf(kind);
  const shape = {
    ...trigger,
    ...((lasts !== 'never' || stops(kind)) && lasting),
    [kind]: targetSchemaOf(kind, targetKind),
    ...parameterKeys(parameters),
    ...(hasParameter(kind, 'settings') && RESTART_WITH_FILE),
  };
  return z.strictObject(shape as Timing).describe(description);
}

export const timelineEntry = z
  .union(FAULT_KINDS.map(faultSchema), { error: 'a fault, such as { at: 5s, crash: leader, for: 10s }' })
  .meta({ id: 'fault' });

export type WrittenEntry = z.output<typeof timelineEntry>;

/** Reads the `timeline:` of a scenario. Faults at the same time are injected in the order of the file. */
export function readTimeline(
  written: readonly WrittenEntry[],
  names: Names,
  plan: Pick<RunPlan, 'ensemble' | 'durationMs' | 'startLater'> & { readonly roleInOn?: RoleInOn },
  location: SourceLocation,
): TimelineEntry[] {
  const { ensemble, durationMs, startLater } = plan;
  const timeline = written.map((given, index) => {
    const at = location.at(index);
    const entry = withStepBack(withRestart(given, at));
    const start = readTrigger(entry, index === 0, durationMs, names, at);
    const fault = readFault(entry, names, at);
    const timing = { trigger: start, ending: readEnding(entry, fault, start, names, at) };
    const { trigger, ending } = withAllEmitters(timing, plan.roleInOn, at);
    return { trigger, fault, ending, text: faultText(fault, ending, names.nameOf), source: at.source };
  });
  checkNewZooCfgs({ timeline, ensemble }, names, location);
  checkPointlessFaults({ timeline, ensemble, durationMs, startLater }, names, location);
  return timeline;
}

/** Turns `for` or `until` of a fault that stops its targets into `restartAfter`. Such a `restart` becomes a `crash`. */
function withRestart(entry: WrittenEntry, location: SourceLocation): WrittenEntry {
  if (!FAULT_KINDS.some((kind) => kind in entry && stops(kind))) return entry;
  const { at, until } = entry;
  const key = entry.for === undefined ? 'until' : 'for';
  const downMs =
    entry.for ?? (typeof until === 'number' && at !== undefined ? roundToMicros(until - at) : undefined);
  if (downMs === undefined) return entry;
  if (downMs < 0) reportEarlyEnd(at ?? 0, location.at(key));
  const { [key]: _, restart, ...others }: Readonly<Record<string, unknown>> = entry;
  const rival = ['restartAfter', 'release', ...Object.keys(ZOO_CFG_CHANGE), 'onlyIfDown'].find(
    (other) => other in entry,
  );
  if (rival !== undefined)
    location
      .at(key)
      .keyProblem(
        `\`${key}\` does not go with \`${rival}\``,
        restart === undefined
          ? 'one or the other'
          : `no \`${key}\`; an earlier \`crash\` keeps a server down until its \`restart\``,
      );
  return {
    ...others,
    ...(restart !== undefined && { crash: restart }),
    restartAfter: downMs,
  } as WrittenEntry;
}

/** Adds `atEnd: stepBack` to a clock fault that has only a `step` and an end, since nothing else could end then. */
function withStepBack(entry: WrittenEntry): WrittenEntry {
  const isLoneStep = 'step' in entry && !('drift' in entry) && !('freeze' in entry);
  const ends = 'for' in entry || ('until' in entry && !('every' in entry));
  return isLoneStep && ends ? ({ atEnd: 'stepBack', ...entry } as WrittenEntry) : entry;
}

type Key = 'at' | 'every' | 'from' | 'times' | 'when' | 'then' | 'after';

const TIMES = '`at:` and a time, `every:` and an interval, `when:` and an event, or `then:` and a time';

/** Reads when a fault is injected. `isFirst`: there is no entry above this one. */
function readTrigger(
  entry: WrittenEntry,
  isFirst: boolean,
  durationMs: number,
  names: Names,
  location: SourceLocation,
): Trigger {
  const refuse = (keys: readonly Key[], besides: string): void => {
    for (const key of keys)
      if (entry[key] !== undefined) location.at(key).keyProblem(`\`${key}\` does not go ${besides}`, TIMES);
  };
  const needEntryAbove = (...key: string[]): void => {
    if (isFirst) location.at(...key).problem('there is no entry above this one', '`at:` and a time');
  };
  if (entry.when !== undefined) {
    refuse(['at', 'every', 'from', 'times', 'then'], 'with `when`');
    const afterPrevious = entry.when.since === 'previous';
    if (afterPrevious) needEntryAbove('when', 'since');
    const when = { ...entry.when, ...(afterPrevious && { since: undefined }) };
    const event = readWhen(when, names, location.at('when'));
    return { kind: 'when', ...event, delayMs: entry.after ?? 0, afterPrevious };
  }
  if (entry.every !== undefined) {
    refuse(['at', 'then', 'after'], 'with `every`');
    return readEvery(entry, entry.every, durationMs, location);
  }
  if (entry.then !== undefined) {
    refuse(['at', 'from', 'times', 'after'], 'with `then`');
    needEntryAbove('then');
    return { kind: 'then', delayMs: entry.then };
  }
  refuse(['from', 'times'], 'without `every`');
  refuse(['after'], 'without `when`');
  const hasNone = [entry.at, entry.from, entry.times, entry.after].every((value) => value === undefined);
  if (hasNone) location.problem('this entry has no time', TIMES);
  const atMs = entry.at ?? 0;
  if (atMs >= durationMs) location.at('at').pointlessAnyway(...afterTheEnd(atMs, durationMs));
  return { kind: 'at', atMs };
}

function readWhen(written: object, names: Names, location: SourceLocation): When {
  const when = readFields(WHEN, written, names, location);
  if ((when.beforeMs ?? Infinity) <= when.afterMs) reportEarlyEnd(when.afterMs, location.at('before'));
  return when;
}

function readEvery(
  { from: fromMs = 0, until, times = FOR_EVER, ...fault }: WrittenEntry,
  interval: NonNullable<WrittenEntry['every']>,
  durationMs: number,
  location: SourceLocation,
): Trigger {
  const untilMs = typeof until === 'number' ? until : durationMs;
  const most = Object.values<unknown>(fault).flat().includes(ROLE_WORDS.nextServer) ? MAX_SERVERS : times;
  checkInterval(interval, Math.min(untilMs, durationMs) - fromMs, most, location.at('every'));
  if (fromMs >= durationMs) location.at('from').problem(...afterTheEnd(fromMs, durationMs));
  else if (untilMs <= fromMs) reportEarlyEnd(fromMs, location.at('until'));
  return { kind: 'every', interval, fromMs, untilMs, times };
}

/**
 * Reads when a fault ends by itself. `until` next to `every` is no ending: it says when the fault is injected for the
 * last time.
 */
function readEnding(
  entry: WrittenEntry,
  fault: Fault,
  trigger: Trigger,
  names: Names,
  location: SourceLocation,
): Ending | undefined {
  const { for: forMs, until } = entry;
  if (forMs === 0) location.at('for').problem(`the ${fault.kind} ends at once`, 'a time above zero');
  checkLasts(entry, fault, location);
  if (trigger.kind === 'every') {
    if (until !== undefined && typeof until !== 'number') {
      const message = '`every` goes on until a time, not until an event or another entry';
      location.at('until').problem(message, 'a time; and `for` is how long each one lasts');
    }
  } else if (until !== undefined) {
    if (forMs !== undefined)
      location.at('until').keyProblem('`until` does not go with `for`', 'one or the other');
    return readUntil(until, trigger, names, location.at('until'));
  }
  return forMs === undefined ? undefined : { kind: 'for', ms: forMs };
}

/** Refuses `for` and `until` on a fault that is over as soon as it is injected. */
function checkLasts(entry: WrittenEntry, fault: Fault, location: SourceLocation): void {
  const refuse = (message: string, expected: string): void => {
    for (const key of ['for', ...(entry.every === undefined ? ['until'] : [])])
      if (key in entry) location.at(key).keyProblem(message, expected);
  };
  if (definitionOf(fault.kind).lasts === 'never')
    refuse(
      `the ${fault.kind} is over as soon as it is injected`,
      stops(fault.kind)
        ? '`for`, or a `restart` in another entry'
        : '`until` next to `every`, or with a fault that lasts',
    );
  if (fault.kind === 'disconnect' && fault.told !== 'nobody')
    refuse(
      'a reset cannot be taken back: `disconnect` is over at once, and new connections can be opened',
      '`isolate` or `partition` to keep them apart for some time, or `told: nobody` for a half-open connection',
    );
}

function readUntil(until: WrittenUntil, trigger: Trigger, names: Names, location: SourceLocation): Ending {
  if (until === 'next') return { kind: 'untilNext' };
  if (typeof until === 'object') return { kind: 'untilEvent', ...readWhen(until, names, location) };
  const fromMs = trigger.kind === 'at' ? trigger.atMs : 0;
  if (until <= fromMs) reportEarlyEnd(fromMs, location);
  return { kind: 'until', atMs: until };
}

const reportEarlyEnd = (fromMs: number, location: SourceLocation): void =>
  location.problem('it ends before it begins', `a time after ${timeText(fromMs)}`);

/** A line for each fault: its trigger, then its text. */
export const timelineLines = ({ timeline, durationMs }: RunPlan, nameOf: NameOf): Lines =>
  block(
    'timeline',
    timeline.map((entry) => `- ${timelineEntryText(entry, durationMs, nameOf)}`),
  );

/** `{ at: 5s, crash: leader }`. */
export function timelineEntryText(
  { trigger, fault, ending }: TimelineEntry,
  durationMs: number,
  nameOf: NameOf,
): string {
  // Next to `every`, `until` says when the fault is injected for the last time.
  assert(
    trigger.kind !== 'every' || (ending?.kind ?? 'for') === 'for',
    'a repeated fault can only end after a time',
  );
  return `{ ${flowPairs(triggerWords(trigger, durationMs, nameOf))}, ${generatedText(fault, faultText(fault, ending, nameOf))} }`;
}

function triggerWords(trigger: Trigger, durationMs: number, nameOf: NameOf): FlowMap {
  switch (trigger.kind) {
    case 'at':
      return { at: timeText(trigger.atMs) };
    case 'every':
      return {
        every: distributionWords(trigger.interval),
        from: trigger.fromMs === 0 ? undefined : timeText(trigger.fromMs),
        until: trigger.untilMs === durationMs ? undefined : timeText(trigger.untilMs),
        times: trigger.times === FOR_EVER ? undefined : trigger.times,
      };
    case 'then':
      return { then: timeText(trigger.delayMs) };
    case 'when':
      return {
        when: { ...whenWords(trigger, nameOf), ...(trigger.afterPrevious && { since: 'previous' }) },
        after: trigger.delayMs === 0 ? undefined : timeText(trigger.delayMs),
      };
  }
}
