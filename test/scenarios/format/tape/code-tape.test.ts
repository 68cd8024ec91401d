import * as fs from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { describe, expect, it, onTestFinished } from 'vitest';
import { loadScenario, loadText } from '../../../../scenarios/format/loader.ts';
import { addFaults } from '../../../../scenarios/format/editing/change-text.ts';
import { writeScenario } from '../../../../scenarios/format/scenario.ts';
import { parseTurn, turnText } from '../../../../scenarios/format/tape/turn-lines.ts';
import type { CodeAction } from '../../../../sim/model/plan/client-plan.ts';
import type { RunPlan } from '../../../../sim/model/plan/plan.ts';
import { runSimulation } from '../../../../sim/run/simulation.ts';
import {
  alarm,
  call,
  connect,
  LISTEN,
  loadedPlan,
  runPrograms,
  send,
} from '../../../support/stream-programs.ts';
import { DISK } from '../../../../scenarios/io/files.ts';

const chatter = (everyMs: number, text: string) =>
  runPrograms({
    db: { started: () => [LISTEN], data: (stream) => [send(stream, text, 2 ** 32 - 1)] },
    shop: {
      started: () => [connect()],
      connected: () => [alarm(1)],
      alarm: () => [send(1, text, 2 ** 31), alarm(everyMs)],
    },
  });

const [short, long] = [chatter(100, 'x'.repeat(100_000)), chatter(0.6, 'x')];

function withReports(mebibytes: number): RunPlan {
  const actions: CodeAction[] = [
    { do: 'emit', event: { type: 'reported', name: 'a', value: '1'.repeat(2 ** 20) } },
  ];
  const code = Array.from({ length: mebibytes }, (_, index) => ({ turn: index + 1, actions }));
  const clients = short.recorded.clients.map((client, index) => (index === 0 ? { ...client, code } : client));
  return { ...short.recorded, clients, places: { db: { 'Db.java:3': [1] } } };
}

describe('a recording of code', () => {
  it.each([
    ['short', short, 'name: '],
    ['long', long, '{"zabs'],
  ])('that is %s repeats its run, and takes more faults', (_, { recorded, result }, start) => {
    const text = writeScenario(recorded);
    expect(text.slice(0, 6)).toBe(start);
    expect(runSimulation(loadedPlan(text), '1').fingerprint).toBe(result?.fingerprint);
    const changed = loadedPlan(addFaults(text, ['{ at: 2s, crash: shop, restartAfter: 1s }']));
    expect(runSimulation(changed, '1').faults).toHaveLength(1);
  });

  it('holds none of the 22 MB of its streams', () => {
    expect(JSON.stringify(short.recorded).length).toBeLessThan(40_000);
    expect(writeScenario(short.recorded).length).toBeLessThan(12_000);
  });

  it('loads from a file that is larger than any scenario', () => {
    const folder = fs.mkdtempSync(join(tmpdir(), 'zabsim-'));
    onTestFinished(() => fs.rmSync(folder, { recursive: true }));
    const [file, plan] = [join(folder, 'run.yaml'), withReports(5)];
    fs.writeFileSync(file, writeScenario(plan));
    const loaded = loadScenario(file, DISK);
    expect(loaded.ok && [loaded.plan.clients[0]?.code?.length, loaded.plan.places]).toEqual([5, plan.places]);
  });

  it('is not written if it could not be read', () => {
    expect(() => writeScenario(withReports(128))).toThrow('more than 128 MiB');
  });

  it.each([
    ['"clients":["db"', '"clients":["nobody"', 1],
    ['\n0 1 [', '\n7 1 [', 2],
    ['\n0 1 [', '\n0 1 ', 2],
    [/\n1 2 .*/s, '', 3],
  ])('names the damaged line if %j becomes %j', (from, to, line) => {
    const loaded = loadText('run.yaml', writeScenario(withReports(1)).replace(from, to));
    expect(loaded.ok || loaded.problems).toMatchObject([
      { line, message: 'this line of the tape is damaged' },
    ]);
  });
});

describe('the line of a turn', () => {
  const stream = fc.integer();
  const action = fc.oneof(
    fc.nat().map((micros) => alarm(micros / 1000)),
    fc.tuple(stream, fc.nat()).map(([to, port]) => connect(to, port)),
    fc
      .tuple(fc.constantFrom('flush', 'full', 'room', 'shutdown', 'close', 'reset'), stream)
      .map((args) => call(...args)),
    fc.tuple(stream, fc.string(), fc.nat()).map((args) => ({ ...send(...args), base64: undefined })),
    fc.uint8Array().map((frame): CodeAction => ({ do: 'send', connection: 1, frame })),
    fc.constantFrom<CodeAction>(LISTEN, { do: 'setAlarm', ms: undefined }),
  );

  it('is read as it was written', async () => {
    await fc.assert(
      fc.property(fc.nat(), fc.array(action), (turn, actions) => {
        expect(parseTurn(turnText({ turn, actions }))).toEqual({ turn, actions });
      }),
    );
  });

  it('may have an alarm in the long form of earlier releases', () => {
    expect(parseTurn('3 [{"do":"setAlarm","ms":2.5}]')?.actions).toEqual([alarm(2.5)]);
  });

  it.each(['null', '"a"', '{}', '[]', '["toString"]', '["close"]', '["close","1"]', '["send",1,1e15,0]'])(
    'is damaged with the action %s',
    (written) => {
      expect(parseTurn(`1 [${written}]`)).toBeUndefined();
    },
  );
});
