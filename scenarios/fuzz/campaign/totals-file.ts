/** What all campaigns of one folder have tested. Each adds a line at its end, so shards may share the file. */
import { dirname } from 'node:path';
import { z } from 'zod';
import { jsonIn } from '../../../sim/kernel/errors.ts';
import { sum } from '../../../sim/kernel/numbers.ts';
import { joinPath } from '../../io/files.ts';
import type { Files } from '../../io/node-files.ts';
import { count, text, texts } from '../../stored/fields.ts';
import type { CampaignReport, Totals } from '../../stored/report.ts';
import { pairPoint, pairsIn } from '../coverage-points.ts';
import { identityOf } from './stored-fields.ts';

const line = z.object({
  /** What was tested, whatever its version: the scenario or the profile, and the release. */
  subject: text,
  /** The build of Zabsim, and the hashes of the scenario and the code. Runs of another version prove nothing today. */
  version: text,
  /** The seed and the shard. Campaigns with the same ones make the same runs, so only the longest counts. */
  draws: text,
  day: text,
  runs: count,
  virtualMs: z.number(),
  missingPairs: texts,
  /** The signatures of the failures that the campaign has seen. */
  failures: texts,
});
type Line = z.output<typeof line>;

/** Adds the campaign to the file beside its journal, and returns the totals. Throws CannotWrite. */
export function addToTotals(files: Files, journal: string, report: CampaignReport, day: string): Totals {
  const path = joinPath(dirname(journal), 'totals.jsonl');
  const own = lineOf(report, day);
  const stored = files.read(path);
  const earlier = (stored ?? '').split('\n').flatMap((one) => line.safeParse(jsonIn(one)).data ?? []);
  // A new file appears only when it is whole. The last line of an older one may have been cut off.
  const file = files.open(path, stored === undefined ? 'replace' : 'append');
  file.write(`${stored === undefined || stored.endsWith('\n') ? '' : '\n'}${JSON.stringify(own)}\n`);
  file.close();
  const ofSubject = [...earlier, own].filter(({ subject }) => subject === own.subject);
  const byLength = ofSubject
    .filter(({ version }) => version === own.version)
    .toSorted((a, b) => a.runs - b.runs);
  const counted = [...new Map(byLength.map((one) => [one.draws, one])).values()];
  const missing = own.missingPairs.filter((pair) => counted.every((one) => one.missingPairs.includes(pair)));
  const seen = [...new Set(ofSubject.flatMap(({ failures }) => failures))].map((shape) => {
    const days = ofSubject.filter(({ failures }) => failures.includes(shape)).map((one) => one.day);
    return { shape, first: days[0] ?? day, last: days.at(-1) ?? day };
  });
  return {
    campaigns: counted.length,
    runs: sum(counted, ({ runs }) => runs),
    virtualMs: sum(counted, ({ virtualMs }) => virtualMs),
    pairs: pairsIn(report).length - missing.length,
    seen,
  };
}

function lineOf(report: CampaignReport, day: string): Line {
  const { profile, strategy, release, build, seed, shard, runs, virtualMs } = report;
  const { lasting, today } = identityOf(report, profile);
  const failing = [...report.failures, ...report.remembered.filter((one) => one.state === 'failing')];
  return {
    subject: JSON.stringify([lasting, release]),
    version: JSON.stringify([build, today]),
    draws: JSON.stringify([seed, strategy, shard]),
    day,
    runs,
    virtualMs,
    missingPairs: pairsIn(report).flatMap((one) =>
      one.runs === 0 ? pairPoint(one.request, one.moment) : [],
    ),
    failures: [...new Set(failing.map(({ shape }) => shape))],
  };
}
