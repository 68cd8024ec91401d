/** Whose mistake a broken promise is, and what helps: an upgrade that was tried, or a workaround that fits the run. */
import { factsOf, versionIn, versionsWith, withoutDefects } from '../../../protocol/release/release.ts';
import { compareVersions, NEWEST } from '../../../protocol/release/versions.ts';
import {
  fixedText,
  harmsUpgrades,
  repairsOf,
  successorsIn,
} from '../../../scenarios/history/defect-releases.ts';
import { upgradeCandidates } from '../../../scenarios/history/upgrade-candidates.ts';
import { withFittingWorkaround } from '../../../scenarios/history/workarounds.ts';
import { isPromise } from '../../../sim/judge/checkers/promise-names.ts';
import { groupBy } from '../../../sim/kernel/groups.ts';
import { counted, listed } from '../../../sim/kernel/numbers.ts';
import type { RunPlan } from '../../../sim/model/plan/plan.ts';
import type { BrokenBy, TriedUpgrade } from '../../../sim/model/trace/broken-by.ts';
import { idsOf } from '../../../sim/model/trace/java-evidence.ts';
import type { PromiseResult } from '../../../sim/model/trace/result.ts';
import { causeText } from '../history/broken-by-text.ts';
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

/** Says what is to blame for a broken promise, as far as that is known, and what to do about it. */
export function blameOf(promise: Broken, release: string | undefined, namedStep?: string): Reasons {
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
      next: [`${libraryDefect.workaround} ${acceptanceText(idsOf(libraryDefect))}`],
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
      next: [...againstDefects([promise], release), ...exceptionFor(brokenBy.defects, release)],
      commands: historyCommands(brokenBy.defects),
      defects: brokenBy.defects,
    };
  const suspect = stepRule ? "Zabsim's model" : 'ZooKeeper or of Zabsim';
  return {
    why: stepRule ? [`${suspect} broke a step rule of ${name}.`, ...consequencesText(promise), ...why] : why,
    next: [`Check your changes to ZooKeeper's code. Without any, report this as a defect of ${suspect}.`],
  };
}

/** The line with which a user accepts known defects. A release that is only a list of defects was chosen for them. */
const exceptionFor = (defects: readonly string[], release: string | undefined): string[] =>
  release === undefined || versionIn(release) === undefined
    ? []
    : [
        `To test without ${defects.length === 1 ? 'it' : 'them'}, give \`release: '${withoutDefects(release, defects)}'\`.`,
      ];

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

/** Advice on known defects that a trace of real servers shows. The failure was not rerun on other releases. */
export const defectReasons = (
  defects: readonly string[],
  release: string | undefined,
  plan: RunPlan,
): Record<'why' | 'next' | 'commands' | 'defects', readonly string[]> => ({
  defects,
  why: defects.map(
    (issue) => `The trace shows a known defect of this release: ${issue} (${fixedText(issue, release)}).`,
  ),
  next: stepsAgainst({ defects, workarounds: withFittingWorkaround(defects, plan) }, release),
  commands: historyCommands(defects),
});

const historyCommands = (defects: readonly string[]): string[] =>
  defects.map((issue) => `npx zabsim history ${issue}`);

/** The steps against the defects that have broken the promises of one finding. */
export function againstDefects(promises: readonly Broken[], release: string | undefined): string[] {
  const causes = promises.flatMap(({ name, brokenBy }) => (brokenBy ? [{ name, ...brokenBy }] : []));
  // Advise only the newest of the upgrades that helped. It also keeps the other promises whose defects it lacks.
  const [newest] = causes
    .filter((cause) => helpOf(cause) !== undefined)
    .toSorted((a, b) => compareVersions(helpOf(b)?.release ?? '', helpOf(a)?.release ?? ''));
  const told = causes.filter((cause) => cause === newest || helpOf(cause) === undefined);
  return [...new Set(told.flatMap((cause) => stepsAgainst(cause, release)))];
}

/** `name` is that of the promise. Only the text on tried upgrades needs it. */
type Cause = BrokenBy & { readonly name?: string };

type Help = Extract<TriedUpgrade, { outcome: 'kept' }>;

const helpOf = ({ upgrades = [] }: Cause): Help | undefined =>
  upgrades.find((upgrade) => upgrade.outcome === 'kept');

