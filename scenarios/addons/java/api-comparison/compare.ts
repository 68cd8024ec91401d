/** Makes the API comparison on two sides, and compares every answer, watch event and tree. */
import { setImmediate } from 'node:timers/promises';
import { uniqBy } from 'es-toolkit/array';
import type { ZnodeView } from '../../../../protocol/database/data-tree.ts';
import { hasSession } from '../../../../protocol/database/ephemeral-type.ts';
import { sid } from '../../../../protocol/ids.ts';
import { groupBy } from '../../../../sim/kernel/groups.ts';
import { fromMs } from '../../../../sim/kernel/time.ts';
import type { OperationPlan } from '../../../../sim/model/plan/client-plan.ts';
import type { RunPlan } from '../../../../sim/model/plan/plan.ts';
import { flowPairs } from '../../../../sim/model/plan/text/flow.ts';
import { scenarioNames } from '../../../../sim/model/plan/text/names.ts';
import { JudgedRun } from '../../../../sim/run/judged-run.ts';
import { serverParty } from '../../../../sim/model/trace/party.ts';
import { operationWords } from '../../../format/operations.ts';
import { SHORT_SLICE } from '../servers/observation.ts';
import type { ApiComparison } from '../servers/stored-summary.ts';
import {
  type RecordedAnswer,
  type FieldDifference,
  type AnswerFields,
  firstDifference,
  Transcript,
} from '../servers/transcript.ts';
import {
  type StopPlace,
  type PlacedStop,
  ROLES,
  type RequestList,
  requestListOf,
  stopsFor,
  type ComparedRequest,
} from './request-list.ts';

/** Puts the plan on the servers of one side: real ones, or simulated ones of some release. */
type TourSide = (plan: RunPlan) => RunPlan;

interface TourOptions {
  readonly own: TourSide;
  readonly other: TourSide;
  /** The releases of both sides, as plans name them. */
  readonly releases: readonly string[];
  readonly signal: AbortSignal;
  /** By default, all stops are made. */
  readonly stops?: readonly PlacedStop[];
}

interface Tour extends ApiComparison {
  /** A plan with the first stop of each difference, and no others. */
  readonly example: RunPlan;
}

export const COMPARISON_SEED = '1';
const SECOND_SEED = '2';

/**
 * Releases have races in snapshots and restarts, so a difference counts only if a second seed has it too. That seed
 * makes all stops only if one of each kind is not enough.
 */
export async function compareApi(options: TourOptions): Promise<Tour> {
  const { releases, stops = stopsFor(releases) } = options;
  const { findings, requests, lost } = await compare(stops, options, COMPARISON_SEED);
  const examplesOf = (kinds: readonly Kind[]) =>
    stops.filter((stop) => kinds.some(([first]) => first.stop === stop));
  const foundAgainAt = async (chosen: readonly PlacedStop[]): Promise<readonly Finding[]> => {
    const subjects = new Set(
      (await compare(chosen, options, SECOND_SEED)).findings.map(({ subject }) => subject),
    );
    return findings.filter(({ subject }) => subjects.has(subject));
  };
  let kinds = byKind(findings);
  const confirmed = kinds.length === 0 ? [] : await foundAgainAt(examplesOf(kinds));
  if (kinds.some(([first]) => !confirmed.includes(first))) kinds = byKind(await foundAgainAt(stops));
  const examples = examplesOf(kinds);
  return {
    requests,
    differences: kinds.map((all) => ({ subject: all[0].subject, ...all[0].difference, count: all.length })),
    ...(lost > 0 && { incomplete: `neither side has answered ${lost} of its requests` }),
    ...(examples.length > 0 && { excerpt: { releases, folders: examples.map(({ folder }) => folder) } }),
    example: requestListOf(examples, releases).plan,
  };
}

async function compare(stops: readonly PlacedStop[], options: TourOptions, seed: string) {
  const route = requestListOf(stops, options.releases);
  const own = await travel(route, options.own, seed, options.signal);
  const other = await travel(route, options.other, seed, options.signal);
  const isLost = ({ id, by }: ComparedRequest): boolean =>
    by !== 'guest' && ![own, other].some(({ answers }) => answers.get(id)?.hasReply);
  return {
    findings: [...inAnswers(route, own, other), ...inTrees(stops, own, other)],
    requests: route.requests.length,
    lost: route.requests.filter(isLost).length,
  };
}

interface Travel {
  readonly answers: ReadonlyMap<string, RecordedAnswer>;
  readonly otherEvents: AnswerFields;
  /** Each has its znodes by path. */
  readonly trees: readonly (StopPlace & { readonly znodes: AnswerFields })[];
}

