import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';

const codeOf = (chunk: string): string => readFileSync(`dist/bundle/${chunk}`, 'utf8');

/** The modules and packages of these chunks of the bundle, and of all chunks that they load before they run. */
function loadedBy(...chunks: readonly string[]): readonly string[] {
  const loaded = new Set(chunks);
  for (const chunk of loaded)
    for (const [, name = ''] of codeOf(chunk).matchAll(/^(?:\w+ \S+ = )?require\("\.\/(.*)"\);$/gm))
      loaded.add(name);
  return [...loaded].flatMap((chunk) => codeOf(chunk).match(/(?<=^\/\/ ).*|#fast-check/gm) ?? []);
}

const chunkWith = (module: string): string =>
  readdirSync('dist/bundle').find((chunk) => codeOf(chunk).includes(`// ${module}\n`)) ?? module;

describe('the start of a campaign', () => {
  it('loads neither the simulator, the generator nor the format of scenarios in its own process', () => {
    const loaded = loadedBy('zabsim.cjs', chunkWith('reports/cli/fuzz/fuzz.ts'));
    expect(loaded).toContain('scenarios/fuzz/campaign/process-worker.ts');
    expect(loaded).toContain('node_modules/commander');
    expect(
      loaded.filter((name) =>
        /node_modules\/yaml|fast-check|quorum-peer|judged-run|format\/scenario/.test(name),
      ),
    ).toEqual([]);
  });

  it('loads neither the command line nor the format of scenarios in a worker for drawn runs', () => {
    const loaded = loadedBy('drawn-runs-worker.cjs');
    expect(loaded).toContain('sim/run/judged-run.ts');
    expect(loaded.filter((name) => /reports\/cli|commander|format\/loader/.test(name))).toEqual([]);
  });
});
