import { spawnSync } from 'node:child_process';
import { mkdirSync, symlinkSync } from 'node:fs';
import { join, resolve } from 'node:path';
import util from 'node:util';
import { describe, expect, it } from 'vitest';
import { mayKeepClock } from '../../../../sim/user-code/runtime/clock-keepers.ts';
import { newFolder } from '../../../support/reports/real-command-line.ts';

/** Each of these clocks is read in ms. */
const CLOCKS = `const [{ now }, KeptDate, { hrtime }] = [Date, Date, process];
const [{ bigint }, sinceStart] = [hrtime, performance.now.bind(performance)];
const { Now } = Temporal, { instant } = Now, { uptime } = require('node:os'), { uptime: ofProcess } = process;
const { File: KeptFile } = require('node:buffer'), KeptEvent = Event;
module.exports = {
  'Date.now()': () => now(),
  'performance.now()': () => sinceStart(),
  'process.hrtime()': () => hrtime()[0] * 1000,
  'process.hrtime.bigint()': () => Number(bigint()) / 1e6,
  'process.uptime()': () => ofProcess() * 1000,
  'os.uptime()': () => uptime() * 1000,
  'Temporal.Now.instant()': () => instant().epochMilliseconds,
  'new Date()': () => new KeptDate().getTime(),
  'now of a kept Date': () => KeptDate.now(),
  'a kept Now': () => Now.instant().epochMilliseconds,
  'a kept File': () => new KeptFile([], 'a').lastModified,
  'a kept Event': () => new KeptEvent('a').timeStamp,
};`;

/** Prints the clocks that see a sleep of 100 s. */
const MEASURE = `const alice = async (zk, { sleep, report }) => {
  const before = Object.values(clocks).map((read) => read());
  await sleep('100s');
  debugger;
  report('done');
  console.log(Object.keys(clocks).filter((name, index) => clocks[name]() - before[index] > 99_000).join());
};
simulate('one.yaml', { clients: { alice } });`;

function run(program: string, flags: readonly string[] = []) {
  const folder = newFolder({
    'main.cjs': program,
    'clocks.cjs': CLOCKS,
    'one.yaml': '{ ensemble: { servers: 1 }, clients: { alice: {} }, duration: 110s }',
  });
  mkdirSync(join(folder, 'node_modules'));
  symlinkSync(resolve('.'), join(folder, 'node_modules/zabsim'), 'junction');
  const { stdout, stderr, status } = spawnSync(process.execPath, [...flags, 'main.cjs'], {
    cwd: folder,
    encoding: 'utf8',
  });
  expect(status, stderr).toBe(0);
  const warned = [...stderr.matchAll(/a copy of `(.*?)`, at .*clocks\.cjs:\d/g)].map(([, clock]) => clock);
  return { printed: stdout.trim().split(','), warned };
}

const FUNCTIONS = [
  'Date.now()',
  'performance.now()',
  'process.hrtime()',
  'process.hrtime.bigint()',
  'process.uptime()',
  'os.uptime()',
  'Temporal.Now.instant()',
];
/** These are virtual whenever the module was loaded. */
const OBJECTS = ['now of a kept Date', 'a kept Now', 'a kept File', 'a kept Event'];
const [ZABSIM, KEEPER] = [
  "const { simulate } = require('zabsim');",
  "const clocks = require('./clocks.cjs');",
];
const AFTER_ZABSIM = { printed: [...FUNCTIONS, ...OBJECTS], warned: ['new Date()'] };

describe('a clock that a module has kept', () => {
  it('is virtual if Zabsim was loaded first, except for the class Date, of which the run warns', () => {
    expect(run(ZABSIM + KEEPER + MEASURE)).toEqual(AFTER_ZABSIM);
  });

  it('makes the run warn, with its location, if the module was loaded first', () => {
    expect(run(KEEPER + ZABSIM + MEASURE)).toEqual({
      printed: OBJECTS,
      warned: [...FUNCTIONS, 'new Date()'],
    });
  });
});

describe.skipIf(!('throttle' in util))('a function that was throttled before Zabsim was loaded', () => {
  it('keeps its rate in virtual time in each run, and is free for real calls afterwards', () => {
    const program = `const limited = require('node:util').throttle(() => performance.now(), 1, 50_000);
      ${ZABSIM}
      const alice = async (zk, { report }) => report('waited', waits.push(Math.round(-(await limited()) + (await limited()))));
      const [waits, once] = [[], () => simulate('one.yaml', { clients: { alice }, controls: false })];
      once().then(once).then(() => console.log([...waits, limited.hasImmediateCapacity()].join()));`;
    expect(run(program).printed).toEqual(['50000', '50000', 'true']);
  });
});

describe('require', () => {
  it('loads Zabsim where it cannot load ES modules, as in Jest', () => {
    const program = `${ZABSIM}require('zabsim/fast-check');${KEEPER}${MEASURE}`;
    expect(run(program, ['--no-experimental-require-module'])).toEqual(AFTER_ZABSIM);
  });

  it('gives the same copy as import in Node itself', () => {
    const program = `${ZABSIM}import('zabsim').then((imported) => console.log(imported.simulate === simulate));`;
    expect(run(program).printed).toEqual(['true']);
  });
});

describe('the search for modules that may have kept a clock', () => {
  const finds = (source: string): boolean =>
    mayKeepClock([join(newFolder({ 'a.ts': "import './b.js';", 'b.ts': source }), 'a.ts')]);

  it.each([
    'const now = Date.now;',
    'const { now } = Date;',
    'const Real = globalThis.Date;',
    'class Day extends Date {}',
    'const now = performance.now.bind(performance);',
    'const { hrtime } = process;',
    "const { hrtime } = require('node:process');",
    'const now = process.hrtime.bigint;',
    'const { instant } = Temporal.Now;',
    'const now = Temporal.Now.zonedDateTimeISO;',
    "const { uptime } = require('node:os');",
    "import { uptime } from 'node:os';",
  ])('follows imports to %s', (source) => {
    expect(finds(source)).toBe(true);
  });

  it('passes over a module that only calls clocks, so that its runs stay fast', () => {
    expect(
      finds(
        'const a = Date.now(), b = new Date(), c = process.hrtime.bigint() + performance.now() + os.uptime(), d = Temporal.Now.instant();',
      ),
    ).toBe(false);
  });
});
