/**
 * `differential A..B [RELEASE…] [--no-shrink]`: runs a drawn program for each seed on the model and on real servers in
 * lockstep, and compares what the clients see. It needs Java 25 and Maven. The first program with each kind of
 * difference is shrunk, and written to `.zabsim/alarms` as a scenario. The status is 1 if anything differs.
 */
import { mkdirSync, writeFileSync } from 'node:fs';
import { parseArgs } from 'node:util';
import { assert } from '../../../protocol/assert.ts';
import { hostOf, withRealServers } from '../../../scenarios/addons/java/servers/servers.ts';
import { writeScenario } from '../../../scenarios/format/scenario.ts';
import { counted } from '../../../sim/kernel/numbers.ts';
import { print } from '../print.ts';
import { compare, kindOf, shrunk, type Sides } from './compare.ts';
import { drawProgram } from './draw-program.ts';
import { type Program, scheduleOf } from './program.ts';
import type { Difference } from './sightings.ts';

const FOLDER = '.zabsim/alarms';
const RELEASES = ['3.10.0', '3.9.7', '3.8.8', '3.6.4', '3.4.13'];

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { 'no-shrink': { type: 'boolean' } },
});
const [seeds = '1..200', ...builds] = positionals;
const [first = NaN, last = NaN] = seeds.split('..').map(Number);
assert(first <= last, `expected seeds such as 1..200, not ${seeds}`);

const textOf = ({ move, client, of, field, own, other }: Difference): string =>
  `move ${move + 1}, ${client}, ${of.slice(0, 60)}: ${field} is ${own} on real servers, but ${other} in the model`;

function save(program: Program, { release }: Sides, seed: number): string {
  const file = `${FOLDER}/differential-${release}-${seed}.yaml`;
  mkdirSync(FOLDER, { recursive: true });
  writeFileSync(file, writeScenario(scheduleOf(program, release).plan));
  return file;
}

function campaign(sides: Sides): void {
  const counts = new Map<string, number>();
  let calls = 0;
  for (let seed = first; seed <= last; seed++) {
    const program = drawProgram(seed, sides.release);
    calls += program.moves.flatMap((move) => move.calls).length;
    const result = compare(program, sides);
    const kind = typeof result === 'object' ? kindOf(result) : result;
    counts.set(kind, (counts.get(kind) ?? 0) + 1);
    if (typeof result !== 'object') continue;
    process.exitCode = 1;
    print(`${sides.release}, seed ${seed}: ${textOf(result)}`);
    if (counts.get(kind) === 1 && values['no-shrink'] !== true)
      print(`  ${save(shrunk(program, result, sides), sides, seed)}`);
  }
  print(`${sides.release}: ${counted(last - first + 1, 'program')} with ${counted(calls, 'request')}`);
  for (const [kind, count] of counts) print(`${String(count).padStart(6)}  ${kind}`);
}

for (const build of builds.length > 0 ? builds : RELEASES)
  await withRealServers({ zookeeper: [build] }, new AbortController().signal, (servers) => {
    campaign({ release: servers.simulatedRelease, own: (plan) => hostOf(servers).attach(plan) });
    return Promise.resolve();
  });
