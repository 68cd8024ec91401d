/** Says what a fault did, with the parameters that were set. Chains, counterexamples and the viewer all use it. */
import type { Distribution } from '../../../kernel/distributions.ts';
import { counted, listed } from '../../../kernel/numbers.ts';
import { driftText, rateText, shareText, timeText } from '../../../kernel/quantities.ts';
import { causeClause, causeWords, type Occurrence } from '../../catalogues/cause-clause.ts';
import type { CauseWords } from '../../catalogues/cause-definition.ts';
import type { CauseId } from '../../catalogues/causes.ts';
import { definitionOf, type FaultKind } from '../../catalogues/fault-kinds.ts';
import { callWords, type Fault, type FaultOf, isOfCall, restartDetail } from '../fault-plan.ts';
import { distributionWords } from './distributions.ts';
import { flowText } from './flow.ts';

/** The entry in the catalogue of causes for this fault. Undefined if the fault can't cause an outage. */
export const causeIdOf = (fault: Fault): CauseId | undefined =>
  'power' in fault && fault.power === 'lost' ? 'powerLoss' : definitionOf(fault.kind).cause;

/**
 * Turns the sides of a fault into `who` and `others`, without naming anybody twice. Sides overlap in a fault such as
 * `link: [leader, all]`. If both sides are the same, there are no `others`.
 */
export function whoAndOthers(sides: readonly (readonly string[])[]): Pick<Occurrence, 'who' | 'others'> {
  const [first = [], ...rest] = sides.filter((side) => side.length > 0);
  const who = new Set(first);
  const second = new Set(rest.flat());
  if (!second.isSubsetOf(who)) return { who: [...who], others: [...second.difference(who)] };
  const isPart = second.size > 0 && second.size < who.size;
  return isPart ? { who: [...who.difference(second)], others: [...second] } : { who: [...who] };
}

/** `the disk of zk2 took 400ms per fsync`. With `isGroup`, `who` is one name for several, such as "the followers". */
export function faultClause(fault: Fault, parties: Omit<Occurrence, 'id'>, isGroup = false): string {
  const cause = { ...parties, id: causeIdOf(fault) ?? 'unknown', detail: detailOf(fault) };
  const words = causeWords(cause, isGroup);
  const oneWay = 'oneWay' in fault && fault.oneWay;
  const fromParameters = CLAUSES[fault.kind] as Clause<FaultKind> | undefined;
  const clause =
    fromParameters?.(fault, {
      ...words,
      between: betweenText(cause, words, oneWay),
      hasSides: !!cause.others,
    }) ??
    definitionOf(fault.kind).clause?.(words.who) ??
    causeClause(cause, isGroup);
  return clause + suffixOf(fault);
}

/** The `detail` that the words of the fault's cause expect. */
export function detailOf(fault: Fault): string | undefined {
  if (isOfCall(fault)) return callWords(fault);
  if (fault.kind === 'partition' && fault.groups.length > 2 && !fault.oneWay)
    return `a split into ${fault.groups.length} groups`;
  return causeIdOf(fault) === 'closedPort' && 'port' in fault && fault.port !== 'all'
    ? `${fault.port} port`
    : undefined;
}

/** Details of a crash or restart. Without them, a delayed crash would seem immediate, and an upgrade a restart. */
function suffixOf(fault: Fault): string {
  if (fault.kind === 'crash' && fault.afterWrites)
    return ` after ${counted(fault.afterWrites, 'more write')}`;
  if (fault.kind === 'crash' && fault.afterEffects)
    return ` after ${counted(fault.afterEffects, 'more effect')}`;
  if (fault.kind === 'stretch' && fault.busyMs) return ` by ${timeText(fault.busyMs)} at each entry`;
  return restartDetail(fault);
}

