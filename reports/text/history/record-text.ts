/** The record of a known defect in words, without a run. */
import { advisoryOf, behavioursWith, exactName, factsOf, ISSUES } from '../../../protocol/release/release.ts';
import { isInRange } from '../../../protocol/release/versions.ts';
import type { Measurement } from '../../../scenarios/history/catalogue/measured.ts';
import { type DefectRecord, effectOn, serversFor } from '../../../scenarios/history/catalogue/record.ts';
import { releasesText, versionsText } from '../../../scenarios/history/defect-releases.ts';
import { haveSameHarm } from '../../../scenarios/history/runs/compare-releases.ts';
import { releaseHas } from '../../../scenarios/history/runs/load-defects.ts';
import { counted, listed } from '../../../sim/kernel/numbers.ts';
import type { TextStyle } from '../layout/colours.ts';
import { hanging, joinLines, wrap } from '../layout/display-width.ts';
import { harmWords } from '../explanations/harm-text.ts';
import { usable } from '../layout/layout.ts';
import { releaseName } from './versions-text.ts';
import { repeatCommand } from '../run/reproduce.ts';

/** The output of `zabsim history ISSUE` without a run. It first says whether each of these releases has the defect. */
export function recordText(record: DefectRecord, releases: readonly string[], given: TextStyle): string {
  const style = usable(given);
  const { columns, palette } = style;
  const { does, scenario } = record;
  return joinLines([
    ...wrap(headingOf(record), columns).map(palette.strong),
    ...releases.flatMap((release) => wrap(answerFor(record, release), columns)).map(palette.strong),
    ...wrap(releasesOf(record, releases[0]), columns),
    '',
    ...wrap(`The defect: ${does.join(' ')}`, columns),
    ...wrap(scenario?.plan.description ?? simulationText(record), columns),
    '',
    ...factLines(record, columns),
    ...commandLines(record, style).flatMap((line) => ['', line]),
  ]);
}

/** Apache often names only the releases that it still supports. */
const readFrom = (id: string): string =>
  advisoryOf(id) === id
    ? 'read from the advisory, which may leave out releases without support'
    : 'read from the source';

function answerFor(record: DefectRecord, release: string): string {
  const { id, onlyWith, shownOn, measured } = record;
  const name = releaseName(release);
  const version = exactName(release);
  if (releaseHas(release, id)) {
    const setting = onlyWith === undefined ? '' : `, but only with ${onlyWith}`;
    const evidence = shownOn.includes(version) ? 'shown on real servers' : readFrom(id);
    return `${name} has it${setting} (${evidence}).`;
  }
  const isTried = shownOn.length > 0 && measured[version]?.result === 'notShown';
  const evidence = `${readFrom(id)}${isTried ? ', and tried on real servers' : ''}`;
  return `${name} does not have it (${evidence}).${sameHarmText(id, release)}`;
}

/** Names the release's other defects with the same harm, so that one fix is not taken for the end of that harm. */
export function sameHarmText(issue: string, release: string): string {
  const others = ISSUES.filter((other) => haveSameHarm(issue, other) && releaseHas(release, other));
  return others.length === 0 ? '' : ` But that release has this harm through ${listed(others)}.`;
}

export const headingOf = ({ id, scenario }: DefectRecord): string =>
  scenario === undefined ? id : `${id}: ${scenario.title}`;

export const releasesOf = ({ id, of, versions }: DefectRecord, release?: string): string =>
  of === 'ZooKeeper'
    ? releasesText(id, release)
    : `Releases of Curator that are known to have this defect: ${listed(versions)}. Others were not examined.`;

function simulationText({ id, of }: DefectRecord): string {
  if (of === 'Curator') return "Its scenario runs a small Java program with Curator's own code.";
  return ISSUES.includes(id)
    ? `It has no scenario, but \`--release ${id}\` simulates it.`
    : 'It has no scenario, and no simulated server has it.';
}

/** `a wrong answer (up to 3.9.3), service down (3.9.4 and newer)` */
export const harmsText = ({ effects }: DefectRecord): string =>
  effects
    .map(({ harm, versions }) => harmWords(harm) + (effects.length > 1 ? ` (${versionsText(versions)})` : ''))
    .join(', ');

