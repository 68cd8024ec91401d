import { readFileSync, writeFileSync } from 'node:fs';
import { basename } from 'node:path';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { loadText } from '../../../../scenarios/format/loader.ts';
import { settlingOf } from '../../../../scenarios/format/phases.ts';
import {
  saveFailure,
  type FailureToSave,
  type RunFolder,
  saveRunError,
} from '../../../../scenarios/fuzz/campaign/failure-files.ts';
import { FILES } from '../../../../scenarios/io/node-files.ts';
import { isCutShort } from '../../../../scenarios/stored/cut-short.ts';
import type { RunPlan } from '../../../../sim/model/plan/plan.ts';
import { runSimulation } from '../../../../sim/run/simulation.ts';
import { filesIn, newFolder } from '../../../support/reports/real-command-line.ts';
import { libraryPlan } from '../../../support/scenarios/library-plan.ts';

const ISSUE = 'ZOOKEEPER-1419';
const broken: RunPlan = { ...libraryPlan(ISSUE), release: ISSUE, expectations: [] };

const withoutResult: FailureToSave = {
  plan: broken,
  drawn: broken,
  seed: '7/12',
  promise: 'liveness',
  attempts: 40,
  isMinimal: true,
  keepsShape: true,
  foundBy: { seed: '7', profile: 'default', strategy: 'random', index: 12 },
};
const failure = { ...withoutResult, result: runSimulation(broken, '7/12', { slices: false }) };

const emptyFolder = (): RunFolder => ({
  files: FILES,
  path: newFolder(),
  header: (run, path) =>
    'failure' in run ? [`${basename(path)} of run ${run.failure.foundBy.index}`, ...run.evidence] : [],
});

describe('a saved failure', () => {
  it('is a scenario file that records its run, below the header of the caller', async () => {
    const path = await saveFailure(emptyFolder(), failure);
    expect(basename(path)).toMatch(/^[0-9a-f]{8}-liveness\.yaml$/);
    const text = readFileSync(path, 'utf8');
    expect(text.split('\n')[0]).toBe(`# ${basename(path)} of run 12`);
    expect(text).toMatch(/^# .*test write had not succeeded/m);
    const recorded = { seed: '7/12', promise: 'liveness', fingerprint: failure.result.fingerprint };
    expect(loadText(path, text)).toMatchObject({ ok: true, plan: { recorded } });
  });

  it('always gets the same name, and does not overwrite another failure', async () => {
    const folder = emptyFolder();
    const first = await saveFailure(folder, failure);
    expect(await saveFailure(folder, { ...failure, foundBy: { ...failure.foundBy, index: 1 } })).toBe(first);
    expect(await saveFailure(folder, { ...withoutResult, seed: '7/13' })).not.toBe(first);
    writeFileSync(first, 'another failure');
    expect(basename(await saveFailure(folder, failure))).toMatch(/^[0-9a-f]{16}-liveness\.yaml$/);
    expect(readFileSync(first, 'utf8')).toBe('another failure');
  });

  it('replaces what a full disk has left of it, but not what the user has made of it', async () => {
    const folder = emptyFolder();
    const path = await saveFailure(folder, failure);
    const whole = readFileSync(path, 'utf8');
    const savedOver = async (text: string): Promise<unknown> => {
      writeFileSync(path, text);
      await saveFailure(folder, failure);
      return [...filesIn(folder.path).values()];
    };
    await fc.assert(
      fc.property(fc.nat(whole.length), async (end) => {
        expect(await savedOver(whole.slice(0, end))).toEqual([whole]);
      }),
      { numRuns: 50 },
    );
    const edited = whole.replace('duration: 3s', 'duration: 4s');
    expect(await savedOver(edited)).toEqual([edited]);
  });

  it.each([
    ['the default', settlingOf(broken), false],
    ['another time', 90_000, true],
  ])(
    'is known to be cut off wherever it ends early, if its settling is %s',
    async (_, settlingMs, isWritten) => {
      const folder = emptyFolder();
      const path = await saveFailure(folder, {
        ...failure,
        plan: { ...broken, settlingMs, captions: undefined },
      });
      const whole = readFileSync(path, 'utf8');
      const isCut = (text: string): boolean => {
        writeFileSync(path, text);
        return isCutShort(path);
      };
      expect(whole.includes('settling:')).toBe(isWritten);
      expect(loadText(path, whole)).toMatchObject({ plan: { settlingMs } });
      for (let end = whole.indexOf('\nname:'); end <= whole.length; end++)
        expect(isCut(whole.slice(0, end))).toBe(end < whole.trimEnd().length);
      const withOwnHeader = whole.replace(/^(?:#.*\n)+/, '# Our ticket 12\n');
      expect([withOwnHeader, withOwnHeader.replace(/^duration:.*/ms, '')].map(isCut)).toEqual([false, true]);
    },
  );

  it('must break its promise', async () => {
    const kept = { ...withoutResult, plan: { ...broken, release: 'repaired' } };
    await expect(saveFailure(emptyFolder(), kept)).rejects.toThrow('does not break liveness');
  });
});

it.each([
  ['simulated clients', true, undefined],
  ['Java clients', false, { classes: 'a', jdk: '25' }],
])('whether the file of an error with %s blames Zabsim: %s', async (_, isBlamed, java) => {
  const around = {
    draws: { text: '', calmMs: 0, sessionsMs: [], java },
    hash: '',
    scenario: '',
    outOfReach: [],
  };
  const path = await saveRunError(emptyFolder(), { kind: 'threw', index: 0, seed: '7/0' }, failure.plan, {
    around,
  });
  expect(readFileSync(path, 'utf8').includes('assertion of Zabsim')).toBe(isBlamed);
});
