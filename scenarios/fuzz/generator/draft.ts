import { pick } from 'es-toolkit/object';
import * as fc from 'fast-check';
import { xorshift128plus } from 'pure-rand/generator/xorshift128plus';
import { Random } from '../../../sim/kernel/random.ts';
import { randomFor, type Weights } from './random-source.ts';
import type { ActionKind, Profile } from './profiles.ts';
import { RUN_KINDS, type RunKind } from './run-kinds.ts';
import type { WorkloadName } from './clients.ts';

/**
 * The choices that fast-check makes for a run. No part depends on another, so each can shrink alone. `planOf` turns a
 * draft into a plan. A sub-seed selects the random stream from which the details of a part are drawn. An optional part
 * is a sub-seed, or undefined if the run does not have the part.
 */
export interface RunDraft {
  readonly seed: number;
  readonly participants: number;
  readonly observers: number;
  /** Undefined: quorums are plain majorities. */
  readonly groups: number | undefined;
  /** Undefined: ZooKeeper's defaults. */
  readonly settings: SettingsDraft | undefined;
  /** Undefined: the network, disks and threads are fast, and the clocks are right. */
  readonly environment: number | undefined;
  /** Undefined: no link, disk or process has priority over another. */
  readonly priorities: number | undefined;
  /** Undefined: the servers are not restarted at the end. */
  readonly lastRestart: number | undefined;
  readonly durationMs: number;
  readonly clients: readonly ClientDraft[];
  readonly actions: readonly ActionDraft[];
  /** Undefined: enough servers for a quorum survive the run. */
  readonly quorumLoss: number | undefined;
  /** Undefined: the members of the ensemble stay the same. */
  readonly reconfigs: number | undefined;
  /** Undefined: ZooKeeper's own constants. */
  readonly constants: number | undefined;
  /** Undefined: no extra clients that use every operation. */
  readonly explorers: number | undefined;
  /** Undefined: no extra client that writes much. */
  readonly load: number | undefined;
  /** Undefined: none of the rare features of features.ts, such as local sessions, quotas or read-only mode. */
  readonly feature: number | undefined;
  /** Undefined: the servers are numbered from 1. */
  readonly serverIds: number | undefined;
  /** Undefined: all servers start together. */
  readonly lateStart: number | undefined;
  readonly schedule: { readonly kind: RunKind; readonly subSeed: number };
  readonly steps: Profile['steps'];
  readonly ignoredRules: Profile['ignoredRules'];
  /** The seed for a minority that keeps its faults longer (lasting.ts). Undefined if all faults end together. */
  readonly lasting: number | undefined;
  /** Undefined: servers keep their names and addresses. */
  readonly dns: number | undefined;
  /** Undefined: no stall repeats for about as long as a limit of the servers. */
  readonly stalls: number | undefined;
}

const SETTING_CHOICES = ['tickTime', 'snapCount', 'maxSessionTicks', 'lastZxids'] as const;

export interface SettingsDraft extends Pick<Profile, (typeof SETTING_CHOICES)[number]> {
  readonly subSeed: number;
}

export interface ClientDraft {
  readonly workload: WorkloadName;
  readonly requests: number;
  /** The xid of the first request, if it is not 1. */
  readonly firstXid: number | undefined;
  readonly subSeed: number;
}

/**
 * One entry of the timeline, or a sequence of them. Its targets are roles where possible, so that it still makes
 * sense in a smaller run.
 */
export interface ActionDraft {
  readonly kind: ActionKind;
  readonly when: WhenDraft;
  readonly length: LengthDraft;
  readonly subSeed: number;
}

export type WhenDraft =
  /** When this share of the fault phase has passed, in thousandths. */
  | { readonly kind: 'at'; readonly share: number }
  /** At the same time as the action before it in the list. */
  | { readonly kind: 'together' }
  /** When a phase of the protocol changes. */
  | { readonly kind: 'when'; readonly subSeed: number }
  /** Repeatedly. */
  | { readonly kind: 'every'; readonly subSeed: number };

/** ZooKeeper's timeouts. A fault that ends just before a timeout tests other code than one that ends just after it. */
const TIME_LIMITS = ['tick', 'syncLimit', 'initLimit', 'session'] as const;
export type TimeLimit = (typeof TIME_LIMITS)[number];

