/** What is to blame for a broken promise, and what runs on other releases showed. `zabsim history` has workarounds. */
import { versionsWith } from '../../../protocol/release/release.ts';
import { compareVersions } from '../../../protocol/release/versions.ts';
import { fixedText } from '../../../scenarios/history/defect-releases.ts';
import { SEEDS, variantOf } from '../../../scenarios/series/experiment.ts';
import { isPromise } from '../../../sim/judge/checkers/promise-names.ts';
import { groupBy } from '../../../sim/kernel/groups.ts';
import { counted, listed } from '../../../sim/kernel/numbers.ts';
import type { BrokenBy, TriedUpgrade } from '../../../sim/model/trace/broken-by.ts';
import { idsOf } from '../../../sim/model/trace/java-evidence.ts';
import type { PromiseResult } from '../../../sim/model/trace/result.ts';
import { causeText } from '../history/broken-by-text.ts';
import { otherCommand } from '../layout/shell-words.ts';
import { twinTable } from '../explanations/twin-text.ts';
import type { Reasons } from './finding.ts';
import { consequencesText } from '../explanations/story-text.ts';

type Broken = Pick<
  PromiseResult,
  | 'name'
  | 'brokenBy'
  | 'unexplained'
  | 'libraryDefect'
  | 'voidedBy'
  | 'givenUpBy'
  | 'stepRule'
  | 'goesOnToBreak'
>;

/** The run that has broken a promise. A campaign may not know the seed of a saved failure. */
interface FailedRun {
  readonly release?: string | undefined;
  readonly seed?: string | undefined;
}

/** Says what is to blame for a broken promise, as far as that is known, and what to do about it. */
export function blameOf(promise: Broken, { release, seed }: FailedRun, namedStep?: string): Reasons {
  const { name, brokenBy, libraryDefect, voidedBy, givenUpBy, stepRule, unexplained } = promise;
  if (voidedBy !== undefined)
    return {
      why: [
        `ZooKeeper does not promise to survive ${voidedBy === namedStep ? 'that step' : `this fault: ${voidedBy}`}.`,
      ],
    };
  if (libraryDefect !== undefined)
    return {
      why: [`This is the known defect ${libraryDefect.id}. ${libraryDefect.title}`],
      next: [
        `For a workaround, see \`zabsim history ${libraryDefect.id}\`. ${acceptanceText(idsOf(libraryDefect))}`,
      ],
      defects: idsOf(libraryDefect),
    };
  if (givenUpBy !== undefined) return settingReasons(name, givenUpBy);
  if (!isPromise(name)) return {};
  if (unexplained !== undefined)
    return {
      why: [`It is unknown whether ${name} was broken by known defects: ${unexplained}.`],
      next: ['Repeat the run, and let Zabsim look for a known defect.'],
    };
  const why = brokenBy === undefined ? [] : [`${causeText([name], brokenBy, release)}.`];
  if (brokenBy !== undefined && brokenBy.defects.length > 0)
    return {
      why,
      twin: twinTable(brokenBy),
      trials: releaseTrials([promise], seed),
      commands: historyCommands(brokenBy.defects),
      defects: brokenBy.defects,
    };
  const suspect = stepRule ? "Zabsim's model" : 'ZooKeeper or of Zabsim';
  return {
    why: stepRule ? [`${suspect} broke a step rule of ${name}.`, ...consequencesText(promise), ...why] : why,
    next: [`Check your changes to ZooKeeper's code. Without any, report this as a defect of ${suspect}.`],
  };
}

const acceptanceText = (ids: readonly string[]): string =>
  `Or accept the defect: add .allowKnown("${ids.join('", "')}") to a Java test, or --allow-known ${ids.join()} to a campaign.`;

function settingReasons(name: string, givenUpBy: NonNullable<Broken['givenUpBy']>): Reasons {
  const why = [`With ${givenUpBy}, the ensemble gives ${name} up.`];
  switch (givenUpBy) {
    case 'forceSync=no':
      return { why, next: ['Remove forceSync=no from the settings of all servers.'] };
    case 'a disagreement about the voters':
      return { why, next: ['Give all servers the same voters in their zoo.cfg files.'] };
    case 'refused handshakes':
      return {
        why: [
          `${isPromise(name) ? 'The servers' : 'A client and a server'} refused each other in TLS or SASL.`,
        ],
        next: ['Repair their credentials. A replay names the reason.'],
      };
    case 'settings that need a follower':
      return {
        why: [
          'The leader has no follower. With leaderServes=no it takes no clients, and with an observerMasterPort observers connect only to followers.',
        ],
        next: ['Remove these settings, or add voters.'],
      };
  }
}

