import { xmlOf } from '../../scenarios/io/xml.ts';
import { absentServersText } from '../text/metrics/absent-servers-text.ts';
import { splitBrainText } from '../text/metrics/split-brain-text.ts';
import { type Finding, isFailure, subjectsOf, titleOf } from '../text/findings/finding.ts';
import { findingLines } from '../text/findings/findings-text.ts';
import { UNWRAPPED } from '../text/explanations/znode-history-text.ts';
import { meaningTexts } from '../text/explanations/harm-text.ts';
import { finderBy } from '../../sim/kernel/groups.ts';
import type { PromiseResult } from '../../sim/model/trace/result.ts';
import { isRed } from '../../scenarios/series/green.ts';
import type { Write } from '../text/run/reporter.ts';
import { interruptedAfter, type Reporter, runsIn } from '../text/run/runs-result.ts';
import type { SeedsSummary } from '../text/seeds/seeds-summary.ts';
import { repeatCommand, repeatLines } from '../text/run/reproduce.ts';
import { repeatOfRun } from '../text/run/run-token.ts';
import { findingsOfRecord, type RunRecord } from '../text/run/run-record.ts';
import type { PartOutcome } from '../../sim/model/trace/outcome.ts';
import { untestedLines } from '../text/run/outcome-text.ts';

/** A run as a suite, with a case per promise, check and expectation. Untested ones are skipped, or fail if strict. */
export function runSuite(record: Pick<RunRecord, 'plan' | 'result' | 'real' | 'inputs'>): Suite {
  const { result, real } = record;
  const { scenario, seed, version, fingerprint, release, wallMs } = result;
  const failures = findingsOfRecord(record)
    .filter(isFailure)
    .map((finding) => ({ ...finding, lines: findingLines(finding, UNWRAPPED) }));
  const run = { ...record, failures };
  const splitBrain = splitBrainText(result)?.sentence;
  const absentServers = absentServersText(result).join(' ');
  return {
    name:
      real === undefined
        ? `${scenario} (seed ${seed})`
        : `${scenario} (ZooKeeper ${real.release}, round ${real.number})`,
    seconds: wallMs / 1000,
    properties: {
      seed,
      version,
      fingerprint,
      ...(release !== undefined && { release }),
      ...(splitBrain !== undefined && { splitBrain }),
      ...(absentServers !== '' && { absentServers }),
      ...real?.junitProperties,
    },
    cases: [
      ...result.outcomes.map((part, index) => caseOf(part, result.promises[index], run)),
      ...(result.failsStrict ? run.failures.map((doubt) => doubtCase(doubt, run)) : []),
    ],
  };
}

const doubtCase = (doubt: Failure, run: Run): TestCase => ({
  className: `${run.result.scenario}.strict`,
  name: 'no doubt',
  problem: failure(titleOf(doubt), run, doubt.lines, doubt),
});

type Failure = Finding & { readonly lines: readonly string[] };
type Run = Pick<RunRecord, 'plan' | 'result' | 'real' | 'inputs'> & { readonly failures: readonly Failure[] };

const failuresAbout = finderBy<Failure, string>(subjectsOf);

/** The user's checks get the class name of promises, because CI servers already track them under that name. */
const namesOf = ({ kind, name }: PartOutcome, scenario: string): TestCase => ({
  className: `${scenario}.${kind === 'check' ? 'promise' : kind}`,
  name,
});

function caseOf(part: PartOutcome, promise: PromiseResult | undefined, run: Run): TestCase {
  const { result } = run;
  const { outcome, why = '', remark } = part;
  const base = namesOf(part, result.scenario);
  const meaning = meaningTexts(promise ?? {});
  if (outcome === 'failed') return { ...base, problem: failureOf(part, promise, run) };
  if (outcome === 'held')
    return promise?.knownGap
      ? { ...base, output: ['missed, but not promised:', ...promise.knownGap].join('\n') }
      : base;
  if (result.notShown && !remark) return { ...base, problem: failure(untestedLines([part]).join(), run) };
  return { ...base, problem: { kind: 'skipped', message: [why, ...meaning].join('. ') } };
}

