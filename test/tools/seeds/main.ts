/**
 * `seeds [NAME…] [--real]`: renews tuned seeds after a change of the generator. It keeps each seed that still
 * shows what its row demands. Without names, it takes all rows, but those for real servers only with `--real`.
 */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ExitStatus } from '../../../reports/cli/exit-status.ts';
import { print } from '../print.ts';
import { renewedSeed, type Row, withPhrases } from './renew.ts';
import { TABLE } from './table.ts';
import { SEEDS_FILE, TUNED } from './tuned.ts';

/** If so many seeds do not fit, the fuzzer has become worse at finding the thing, and a person has to look. */
const LAST_SEED = { simulated: 3000, real: 20 };

const words = process.argv.slice(2);
const names = words.filter((word) => word !== '--real');
const unknown = names.find((name) => !Object.hasOwn(TABLE, name));
if (unknown !== undefined) {
  process.stderr.write(
    `error: there is no row ${unknown}; expected --real, ${Object.keys(TABLE).join(', ')}\n`,
  );
  process.exit(ExitStatus.USAGE);
}
const seeds: Record<string, string> = { ...TUNED };

function save(name: string, { document }: Row, seed: string): void {
  const old = seeds[name];
  if (document !== undefined && old !== undefined) {
    const { path, phrases } = document;
    writeFileSync(path, withPhrases(readFileSync(path, 'utf8'), phrases(old), phrases(seed)));
  }
  seeds[name] = seed;
  writeFileSync(SEEDS_FILE, `${JSON.stringify(seeds, undefined, 2)}\n`);
}

async function renew(name: string, row: Row): Promise<void> {
  const old = seeds[name];
  const last = row.needsRealServers ? LAST_SEED.real : LAST_SEED.simulated;
  const seed = await renewedSeed(row, old, last);
  if (seed === undefined) {
    process.exitCode = ExitStatus.FAILED;
    print(`✘ ${name}: no cheap seed up to ${last} shows ${row.shows}`);
    return;
  }
  if (seed !== old) save(name, row, seed);
  print(`✔ ${name}: ${seed === old ? `${seed} still shows` : `the new seed ${seed} shows`} ${row.shows}`);
}

// Campaigns on real servers and changed builds leave their files in this folder.
const temporary = mkdtempSync(join(tmpdir(), 'zabsim-seeds-'));
process.env.TMPDIR = temporary;
process.on('exit', () => rmSync(temporary, { recursive: true, force: true }));

for (const [name, row] of Object.entries(TABLE)) {
  if (names.length > 0 && !names.includes(name)) continue;
  if (row.needsRealServers && words.length === 0) print(`? ${name}: not checked without --real`);
  else await renew(name, row);
}
print('To update the output that documents show: npm run tool -- renew examples');