/** Advice against known defects. Upgrades come before workarounds, because no run has tested the workarounds. */
function stepsAgainst(cause: Cause, release: string | undefined): string[] {
  const help = helpOf(cause);
  if (help !== undefined) return [upgradeText(help, cause, release), ...workaroundsOf(cause, help.release)];
  if (cause.upgrades?.[0] !== undefined) return [noHelpText(cause), ...workaroundsOf(cause)];
  const repair = cause.upgrades === undefined ? untriedRepair(cause, release) : undefined;
  if (repair === undefined) return [...workaroundsOf(cause), ...noRepairTexts(cause)];
  return [untriedText(repair, cause, release), ...workaroundsOf(cause, repair)];
}

/** A workaround is left out if the report names a `version` that lacks its defect. */
const workaroundsOf = (
  { defects, workarounds = withFittingWorkaround(defects) }: Cause,
  version?: string,
): string[] => [
  ...new Set(
    workarounds
      .filter((issue) => version === undefined || hasDefect(version, issue))
      .flatMap((issue) => factsOf(issue).workaround ?? []),
  ),
];

const hasDefect = (version: string, issue: string): boolean => versionsWith(issue).includes(version);

function upgradeText({ release: version, seeds }: Help, cause: Cause, release: string | undefined): string {
  const lacked = cause.defects.filter((issue) => !hasDefect(version, issue));
  const where = lacked.every((issue) => factsOf(issue).isOfClients) ? ' in the clients' : '';
  const which = lacked.length === cause.defects.length ? '' : `, which repairs ${listed(lacked)}`;
  const others = seeds === 1 ? '' : ` and ${counted(seeds - 1, 'other')}`;
  return [
    `Upgrade to ${version}${where}${which}. There the run keeps ${cause.name}, with this seed${others}.`,
    ...(cause.upgrades?.length === 1 ? successorTexts(version, cause, release) : failureTexts(cause)),
  ].join(' ');
}

const noHelpText = (cause: Cause): string =>
  ['No upgrade was seen to help.', ...failureTexts(cause)].join(' ');

/** What was seen on the releases that have not helped. Releases with the same result share a sentence. */
function failureTexts({ name, upgrades = [] }: Cause): string[] {
  const seen = upgrades.flatMap((upgrade) => {
    if (upgrade.outcome === 'kept') return [];
    const { release } = upgrade;
    if (upgrade.outcome === 'undecided') return { release, what: `the run could not test ${name}` };
    return { release, what: `${upgrade.promise} is ${upgrade.promise === name ? 'still ' : ''}broken` };
  });
  return [...groupBy(seen, ({ what }) => what)].map(
    ([what, group]) => `On ${listed(group.map(({ release }) => release))}, ${what}.`,
  );
}

/** Says why the nearest release with the fix is not advised: another defect does the same harm there. */
const successorTexts = (version: string, { defects }: Cause, release: string | undefined): string[] =>
  defects.flatMap((issue) => {
    const [nearest = version] = repairsOf(issue, release);
    const successors = compareVersions(nearest, version) < 0 ? successorsIn(nearest, issue) : [];
    return successors.length === 0 ? [] : `In ${nearest}, the same harm comes from ${listed(successors)}.`;
  });

/** A release that fixes the defects, but was not tried. Defects that harm the upgrade itself are ignored. */
function untriedRepair(cause: Cause, release: string | undefined): string | undefined {
  const defects = cause.defects.filter((issue) => !harmsUpgrades(issue));
  // If no upgrade from `release` fits, try from any release, because some servers or clients may run an older one.
  return [release, undefined].flatMap((from) => upgradeCandidates({ ...cause, defects }, from))[0];
}

function untriedText(version: string, cause: Cause, release: string | undefined): string {
  const repaired = cause.defects.filter((issue) => !harmsUpgrades(issue) && !hasDefect(version, issue));
  return [
    `${version} repairs ${listed(repaired)}; this failure was not run on it.`,
    ...successorTexts(version, cause, release),
  ].join(' ');
}

function noRepairTexts({ defects }: Cause): string[] {
  const lasting = defects.filter((issue) => hasDefect(NEWEST, issue));
  return lasting.length === 0 ? [] : [`No upgrade helps: ${NEWEST} still has ${listed(lasting)}.`];
}
