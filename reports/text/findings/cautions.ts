/** The findings that fail nothing by themselves, but say why a pass may mean less than it seems to. */
import { JUDGED_BY } from '../../../sim/judge/checkers/promise-names.ts';
import { counted, cutList } from '../../../sim/kernel/numbers.ts';
import { isHandWritten, type RunPlan } from '../../../sim/model/plan/plan.ts';
import { whyNoHandshakes } from '../../../sim/model/plan/server-traits.ts';
import { isDoubt, type PartOutcome } from '../../../sim/model/trace/outcome.ts';
import type { RunResult } from '../../../sim/model/trace/result.ts';
import { partText } from '../run/outcome-text.ts';
import { type Finding, firstLines, notShown } from './finding.ts';

const MAX_NAMED = 3;

const TO_TEST: Readonly<Partial<Record<PartOutcome['kind'], string>>> = {
  fault: 'Give the fault a time and a target at which it has an effect.',
  expectation: 'Change the expectation or the timeline, so that the run could miss it.',
  check: 'Change the clients, so that the check could fail.',
  clients: 'Give the scenario clients whose steps succeed, or expect their errors.',
};

const toTest = ({ kind, isUnwatched }: PartOutcome): string | undefined =>
  isUnwatched ? 'Expect something of the time after the fault, at least `{ live: true }`.' : TO_TEST[kind];

/** Advice for a check that JavaScript code switched on by taking a function from its context, but never called. */
function toTestUncalled(
  { kind, name, subjects = [] }: PartOutcome,
  plan: RunPlan | undefined,
): string | undefined {
  const calls = Object.entries(JUDGED_BY).flatMap(([call, check]) => (check === name ? `\`${call}\`` : []));
  const hasCode = plan?.clients.some(({ code }) => code !== undefined) === true;
  if (kind !== 'check' || calls.length === 0 || subjects.length > 0 || !hasCode) return undefined;
  return `The code takes ${calls.join(' or ')} from its context, which asks for ${name}. Let it get to that call, or remove the name.`;
}

function toTestLookups({ lookupsOf, remark }: PartOutcome, plan: RunPlan | undefined): string | undefined {
  const client = plan?.clients.find(({ name }) => name === lookupsOf);
  if (client === undefined) return undefined;
  if (client.library?.name === 'curator' && client.external !== true)
    return 'The run holds for a Curator that is built with `ensembleTracker(false)`.';
  if (remark === true) return 'The run holds for newer releases of the library. Check which one you have.';
  return 'Add a client without code that has the same `library` and connect string, and expect an answer for it.';
}

/** One finding for all untested checks, expectations and the like. An unknown release has a finding of its own. */
export function untestedFindings(
  all: readonly PartOutcome[],
  plan: RunPlan | undefined,
  fails = false,
): Finding[] {
  const parts = all.filter(({ kind }) => kind !== 'release');
  const [first] = parts;
  if (first === undefined) return [];
  const written = plan && isHandWritten(plan) ? [...plan.timeline, ...plan.expectations] : undefined;
  const finding: Finding = {
    kind: 'notTested',
    subject: first.name,
    covers: parts.map(({ name }) => name),
    what: `${cutList(parts.map(partText), MAX_NAMED)}.`,
    defects: parts.flatMap(({ kind, name }) => (kind === 'defect' ? [name] : [])),
    place: written?.find(({ text }) => text === first.name)?.source,
    next: written
      ? [
          ...new Set(
            parts.flatMap(
              (part) => toTestUncalled(part, plan) ?? toTestLookups(part, plan) ?? toTest(part) ?? [],
            ),
          ),
        ]
      : [],
    evidence: firstLines(parts.slice(MAX_NAMED).map(partText)),
  };
  const why = plan && whyNoHandshakes(plan);
  const told =
    why === undefined
      ? finding
      : { ...finding, what: `what the scenario expects (${why}).`, next: [], evidence: [] };
  return [fails ? notShown(told) : told];
}

/** The findings for the parts that pass with a doubt. */
export function remarkFindings(parts: readonly PartOutcome[], plan?: RunPlan): Finding[] {
  const unused = parts.filter(({ doubt, advice }) => doubt !== undefined && advice === undefined);
  const weak = parts.filter(({ advice }) => advice !== undefined);
  const remarks = parts.filter((part) => isDoubt(part) && !part.doubt);
  const ofFaults = untestedFindings(unused, plan).map((finding): Finding => ({
    ...finding,
    kind: 'caution',
    what: `Nothing ran into ${finding.what}`,
  }));
  const ofWeakFaults = untestedFindings(weak, plan).map((finding): Finding => ({
    ...finding,
    kind: 'caution',
    what: `The run says little about ${finding.what}`,
    next: [...new Set(weak.flatMap(({ advice = [] }) => advice))],
  }));
  return [...untestedFindings(remarks, plan), ...ofFaults, ...ofWeakFaults];
}

/** Says how a scenario accepts this harm. One line is given at a time, because it may accept the other harms too. */
export const exceptionTexts = (harms: readonly PartOutcome[]): string[] =>
  harms
    .flatMap(({ exception }) => exception ?? [])
    .slice(-1)
    .map((line) => `To accept it, add to \`expect\`: ${line}`);

export const caution = (what: string, details: Partial<Finding> = {}): Finding => ({
  kind: 'caution',
  subject: what,
  what,
  ...details,
});

/** Cautions about Java code that may have stopped working without failing any check. */
export function javaCautions({
  unreachable = [],
  swallowed = [],
}: Pick<RunResult, 'unreachable' | 'swallowed'>): Finding[] {
  const errors = swallowed.slice(0, 1).map(({ error }) =>
    caution(`The Java code left an error unhandled: ${error.split(': ', 1).join()}.`, {
      next: ['That fails no run, because the error is of a library, or its process was ended meanwhile.'],
      evidence: firstLines(
        swallowed.map((each) => `${each.error}\n    at ${each.place}`),
        0,
        true,
      ),
    }),
  );
  return [
    ...unreachable.map(({ client, address, hint, place }) =>
      caution(`${client} could not reach ${address}.`, {
        subject: address,
        why: [hint],
        place: place && `at ${place}`,
      }),
    ),
    ...errors,
  ];
}

export function uncontrolledCautions({ uncontrolled = [] }: Pick<RunResult, 'uncontrolled'>): Finding[] {
  if (uncontrolled.length === 0) return [];
  const calls = uncontrolled.map(({ call, place }) => `${call} at ${place}`);
  const what = `The seed does not control ${counted(calls.length, 'call')}, so it may not repeat a run.`;
  return [caution(what, { subject: 'uncontrolled calls', evidence: firstLines(calls, 0, true) })];
}

/** Warns that a failure file has passed with its own seed. That may be chance, as other builds have other timing. */
export function absentFailureCautions({ recorded, real }: RunPlan, { seed, verdict }: RunResult): Finding[] {
  if (recorded?.promise === undefined || recorded.seed !== seed || verdict !== 'kept' || real) return [];
  const next = ["One run doesn't prove a fix. `replay` tries other seeds too."];
  return [
    caution(`This run lacks the failure that the file was written for: ${recorded.promise}.`, { next }),
  ];
}

export const gapCautions = ({ promises }: RunResult): Finding[] =>
  promises.flatMap(({ name, knownGap }) =>
    knownGap === undefined
      ? []
      : caution('A client saw something that ZooKeeper allows, but that many do not expect.', {
          subject: name,
          why: knownGap,
          next: ['To make such a run fail, add `gaps: broken` to the scenario.'],
        }),
  );