/** Names the two ends of links. "Between" would be ambiguous if the first end is a list with its own "and". */
function betweenText(cause: Occurrence, { who, others }: CauseWords, oneWay: boolean): string {
  if (cause.others === undefined) return `among ${who}`;
  if (oneWay) return `from ${who} to ${others}`;
  return cause.who.length + cause.others.length === 2
    ? `between ${who} and ${others}`
    : `from ${who} to ${others} and back`;
}

function delayText(delay: Distribution): string {
  if (delay.kind === 'uniform') return `${timeText(delay.minMs)} to ${timeText(delay.maxMs)}`;
  return flowText(distributionWords(delay));
}

/** Joins the effects of the parameters that were set. */
const effects = (...texts: readonly (string | false | undefined)[]): string =>
  listed(texts.filter((text) => typeof text === 'string'));

type Clause<Kind extends FaultKind> = (
  fault: FaultOf<Kind>,
  words: CauseWords & { readonly between: string; readonly hasSides: boolean },
) => string | undefined;

/** The faults whose words depend on their parameters. If an entry returns undefined, the catalogue's words fit. */
const CLAUSES: { readonly [Kind in FaultKind]?: Clause<Kind> } = {
  partition: ({ oneWay }, { between }) =>
    oneWay ? `the links ${between} were cut in that direction` : undefined,
  // A run knows the two halves that a bridge separates. A plan knows only the server that reaches both.
  bridge: (_, { who, hasSides }) =>
    hasSides ? undefined : `some links between servers were cut (a bridge with ${who})`,
  flap: ({ downMs, upMs }, { between }) =>
    `the links ${between} flapped (${timeText(downMs)} down, ${timeText(upMs)} up)`,
  hold: (_, { between }) => `packets ${between} were held back`,
  link: ({ loss, bursts, latency, jitter, bandwidth }, { between }) =>
    `the links ${between} ${effects(
      loss !== undefined && `lost ${shareText(loss)} of their packets`,
      bursts &&
        `lost ${shareText(bursts.loss)} of their packets in bursts (${timeText(bursts.forMs)} every ${timeText(bursts.everyMs)})`,
      latency && `had a latency of ${delayText(latency)}`,
      jitter && `had a jitter of ${delayText(jitter)}`,
      bandwidth !== undefined && `were limited to ${rateText(bandwidth)}`,
    )}`,
  disconnect: ({ told }, { between }) =>
    `the connections ${between} ${{ both: 'were reset', first: 'broke, with a reset at only one end', nobody: 'broke silently' }[told]}`,
  slowDisk: ({ fsync, throughput }, { who, was, disk }) =>
    `the ${disk} of ${who} ${effects(
      fsync && `took ${delayText(fsync)} per fsync`,
      throughput !== undefined && `${was} limited to ${rateText(throughput)}`,
    )}`,
  slowCpu: ({ speed, stage }, { who }) =>
    `the threads of ${who} ${effects(
      speed !== undefined && `ran at ${speed} times their usual speed`,
      stage && `woke up ${delayText(stage)} late`,
    )}`,
  clock: ({ stepMs, driftPpm, freeze }, { who }) =>
    `the ${driftPpm === undefined && freeze !== 'both' ? 'wall clock' : 'clocks'} of ${who} ${effects(
      stepMs !== undefined && `jumped ${stepMs < 0 ? 'back' : 'ahead'} by ${timeText(Math.abs(stepMs))}`,
      driftPpm !== undefined && `ran ${driftText(Math.abs(driftPpm))} too ${driftPpm < 0 ? 'slow' : 'fast'}`,
      freeze && (freeze === 'wall' && driftPpm !== undefined ? 'had their wall time frozen' : 'stood still'),
    )}`,
  flipBit: (fault, { who }) => `a bit flipped in the ${fault.in} of ${who}`,
  expire: ({ password }, { who }) =>
    password === 'wrong'
      ? `another process tried to use the session of ${who} with a wrong password`
      : `Zabsim began to expire the session of ${who}, by closing it from another connection`,
};