/** How long a fault lasts. Instant faults ignore this. */
export type LengthDraft =
  /** On a scale from very short, 0, to as long as the fault may last, 100. */
  | { readonly kind: 'scale'; readonly share: number }
  | { readonly kind: 'limit'; readonly limit: TimeLimit; readonly plusMs: -1 | 0 | 1 }
  | { readonly kind: 'untilEvent'; readonly subSeed: number }
  /** Until this share of the rest of the fault phase has passed, in thousandths. */
  | { readonly kind: 'untilTime'; readonly share: number }
  /** Until the next action in the list. */
  | { readonly kind: 'next' }
  | { readonly kind: 'faultPhase' };

/** A drawn run has at least this share of the actions that its profile allows. With fewer, little goes wrong. */
const MIN_ACTIONS = 0.25;

export const drawDraft = (profile: Profile, seed: string): RunDraft =>
  drawValue(drafts(profile, Math.floor(MIN_ACTIONS * profile.actions)), seed);

/** One draw in this many prefers small or extreme values, as in the first run of a fast-check property. */
const BIAS = 2;

/** Returns the first value that `fc.sample` would draw, but synchronously and whatever a test has configured. */
export function drawValue<T>(arbitrary: fc.Arbitrary<T>, seed: string): T {
  const generator = xorshift128plus(new Random(seed).stream('fuzz').int(2 ** 32) - 2 ** 31);
  generator.jump();
  return arbitrary.generate(new fc.Random(generator), BIAS).value;
}

/**
 * The arbitrary of drafts, which never shrink to fewer than `fewestActions` actions. Add a new part at the end: parts
 * are drawn in this order, and a seed must keep its values for the existing parts.
 */
export function drafts(profile: Profile, fewestActions = 0): fc.Arbitrary<RunDraft> {
  const [fewest, most] = profile.requests;
  const [shortest, longest] = profile.duration;
  const client = record({
    workload: fc.constantFrom(...profile.workloads),
    requests: fc.integer({ min: fewest, max: most }),
    firstXid: sometimes(profile.lastXids).map(firstXid),
    subSeed,
  });
  return record({
    seed: subSeed,
    participants: weighted(profile.participants),
    observers: weighted(profile.observers),
    groups: sometimes(profile.groups),
    settings: settings(profile),
    environment: sometimes(profile.world),
    priorities: sometimes(profile.priorities),
    lastRestart: sometimes(profile.lastRestarts),
    durationMs: fc.noBias(fc.integer({ min: shortest, max: longest })),
    // With its bias, fast-check draws one client with few requests too often.
    clients: fc.noBias(fc.array(client, { minLength: 1, maxLength: profile.clients, size: 'max' })),
    actions: actions(profile, fewestActions),
    quorumLoss: sometimes(profile.quorumLosses),
    reconfigs: sometimes(profile.reconfigs),
    constants: sometimes(profile.constants),
    explorers: sometimes(profile.explorers),
    load: sometimes(profile.load),
    schedule: record({ kind: weighted(runKindsOf(profile)), subSeed }),
    feature: sometimes(profile.features),
    serverIds: sometimes(profile.serverIds),
    lateStart: sometimes(profile.lateStarts),
    steps: fc.constant(profile.steps),
    lasting: sometimes(profile.lastingFaults),
    dns: sometimes(profile.dns),
    stalls: sometimes(profile.stalls),
    ignoredRules: fc.constant(profile.ignoredRules),
  });
}

const runKindsOf = ({ stories }: Profile): Weights<RunKind> =>
  RUN_KINDS.flatMap((kind) => (stories[kind] === undefined ? [] : [[stories[kind], kind] as const]));

const settings = (profile: Profile): fc.Arbitrary<SettingsDraft | undefined> =>
  sometimes(profile.limits).map((subSeed) =>
    subSeed === undefined ? undefined : { ...pick(profile, SETTING_CHOICES), subSeed },
  );

