import { isRepaired, REPAIRED } from '../../../protocol/release/release.ts';
import type { CampaignReport } from '../../../scenarios/stored/report.ts';
import { counted, listed } from '../../../sim/kernel/numbers.ts';
import type { TextStyle } from '../layout/colours.ts';
import { wrap } from '../layout/display-width.ts';
import { KEPT } from '../run/outcome-text.ts';
import { notStruckText, stillOnNewestText } from '../commands/replay-text.ts';
import { orphanCommands } from '../commands/saved-failure-text.ts';
import { repeatCommand, runOfFile } from '../run/reproduce.ts';

/** Notes on earlier failures that don't fail now: fixed ones, undecided ones, and those that weren't replayed. */
export function regressionNotes(report: CampaignReport): readonly RegressionNote[] {
  const { remembered: regressions, release } = report;
  const fixed = regressions.filter(({ state }) => state === 'stillFixed').length;
  const ofFiles = regressions.flatMap((one): readonly RegressionNote[] => {
    if (one.state === 'fixed') {
      const { movedTo, promise, otherSeeds } = one;
      const tried = otherSeeds === undefined ? '' : `, neither with its seed nor with ${otherSeeds} others`;
      return [{ outcome: 'fixed', text: `fixed: ${movedTo} no longer breaks ${promise}${tried}` }];
    }
    if (one.state === 'notStruck')
      return [
        {
          outcome: 'open',
          file: one.file,
          text: `${one.file} is not shown to be fixed. ${notStruckText(one.idle)}`,
        },
      ];
    if (one.state === 'repairedByDefault') {
      const run = { ...runOfFile(one.file, report, one.seed), release: one.release };
      const text = `${one.file} is not fixed in ZooKeeper. ${stillOnNewestText(one)}`;
      return [{ outcome: 'open', file: one.file, text, commands: [repeatCommand('run', run)] }];
    }
    if (one.state === 'failing' && one.origin === 'known' && report.real === undefined)
      return [
        { outcome: 'leftOut', text: `Allowed: ${one.file} still fails, by ${listed(one.defects ?? [])}` },
      ];
    if (one.state !== 'unusable') return [];
    if (one.adoptAs !== undefined) {
      const text = `${one.file} is an orphan: ${one.why}. If this scenario is its successor, adopt the file. Otherwise delete it`;
      return [{ outcome: 'open', file: one.file, text, commands: orphanCommands(one.file, one.adoptAs) }];
    }
    const outcome = one.isDamaged ? 'damaged' : one.isForeign ? 'leftOut' : 'open';
    return [{ outcome, file: one.file, text: `${one.file} could not be run again: ${one.why}` }];
  });
  const stillFixed = {
    outcome: 'leftOut',
    text: `${counted(fixed, 'fixed failure')} did not come back`,
  } as const;
  const texts = fixed === 0 ? ofFiles : [...ofFiles, stillFixed];
  const others = regressions.flatMap((one) => (one.state === 'otherRelease' ? [one.release] : []));
  if (others.length === 0) return texts;
  const releases = listed([...new Set(others)].sort().map(releaseText));
  const text = `${counted(others.length, 'earlier failure')} of ${releases} ${others.length === 1 ? 'was' : 'were'} not run again, because this campaign tests ${releaseText(release ?? REPAIRED)}`;
  return [...texts, { outcome: 'leftOut', text }];
}

const releaseText = (name: string): string => (isRepaired(name) ? 'the repaired model' : name);

interface RegressionNote {
  /** `open` and `damaged` notes become findings: see `fileFindings`. */
  readonly outcome: 'fixed' | 'leftOut' | 'open' | 'damaged';
  readonly file?: string;
  readonly text: string;
  readonly commands?: readonly string[];
}

/** The notes that don't become findings. */
export const plainNotes = (report: CampaignReport): readonly RegressionNote[] =>
  regressionNotes(report).filter(({ outcome }) => outcome === 'fixed' || outcome === 'leftOut');

export const noteLines = ({ outcome, text }: RegressionNote, { columns, palette }: TextStyle): string[] =>
  outcome === 'fixed'
    ? wrap(`${KEPT} ${text}.`, columns).map(palette.good)
    : wrap(`${text}.`, columns).map(palette.faint);
