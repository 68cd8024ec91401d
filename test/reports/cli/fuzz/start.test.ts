import { readFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { describe, expect, it } from 'vitest';
import type * as Built from '../../../../scenarios/fuzz/campaign/process-worker.ts';

/** The built files and the packages that these files load before they run. */
function loadedBy(...files: readonly string[]): readonly string[] {
  const loaded = new Set(files);
  for (const file of loaded) {
    const text = file.endsWith('.js') ? readFileSync(file, 'utf8') : '';
    for (const [, name = ''] of text.matchAll(/^(?:import|export) [^;]* from ['"]([^'"]+)['"];$/gm))
      loaded.add(name.startsWith('.') ? join(dirname(file), name) : name);
  }
  return [...loaded];
}

const CLI = 'dist/reports/cli';

describe('the start of a campaign', () => {
  it('loads neither the simulator, the generator nor the format of scenarios in its own process', () => {
    const loaded = loadedBy(`${CLI}/start/entry.js`, `${CLI}/fuzz/fuzz.js`);
    expect(loaded).toContain('dist/scenarios/fuzz/campaign/process-worker.js');
    expect(loaded).toContain('commander');
    expect(
      loaded.filter((name) => /^(zod|yaml|fast-check|bullmq)$|quorum-peer|judged-run/.test(name)),
    ).toEqual([]);
  });

  it('loads one file of Zabsim in each worker', async () => {
    const url = pathToFileURL(resolve('dist/scenarios/fuzz/campaign/process-worker.js')).href;
    const entry = fileURLToPath(((await import(url)) as typeof Built).builtEntry());
    expect(loadedBy(entry).filter((name) => name.endsWith('.js'))).toEqual([entry]);
  });
});
