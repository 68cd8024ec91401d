/**
 * Runs drawn files of operators on real servers in lockstep and in the simulator, and counts those that differ in
 * verdict, sessions or outage. The arguments are a range of seeds, or scenario files.
 *
 * The files and what real servers did are kept in `.zabsim/operators`. With `--again`, a kept round is not made anew,
 * so a change of the model is compared much faster. The tool fails if more than `--most 2` differ or have no answer.
 */
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { FaultFreeTranscript } from '../../../scenarios/addons/java/servers/fault-free-answers.ts';
import { type FactDifference, isDisagreement } from '../../../scenarios/addons/java/servers/comparison.ts';
import { type Observation, observeAtOnce } from '../../../scenarios/addons/java/servers/observation.ts';
import { Rounds } from '../../../scenarios/addons/java/servers/rounds.ts';
import { hostOf, type RealServers, withRealServers } from '../../../scenarios/addons/java/servers/servers.ts';
import { loadText } from '../../../scenarios/format/loader.ts';
import { messageOf } from '../../../sim/kernel/errors.ts';
import { print } from '../print.ts';
import { drawFile } from './draw.ts';

const FOLDER = '.zabsim/operators';
const SEED = '1';
const { signal } = new AbortController();
const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    zookeeper: { type: 'string', multiple: true, default: [] },
    again: { type: 'boolean', default: false },
    most: { type: 'string', default: '2' },
  },
});

function filesOf(argument: string): readonly string[] {
  const [, first, last] = /^(\d+)\.\.(\d+)$/.exec(argument)?.map(Number) ?? [];
  if (first === undefined || last === undefined) return [argument];
  return Array.from({ length: last - first + 1 }, (_, index) => {
    const file = join(FOLDER, `${first + index}.yaml`);
    writeFileSync(file, drawFile(first + index));
    return file;
  });
}

async function differencesOf(file: string, servers: RealServers): Promise<readonly FactDifference[]> {
  const text = readFileSync(file, 'utf8');
  const loaded = loadText(file, text);
  if (!loaded.ok) throw new Error(loaded.problems.map(({ message }) => message).join('; '));
  const plan = { ...loaded.plan, release: servers.simulatedRelease };
  const kept = join(FOLDER, `${servers.release}-${createHash('sha1').update(text).digest('hex')}.json`);
  if (!values.again || !existsSync(kept))
    writeFileSync(
      kept,
      JSON.stringify({ ...observeAtOnce(hostOf(servers).attach(plan), SEED), transcript: undefined }),
    );
  // The transcript is empty, because single answers are the subject of the tool `tour`.
  const real = {
    ...(JSON.parse(readFileSync(kept, 'utf8')) as Observation),
    transcript: new FaultFreeTranscript(plan),
  };
  const { differences } = await new Rounds({ scenario: file, seed: SEED, plan }, servers, signal).compare(
    real,
  );
  return differences.filter((one) => isDisagreement(one) || one.kind === 'sessions');
}

const describe = ({ kind, subject, real, simulated }: FactDifference): string =>
  `${kind} ${subject}: real ${real}, simulated ${simulated.join(' ')}`;

mkdirSync(FOLDER, { recursive: true });
const files = positionals.flatMap(filesOf);
let [differing, unanswered] = [0, 0];
await withRealServers(values, signal, async (servers) => {
  for (const file of files) {
    try {
      const differences = await differencesOf(file, servers);
      differing += Number(differences.length > 0);
      print(`${file}  ${differences.map(describe).join('; ') || 'agrees'}`);
    } catch (error) {
      unanswered++;
      print(`${file}  no answer: ${messageOf(error)}`);
    }
  }
});
print(`${differing} of ${files.length} files differ, and ${unanswered} have no answer.`);
process.exitCode = Number(files.length === 0 || differing + unanswered > Number(values.most));