/** The servers of a bad patch may elect without end. `TurnLimit` then ends the run. */
async function travel(
  route: RequestList,
  side: TourSide,
  seed: string,
  signal: AbortSignal,
): Promise<Travel> {
  const transcript = new Transcript(route.plan);
  const run = new JudgedRun(side(route.plan), seed, { checkers: false, sinks: [transcript] });
  const { queue, processes } = run.cluster;
  const trees: Travel['trees'][number][] = [];
  for (const [rest, ms] of route.restsMs.entries()) {
    const goesOn = (): boolean => queue.now < fromMs(ms);
    while (!run.settling.isOver && goesOn()) {
      const end = queue.processed + SHORT_SLICE;
      run.runWhile(() => queue.processed < end && goesOn());
      await setImmediate();
      signal.throwIfAborted();
    }
    for (const [at, role] of ROLES.entries()) {
      const view = processes.serverOf(serverParty(sid(at + 1)))?.details?.znodes ?? [];
      trees.push({ role, isAfterRestart: rest > 0, znodes: znodesOf(view, transcript) });
    }
  }
  const answers = new Map(transcript.answers.map((answer) => [answer.id, answer]));
  return { answers, otherEvents: transcript.otherEvents, trees };
}

/** The hooks of real servers report neither the counts of quotas nor containers and TTLs. Stops ask for those. */
const znodesOf = (view: readonly ZnodeView[], transcript: Transcript): AnswerFields =>
  Object.fromEntries(
    view
      .filter(({ path }) => !path.endsWith('/zookeeper_stats'))
      .map(({ path, data, version, ephemeralOwner: owner }) => [
        path,
        {
          data: transcript.dataOf(path, data),
          version,
          owner: hasSession(owner) ? transcript.ownerOf(owner) : undefined,
        },
      ]),
  );

interface Finding {
  readonly stop: PlacedStop | undefined;
  readonly subject: string;
  readonly difference: FieldDifference;
}

/** The findings that are alike. The first one stands for all. */
type Kind = readonly [Finding, ...Finding[]];

const placeText = ({ role, isAfterRestart }: StopPlace): string =>
  `on the ${role}${isAfterRestart ? ' after the restart' : ''}`;
const operationText = (plan: OperationPlan): string =>
  `\`${flowPairs(operationWords(plan, scenarioNames([], [])))}\``;

function subjectOf(what: string, place: StopPlace, stop: PlacedStop | undefined): string {
  if (stop === undefined) return `${what} ${placeText(place)}`;
  const main = operationText(stop.operation);
  return `${main} ${stop.condition}, ${placeText(place)}${what === main ? '' : `, in ${what}`}`;
}

function* inAnswers({ requests }: RequestList, own: Travel, other: Travel): Generator<Finding> {
  const fieldsOf = (answer: RecordedAnswer | undefined): AnswerFields =>
    answer === undefined ? { error: 'no answer' } : { ...answer.fields, events: answer.events };
  for (const request of requests) {
    const { id, stop, operation } = request;
    const difference = firstDifference(fieldsOf(own.answers.get(id)), fieldsOf(other.answers.get(id)));
    if (difference) yield { stop, difference, subject: subjectOf(operationText(operation), request, stop) };
  }
  const difference = firstDifference({ events: own.otherEvents }, { events: other.otherEvents });
  if (difference) yield { stop: undefined, difference, subject: 'without a request' };
}

function* inTrees(stops: readonly PlacedStop[], own: Travel, other: Travel): Generator<Finding> {
  const byFolder = new Map(stops.map((stop) => [stop.folder, stop]));
  for (const [at, { znodes, ...place }] of own.trees.entries()) {
    const theirs = other.trees[at]?.znodes ?? {};
    for (const path of Object.keys({ ...znodes, ...theirs })) {
      const difference = firstDifference({ znode: znodes[path] }, { znode: theirs[path] });
      if (difference === undefined) continue;
      const [stop] = path.split('/').flatMap((name) => byFolder.get(`/${name}`) ?? []);
      yield { stop, difference, subject: subjectOf(`the tree at ${path}`, place, stop) };
    }
  }
}

/** Only the first finding of a stop counts, because the others mostly follow from it. */
function byKind(findings: readonly Finding[]): readonly Kind[] {
  const firsts = uniqBy(findings, (finding) => finding.stop ?? finding);
  return [...groupBy(firsts, kindOf).values()];
}

/** Other values, the position in a multi and the name of a client vary from stop to stop. */
function kindOf({ stop, difference: { field, own, other } }: Finding): string {
  const what = field === 'error' ? [own, other] : field.replace(/ \d+| for .*/, '');
  return [stop?.operation.op, what].join();
}
