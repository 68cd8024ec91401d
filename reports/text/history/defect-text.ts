import { factsOf, REPAIRED } from '../../../protocol/release/release.ts';
import { labelledEvents, evidenceLines } from '../explanations/evidence-text.ts';
import { clockTime, micros } from '../../../sim/kernel/time.ts';
import { isBroken } from '../../../sim/model/trace/result.ts';
import type { Divergence } from '../../../sim/model/trace/divergence.ts';
import { partyNames } from '../../../sim/model/plan/party-names.ts';
import { formatTraceEvent } from '../../../sim/model/trace/trace-format.ts';
import type { TraceRecord } from '../../../sim/model/trace/trace.ts';
import type { TextStyle } from '../layout/colours.ts';
import { joinLines, wrap } from '../layout/display-width.ts';
import { usable } from '../layout/layout.ts';
import { counted, listed, sum } from '../../../sim/kernel/numbers.ts';
import { repeatCommand } from '../run/reproduce.ts';
import { BROKEN, KEPT } from '../run/outcome-text.ts';
import {
  breaksPromise,
  passesWithout,
  type DefectRuns,
  type KnownDefect,
} from '../../../scenarios/history/known-defect.ts';
import { releasesText } from '../../../scenarios/history/defect-releases.ts';
import { meaningTexts } from '../explanations/harm-text.ts';
import { recordOf } from '../../../scenarios/history/catalogue/record.ts';
import { commandLines, factLines } from './record-text.ts';

/**
 * The output of `zabsim history ISSUE`: the defect, where the runs with and without it diverge, and how each of
 * them ended. `divergence` is undefined if the runs are the same.
 */
export function defectText(runs: DefectRuns, divergence: Divergence | undefined, given: TextStyle): string {
  const style = usable(given);
  const { columns: width, palette } = style;
  const { defect, seed, withDefect } = runs;
  const { id, title, does, plan } = defect;
  const broken = withDefect.promises.find(({ name }) => name === defect.promise) ?? {};
  const record = recordOf(defect);
  const command = { scenario: id, seed };
  return joinLines([
    ...wrap(`${id}: ${title}`, width).map(palette.strong),
    ...meaningTexts(broken)
      .flatMap((text) => wrap(`In its scenario: ${text}`, width))
      .map(palette.bad),
    ...wrap(releasesText(id), width),
    '',
    ...wrap(`The defect: ${does.join(' ')}`, width),
    ...wrap(plan.description, width),
    ...originLines(defect, width),
    '',
    ...factLines(record, width),
    '',
    ...(divergence === undefined
      ? wrap(`With seed ${seed} the two runs are the same, event by event.`, width).map(palette.bad)
      : divergenceLines(runs, divergence, style)),
    '',
    ...withDefectLines(runs, style),
    ...withoutLines(runs, style),
    '',
    `${palette.strong(repeatCommand('run', command))}  ${palette.faint('# with the defect')}`,
    `${palette.strong(repeatCommand('run', { ...command, release: REPAIRED }))}  ${palette.faint('# without it')}`,
    ...commandLines(record, style),
  ]);
}

function originLines(
  { id, publishedAs, reproduced, notShown, report }: KnownDefect,
  width: number,
): string[] {
  const real = factsOf(id).isOfClients ? 'Real Java clients' : 'Real servers';
  const texts = [
    ...(publishedAs === undefined ? [] : [`ZooKeeper's developers know it as ${publishedAs}.`]),
    ...(reproduced?.script === undefined
      ? []
      : [`${real} of ${listed(reproduced.releases)} have it too: ${reproduced.script} shows it.`]),
    ...(notShown === undefined ? [] : [`It was not shown on real servers. ${notShown}`]),
    ...(report === undefined ? [] : [`${report} describes it for ZooKeeper's developers.`]),
  ];
  return texts.length === 0 ? [] : wrap(texts.join(' '), width);
}

/** How many events are shown from before the two runs diverge, and how many of each run after that. */
const COMMON_EVENTS = 3;
const OWN_EVENTS = 4;

function divergenceLines(
  { defect }: DefectRuns,
  { events, common, first, second }: Divergence,
  { columns: width, palette }: TextStyle,
): string[] {
  const nameOf = partyNames(defect.plan);
  const eventOf = ({ at, party, event }: TraceRecord): string => formatTraceEvent(at, party, event, nameOf);
  const at = micros(
    Math.min(...[first[0], second[0]].flatMap((next) => (next === undefined ? [] : [next.at]))),
  );
  const withDefect = first.map(eventOf);
  const without = second.map(eventOf);
  return [
    palette.strong(`The two runs diverge after ${counted(events, 'event')}, at ${clockTime(at)}`),
    ...labelledEvents('both', common.slice(-COMMON_EVENTS).map(eventOf), width).map(palette.faint),
    ...labelledEvents('with it', ownEvents(withDefect, without), width).map(palette.bad),
    ...labelledEvents('without it', ownEvents(without, withDefect), width).map(palette.good),
  ];
}

/** The events that only this run has. An event that is just earlier or later in the other run explains nothing. */
function ownEvents(lines: readonly string[], others: readonly string[]): readonly string[] {
  const own = lines.filter((line) => !others.includes(line)).slice(0, OWN_EVENTS);
  return own.length === 0 ? ['no event that the other run does not have'] : own;
}

function withDefectLines(runs: DefectRuns, style: TextStyle): string[] {
  const { columns: width, palette } = style;
  const { defect, withDefect } = runs;
  const named = withDefect.promises.find(({ name }) => name === defect.promise);
  const others = withDefect.promises.filter((promise) => promise !== named && isBroken(promise));
  return [
    breaksPromise(runs)
      ? palette.bad(`With the defect: ${BROKEN} ${defect.promise} is broken`)
      : palette.warning(`With the defect: ${defect.promise} should be broken, but it is not`),
    ...(named === undefined ? [] : evidenceLines(named, style)),
    ...(others.length === 0 ? [] : wrap(`  Also broken: ${listed(others.map(({ name }) => name))}.`, width)),
  ];
}

function withoutLines(runs: DefectRuns, style: TextStyle): string[] {
  const { columns: width, palette } = style;
  const { promises, expectations } = runs.without;
  if (passesWithout(runs)) {
    const checks = sum(promises, ({ checked }) => checked);
    return [palette.good(`Without it: ${KEPT} every promise is kept, in ${counted(checks, 'check')}`)];
  }
  return [
    palette.bad(`Without it: ${BROKEN} the run should pass, but it fails`),
    ...promises
      .filter(isBroken)
      .flatMap((promise) => [`    ${promise.name}`, ...evidenceLines(promise, style)]),
    ...expectations.flatMap(({ text, met }) => (met ? [] : wrap(`    missed: ${text}`, width))),
  ];
}