/** The known defects that a trace of real servers shows. The failure was not rerun on other releases. */
export const defectReasons = (
  defects: readonly string[],
  release: string | undefined,
): Record<'why' | 'commands' | 'defects', readonly string[]> => ({
  defects,
  why: defects.map(
    (issue) => `The trace shows a known defect of this release: ${issue} (${fixedText(issue, release)}).`,
  ),
  commands: historyCommands(defects),
});

const historyCommands = (defects: readonly string[]): string[] =>
  defects.map((issue) => `npx zabsim history ${issue}`);

/** What runs on other releases have shown about the promises of one finding: an upgrade, and the first one's twin. */
export function releaseTrials(promises: readonly Broken[], seed?: string): NonNullable<Reasons['trials']> {
  const causes = promises.flatMap(({ name, brokenBy }) => (brokenBy ? [{ name, seed, ...brokenBy }] : []));
  // Only the newest of the upgrades that helped is shown. It also keeps the other promises whose defects it lacks.
  const [newest] = causes
    .filter((cause) => helpOf(cause) !== undefined)
    .toSorted((a, b) => compareVersions(helpOf(b)?.release ?? '', helpOf(a)?.release ?? ''));
  const told = causes.filter((cause) => cause === newest || helpOf(cause) === undefined);
  const results = [...causes.slice(0, 1).flatMap(twinTexts), ...new Set(told.flatMap(upgradeTexts))];
  // Each result begins with its flag, which is short enough not to need a line of its own.
  return results.map((text) => ({ text, items: [] }));
}

/** `name` is that of the promise, and `seed` that of the failed run. */
type Cause = BrokenBy & { readonly name: string; readonly seed: string | undefined };

const helpOf = ({ upgrades = [] }: Cause): Extract<TriedUpgrade, { outcome: 'kept' }> | undefined =>
  upgrades.find((upgrade) => upgrade.outcome === 'kept');

const withFlag = (release: string): string => `With ${otherCommand(['--release', release])}`;

/** Turns the flag of `withFlag` into the option of `simulate`, because a test has no command line. */
export const withReleaseOption = (text: string): string =>
  text.replace(/^With --release "?(\S+?)"?, /, "With `release: '$1'`, ");

function twinTexts({ name, defects, twin }: Cause): string[] {
  if (twin === undefined) return [];
  const change = twin.release === undefined ? `Without ${listed(defects)}` : withFlag(twin.release);
  const others = twin.broken.length === 0 ? '' : `, but breaks ${listed(twin.broken)}`;
  return [`${change}, this seed keeps ${name}${others}.`];
}

function upgradeTexts(cause: Cause): string[] {
  const help = helpOf(cause);
  if (help === undefined) return failureTexts(cause);
  const { release, flag, seeds } = help;
  const change = flag === undefined ? `With ${release} in place of each affected release` : withFlag(flag);
  const who = seeds === 1 ? 'this seed keeps' : `this seed and ${otherSeedsText(seeds, cause.seed)} keep`;
  return [[`${change}, ${who} ${cause.name}.`, ...failureTexts(cause)].join(' ')];
}

/** Names the other seeds that kept a promise. If some didn't test it, the result has only their number. */
const otherSeedsText = (seeds: number, seed: string | undefined): string =>
  seed === undefined || seeds < SEEDS.some
    ? counted(seeds - 1, 'other')
    : `seeds ${variantOf(seed, 1)} to ${variantOf(seed, seeds - 1)}`;

/** The results of releases that didn't help. Each names the defects they lack, so it can't read as a regression. */
function failureTexts({ name, seed, defects, upgrades = [] }: Cause): string[] {
  const seen = upgrades.flatMap((upgrade) => {
    if (upgrade.outcome === 'kept') return [];
    const { release } = upgrade;
    const lacks = listed(defects.filter((issue) => !versionsWith(issue).includes(release)));
    return { release, what: `(without ${lacks}), ${failureText(upgrade, name, seed)}` };
  });
  return [...groupBy(seen, ({ what }) => what)].map(
    ([what, group]) => `On ${listed(group.map(({ release }) => release))} ${what}.`,
  );
}

/** The failed run's seed is tried first, so it has kept the promise if the failure is another seed's. */
function failureText(upgrade: TriedUpgrade, name: string, seed: string | undefined): string {
  if (upgrade.outcome !== 'broken') return `the run couldn't test ${name}`;
  const breaks = `breaks ${upgrade.promise}`;
  if (seed === undefined) return `seed ${upgrade.seed} ${breaks}`;
  return upgrade.seed === seed
    ? `this seed ${breaks}`
    : `this seed keeps ${name}, but seed ${upgrade.seed} ${breaks}`;
}