export function factLines(record: DefectRecord, columns: number): string[] {
  const {
    effects,
    signs,
    messages,
    workaround = 'Zabsim knows none but a release without the defect.',
  } = record;
  const row = (label: string, texts: readonly string[]): string[] =>
    texts.flatMap((text, index) => hanging(`  ${index === 0 ? label : ''}`.padEnd(14), text, columns));
  return [
    ...row(
      'Harm',
      effects.length === 0 ? [] : [`In its scenario: ${harmsText(record)}.`, ...otherHarms(record)],
    ),
    ...row('Parts', partTexts(record)),
    ...row('Related', relatedTexts(record)),
    ...row('Evidence', evidenceTexts(record)),
    ...row('Symptoms', signs),
    ...row('In logs', messages),
    ...row('Workaround', [workaround]),
  ];
}

/** A defect may consist of several mistakes. Describes each one that only some of the defect's releases have. */
function partTexts({ id, versions }: DefectRecord): readonly string[] {
  return behavioursWith(id).flatMap(({ does, in: ranges }) => {
    const own = versions.filter((version) => ranges.some((range) => isInRange(version, range)));
    return own.length === versions.length ? [] : `Only ${versionsText(own)}: ${does}`;
  });
}

function relatedTexts({ id }: DefectRecord): readonly string[] {
  const { alsoReportedAs, needs } = factsOf(id);
  const advisory = advisoryOf(id);
  return [
    ...(advisory === undefined ? [] : [`Apache's advisory: https://www.cve.org/CVERecord?id=${advisory}`]),
    ...(alsoReportedAs === undefined ? [] : [`${alsoReportedAs} reports the same defect.`]),
    ...(needs === undefined
      ? []
      : [`\`--release ${id}\` also has ${listed(needs)}, which its scenario needs.`]),
  ];
}

/** The harms that runs on real servers have shown, where they differ from the harm that the scenario states. */
function otherHarms(record: DefectRecord): readonly string[] {
  const byHarm = new Map<string, string[]>();
  for (const [release, measurement] of Object.entries(record.measured))
    if (measurement.result === 'shown' && measurement.harm !== effectOn(record, release)?.harm)
      byHarm.getOrInsertComputed(harmWords(measurement.harm), () => []).push(release);
  return [...byHarm].map(([harm, releases]) => `In the run on real ${listed(releases)}: ${harm}.`);
}

function evidenceTexts({ id, of, versions, shownOn, measured }: DefectRecord): readonly string[] {
  const unshown = new Map<string, string[]>();
  for (const [release, measurement] of Object.entries(measured))
    if (measurement.result !== 'shown' && !shownOn.includes(release))
      unshown
        .getOrInsertComputed(unshownText(measurement, versions.includes(release)), () => [])
        .push(release);
  const where = of === 'Curator' ? 'with Curator' : 'on real servers of';
  const rest = versions.length > shownOn.length ? ` The other releases were ${readFrom(id)}.` : '';
  return [
    shownOn.length === 0 ? `Its releases were ${readFrom(id)}.` : `Shown ${where} ${listed(shownOn)}.${rest}`,
    ...[...unshown].map(([text, releases]) => `${listed(releases)}: ${text}`),
  ];
}

function unshownText(measurement: Exclude<Measurement, { result: 'shown' }>, isListed: boolean): string {
  if (measurement.result === 'undecided') return `not tested. ${measurement.why}`;
  const note = isListed ? 'although the source has the defect' : 'as expected';
  return `not shown with ${counted(measurement.seeds, 'seed')}, ${note}.`;
}

/** The command that shows the defect in real code, on the newest release on which it has been shown. */
export function commandLines(record: DefectRecord, { palette }: TextStyle): string[] {
  const { id, sources, shownOn, measured } = record;
  if (sources !== undefined) {
    const maven = [`org.apache.curator:curator-recipes:${shownOn[0]}`];
    const run = { scenario: id, classPath: sources.join(':'), maven };
    return [palette.strong(repeatCommand('run', run, ['--seeds', '1..20']))];
  }
  const commands = Object.entries(measured).flatMap(([release, measurement]) =>
    measurement.result === 'shown'
      ? repeatCommand('history', { scenario: id, seed: measurement.seed, real: serversFor(record, release) })
      : [],
  );
  return commands
    .slice(-1)
    .map((command) => `${palette.strong(command)}  ${palette.faint('# on real servers')}`);
}
