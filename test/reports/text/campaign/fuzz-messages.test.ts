import { describe, expect, it } from 'vitest';
import {
  noticeLine,
  progressText,
  runSeedNote,
  savedRunHeader,
} from '../../../../reports/text/campaign/fuzz-messages.ts';
import type { FailureToSave } from '../../../../scenarios/fuzz/campaign/failure-files.ts';
import { CannotWrite } from '../../../../scenarios/io/whole-file.ts';
import { libraryPlan } from '../../../support/scenarios/library-plan.ts';

describe('the progress of a campaign', () => {
  const progress = {
    phase: 'runs',
    runs: 1200,
    runsPerSecond: 44.6,
    failures: 1,
    shrinking: 0,
    errors: 0,
  } as const;

  it.each([
    [{ ...progress, planned: { runs: 4000 } }, /^1,200 of 4,000 runs, 45 runs\/s, 1 failure$/],
    [
      { ...progress, planned: { timeMs: 30_000 }, errors: 2 },
      /^1,200 runs, 30.* s in all, .*, 2 runs with an error$/,
    ],
    [{ ...progress, planned: { runs: 4000 }, failures: 3, shrinking: 2 }, /, 3 failures, shrinking 2$/],
    [
      { phase: 'regressions', name: 'atomicity', seed: '3', left: 2 },
      /^earlier failures: atomicity with the seed 3, 2 more to come$/,
    ],
  ] as const)('is one line (%#)', (state, line) => {
    expect(progressText(state)).toMatch(line);
  });
});

describe('a notice', () => {
  const writer = { version: '0.1.0', build: '0ther000' };
  const full = new CannotWrite('j', Object.assign(new Error(), { code: 'ENOSPC' }));

  it.each([
    [
      { kind: 'otherBuild', journal: 'j', writer, kept: 3, discarded: 1 },
      'j was written by Zabsim 0.1.0, build 0ther000. 3 of its 4 runs are kept',
    ],
    [{ kind: 'otherBuild', journal: 'j', writer, kept: 3, discarded: 0 }, 'Its runs are kept.\n'],
    [
      { kind: 'journalFailed', error: full },
      'cannot write the journal, so --resume will not know what follows',
    ],
    [
      { kind: 'runNotSaved', seed: '7/3', error: full },
      'cannot save the run 7/3: cannot write j: no space left',
    ],
  ] as const)('says what has happened (%#)', (notice, says) => {
    expect(noticeLine(notice)).toContain(says);
  });

  it('cannot control the terminal or a job of CI', () => {
    expect(noticeLine({ kind: 'batchDamaged', reason: '\u001b[2J ::error' })).toBe(
      'A batch is dispatched again:  [2J : :error.\n',
    );
  });
});

describe('the note on the seed of a run', () => {
  it.each([
    ['17/25', 'npx zabsim fuzz --seed 17 --only 25\n'],
    ['feature/x/0', 'npx zabsim fuzz --seed feature/x --only 0\n'],
  ])('gives the command that repeats %s', (seed, command) => {
    expect(runSeedNote(seed)).toContain(command);
  });

  it.each(['17', 'feature/x', '/25', '17/', '2026/01'])('is not given for %s', (seed) => {
    expect(runSeedNote(seed)).toBeUndefined();
  });
});

describe('the header of a failure file', () => {
  const plan = libraryPlan('ZOOKEEPER-1419');
  const failure: FailureToSave = {
    plan,
    drawn: plan,
    seed: '7/12',
    promise: 'liveness',
    attempts: 40,
    isMinimal: true,
    keepsShape: true,
    foundBy: { seed: '7', profile: 'my profiles/x.yaml', strategy: 'random', index: 12 },
  };

  it.each([
    [{}, 'A run that breaks a promise of ZooKeeper: liveness\n  nobody led\n'],
    [{}, 'npx zabsim replay f.yaml'],
    [{}, 'Found by: npx zabsim fuzz --seed 7 --only 12 --profile "my profiles/x.yaml"'],
    [{}, 'shrunk in 40 runs to 5 servers'],
    [{ attempts: 0 }, 'It was not shrunk.'],
    [{ shrinkingCut: 'time' as const }, 'ended early, because --shrink-time was over'],
    [{ shrinkingCut: 'work' as const, attempts: 0 }, 'ended early, because its limit of work was reached'],
    [
      { unexplained: 'the search ran out of time' },
      'It is unknown whether liveness was broken by known defects: the search ran out of time.',
    ],
  ])('with %j says %j', (changed, says) => {
    const header = savedRunHeader(
      { failure: { ...failure, ...changed }, evidence: ['nobody led'] },
      'f.yaml',
    );
    expect(header.join('\n')).toContain(says);
  });
});