/** An extra suite for whatever makes a scenario's runs fail together, such as a check that none has tested. */
function suitesOfAllRuns({ scenario, planned, first, verdict }: SeedsSummary): readonly Suite[] {
  const { untested, doubted = [], failsStrict } = verdict;
  if (planned <= 1 || first === undefined || !isRed(verdict)) return [];
  // The first run usually shows everything that the runs have left untested.
  const command = repeatCommand('run', { ...first.result, failsStrict });
  const cases = (failsStrict ? doubted : untested).map((part): TestCase => {
    const [message = ''] = untestedLines([part], planned);
    return {
      ...namesOf(part, scenario),
      problem: { kind: 'failure', message, text: `${message}\n${command}` },
    };
  });
  return [{ name: `${scenario} (all runs)`, seconds: 0, cases }];
}

/** CI servers list each promise as a test, so one that broke as a consequence fails too, and shows the main finding. */
function failureOf({ name, why = '' }: PartOutcome, promise: PromiseResult | undefined, run: Run): Problem {
  const [finding] = failuresAbout(run.failures, name);
  if (finding === undefined) return failure(why, run);
  if (finding.subject === name) return failure(titleOf(finding), run, finding.lines, finding);
  return failure(why, run, [...(promise?.evidence ?? []), ...finding.lines], finding);
}

function failure(
  message: string,
  run: Run,
  lines: readonly string[] = [message],
  finding?: Finding,
): Problem {
  const view = run.real === undefined ? [repeatCommand('view', run.result)] : [];
  return {
    kind: 'failure',
    message: message.split('\n', 1).join(),
    text: [...lines, ...view, ...repeatLines(repeatOfRun(run, finding))].join('\n'),
  };
}

/** A test suite in the JUnit format that CI servers read. */
export interface Suite {
  readonly name: string;
  readonly seconds: number;
  readonly properties?: Readonly<Record<string, string>>;
  readonly cases: readonly TestCase[];
}

export interface TestCase {
  readonly className: string;
  readonly name: string;
  /** Undefined if the test passed. */
  readonly problem?: Problem | undefined;
  /** Further information about a test that passed. */
  readonly output?: string;
}

type Problem =
  | { readonly kind: 'failure' | 'error'; readonly message: string; readonly text: string }
  | { readonly kind: 'skipped'; readonly message?: string | undefined };

const HEAD = '<?xml version="1.0" encoding="UTF-8"?>\n<testsuites name="zabsim">\n';
const TAIL = '</testsuites>\n';

export const junitXml = (suites: readonly Suite[]): string => HEAD + suites.map(suiteXml).join('') + TAIL;

/** The last suite after an interrupt. Without it, a CI server would show the runs so far as a success. */
export const interruptedSuite = (message: string): Suite => ({
  name: 'zabsim run',
  seconds: 0,
  cases: [
    {
      className: 'zabsim.run',
      name: 'all runs have ended',
      problem: { kind: 'error', message, text: message },
    },
  ],
});

/** Writes each run as it ends, so that the memory does not grow with the number of seeds. */
export function junitReporter(write: Write): Reporter {
  let head = HEAD;
  const add = (suites: readonly Suite[], tail = ''): void => {
    write(head + suites.map(suiteXml).join('') + tail);
    head = '';
  };
  return {
    onRun: (record) => add([runSuite(record)]),
    endScenario: (_verdict, summary) => add(suitesOfAllRuns(summary)),
    end: (result) =>
      add(result.end === 'interrupted' ? [interruptedSuite(interruptedAfter(runsIn(result)))] : [], TAIL),
  };
}

function suiteXml({ name, seconds, properties = {}, cases }: Suite): string {
  const count = (kind: string): number => cases.filter(({ problem }) => problem?.kind === kind).length;
  const totals = { failures: count('failure'), errors: count('error'), skipped: count('skipped') };
  const property = Object.entries(properties).map(([name, value]) => ({ $: { name, value } }));
  return xmlOf({
    testsuite: {
      $: { name, tests: cases.length, ...totals, time: seconds.toFixed(3) },
      ...(property.length > 0 && { properties: { property } }),
      testcase: cases.map(caseElement),
    },
  });
}

const caseElement = ({ className, name, problem, output }: TestCase): object => ({
  $: { classname: className, name, time: 0 },
  'system-out': output,
  ...(problem && {
    [problem.kind]: { $: { message: problem.message }, _: 'text' in problem ? problem.text : undefined },
  }),
});