/** One of the last 12 xids before a signed or an unsigned number of 32 bits overflows. */
const firstXid = (subSeed: number | undefined): number | undefined =>
  subSeed === undefined ? undefined : (subSeed % 2 === 0 ? 2 ** 31 : 2 ** 32) - 1 - (subSeed % 12);

/**
 * The actions are a flat list, because only a flat list shrinks well. Each run has only a few kinds of fault, as some
 * defects show only when other kinds are absent. The kinds are chosen first and never shrink: they are no part of the
 * run.
 */
const actions = (profile: Profile, fewest: number): fc.Arbitrary<readonly ActionDraft[]> =>
  fc.tuple(weighted(profile.kinds), subSeed).chain(([count, seed]) => {
    const action = record({
      kind: weighted(kindsOf(profile, count, seed)),
      when,
      length: lengthOf(profile),
      subSeed,
    });
    return fc.noBias(fc.array(action, { minLength: fewest, maxLength: profile.actions, size: 'max' }));
  });

/** One core kind, and `count` draws among the others. The core kind is as frequent as all the others together. */
function kindsOf(profile: Profile, count: number, seed: number): Weights<ActionKind> {
  const random = randomFor('kinds', seed);
  const draw = (weights: Profile['faults']): ActionKind =>
    random.weighted(Object.entries(weights).map(([kind, weight]) => [weight, kind as ActionKind] as const));
  const core = [count, draw(profile.core)] as const;
  return [core, ...Array.from({ length: count }, () => [1, draw(profile.faults)] as const)];
}

/** An arbitrary of weighted values, which shrinks to the first value. */
const weighted = <T>(choices: Weights<T>): fc.Arbitrary<T> =>
  fc.oneof(
    { withCrossShrink: true },
    ...choices.map(([weight, value]) => ({ weight, arbitrary: fc.constant(value) })),
  );

/**
 * A sub-seed never shrinks, because a nearby number names an unrelated stream. It is drawn without bias, because
 * small numbers are not special.
 */
const subSeed = fc.noShrink(fc.noBias(fc.integer({ min: 0, max: 2 ** 31 - 1 })));

/** A sub-seed in this percentage of runs, else undefined. Shrinks to undefined. */
const sometimes = (percent: number): fc.Arbitrary<number | undefined> =>
  fc.oneof(
    { withCrossShrink: true },
    { weight: 100 - percent, arbitrary: fc.constant(undefined) },
    { weight: percent, arbitrary: subSeed },
  );

const when: fc.Arbitrary<WhenDraft> = fc.oneof(
  { weight: 8, arbitrary: fc.nat({ max: 999 }).map((share) => ({ kind: 'at', share }) as const) },
  { weight: 12, arbitrary: subSeed.map((subSeed) => ({ kind: 'when', subSeed }) as const) },
  { weight: 4, arbitrary: fc.constant({ kind: 'together' } as const) },
  { weight: 1, arbitrary: subSeed.map((subSeed) => ({ kind: 'every', subSeed }) as const) },
);

const lengthOf = ({ timedEndings }: Profile): fc.Arbitrary<LengthDraft> =>
  fc.oneof(
    { weight: 10, arbitrary: fc.nat({ max: 100 }).map((share) => ({ kind: 'scale', share }) as const) },
    {
      weight: 4,
      arbitrary: fc
        .tuple(fc.constantFrom(...TIME_LIMITS), fc.constantFrom(0 as const, 1 as const, -1 as const))
        .map(([limit, plusMs]) => ({ kind: 'limit', limit, plusMs }) as const),
    },
    { weight: 8, arbitrary: subSeed.map((subSeed) => ({ kind: 'untilEvent', subSeed }) as const) },
    { weight: 4, arbitrary: fc.constant({ kind: 'next' } as const) },
    { weight: 1, arbitrary: fc.constant({ kind: 'faultPhase' } as const) },
    {
      weight: timedEndings,
      arbitrary: fc.nat({ max: 999 }).map((share) => ({ kind: 'untilTime', share }) as const),
    },
  );

const record = <T extends object>(parts: { [K in keyof T]: fc.Arbitrary<T[K]> }): fc.Arbitrary<T> =>
  fc.record(parts, { noNullPrototype: true }) as fc.Arbitrary<T>;
