/** What all campaigns of one folder have tested. Each adds a line at its end, so shards may share the file. */
import { dirname } from 'node:path';
import { defined } from '../../../protocol/assert.ts';
import { groupBy } from '../../../sim/kernel/groups.ts';
import { sum } from '../../../sim/kernel/numbers.ts';
import { joinPath, normalPath } from '../../io/files.ts';
import type { Files } from '../../io/node-files.ts';
import type { CampaignReport, Totals } from '../../stored/report.ts';
import { type StoredTotalsLine, type TotalsLine, totalsLinesIn } from '../../stored/totals.ts';
import { pairPoint, pairsIn } from '../coverage-points.ts';
import { WHOLE } from './shard.ts';
import { identityOf } from './stored-fields.ts';

/** Adds the campaign to the file beside its journal, and returns the totals. Throws CannotWrite. */
export function addToTotals(files: Files, journal: string, report: CampaignReport, day: string): Totals {
  const path = joinPath(dirname(journal), 'totals.jsonl');
  const stored = files.read(path);
  // A new file appears only when it is whole. The last line of an older one may have been cut off.
  const added = `${stored === undefined || stored.endsWith('\n') ? '' : '\n'}${JSON.stringify(lineOf(report, day))}\n`;
  const file = files.open(path, stored === undefined ? 'replace' : 'append');
  file.write(added);
  file.close();
  return totalsOf(totalsLinesIn((stored ?? '') + added), pairsIn(report).length);
}

/** The totals of the last line and of all lines with the same subject. */
function totalsOf(lines: readonly TotalsLine[], pairs: number): Totals {
  const own = defined(lines.at(-1), 'the line of this campaign');
  const ofSubject = lines.filter((one) => subjectOf(one) === subjectOf(own));
  const current = ofSubject.filter(({ version }) => version === own.version);
  const counted = [...groupBy(current, seriesOf).values()].flatMap(withoutRepeatedRuns);
  const missing = own.missingPairs.filter((pair) => current.every((one) => one.missingPairs.includes(pair)));
  const seen = [...new Set(ofSubject.flatMap(({ failures }) => failures))].map((shape) => {
    const days = ofSubject.filter(({ failures }) => failures.includes(shape)).map((one) => one.day);
    return { shape, first: days[0] ?? own.day, last: days.at(-1) ?? own.day };
  });
  return {
    campaigns: counted.length,
    runs: sum(counted, ({ runs }) => runs),
    virtualMs: sum(counted, ({ virtualMs }) => virtualMs),
    pairs: pairs - missing.length,
    seen,
  };
}

/** Lines have their paths as they were typed, but `./a.yaml` and `a.yaml` are one subject. */
const subjectOf = ({ subject: [[name, config, servers], release] }: TotalsLine): string =>
  JSON.stringify([normalPath(name), config && normalPath(config), servers?.map(normalPath), release]);

/** Campaigns of one series have the same run 0, the same run 1, and so on. */
const seriesOf = ({ draws }: TotalsLine): string => JSON.stringify(draws.toSpliced(2, 1));

/**
 * Leaves each campaign of a series only the runs that no longer one has made, and drops those that have none left.
 * Lines don't have the virtual time of single runs, so a campaign that partly overlaps gets a proportional share.
 */
function withoutRepeatedRuns(series: readonly TotalsLine[]): Pick<Totals, 'runs' | 'virtualMs'>[] {
  return series
    .toSorted((a, b) => b.runs - a.runs)
    .flatMap((line, rank, all) => {
      const runs = runsNotIn(all.slice(0, rank), line);
      return runs === 0 ? [] : [{ runs, virtualMs: line.virtualMs * (runs / line.runs) }];
    });
}

const shardOf = ({ draws: [, , shard] }: TotalsLine) => shard ?? WHOLE;

function runsNotIn(others: readonly TotalsLine[], line: TotalsLine): number {
  const { part, of } = shardOf(line);
  let runs = 0;
  for (let nth = 0; nth < line.runs; nth++)
    if (!others.some((other) => hasRun(other, nth * of + part - 1))) runs++;
  return runs;
}

function hasRun(line: TotalsLine, index: number): boolean {
  const { part, of } = shardOf(line);
  return index % of === part - 1 && index < line.runs * of;
}

function lineOf(report: CampaignReport, day: string): StoredTotalsLine {
  const { profile, profileHash, strategy, release, build, seed, shard, runs, virtualMs } = report;
  const { lasting, today, options } = identityOf(report, profile);
  const failing = [...report.failures, ...report.remembered.filter((one) => one.state === 'failing')];
  return {
    subject: JSON.stringify([lasting, release]),
    version: JSON.stringify([build, today, ...(profileHash === undefined ? [] : [profileHash])]),
    draws: JSON.stringify([seed, strategy, shard, ...options]),
    day,
    runs,
    virtualMs,
    missingPairs: pairsIn(report).flatMap((one) =>
      one.runs === 0 ? pairPoint(one.request, one.moment) : [],
    ),
    failures: [...new Set(failing.map(({ shape }) => shape))],
  };
}
