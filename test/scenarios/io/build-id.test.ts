import { cpSync, existsSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { unpack } from '../../../reports/page/model/packed.ts';
import { BUILD_ID } from '../../../scenarios/io/build-id.ts';
import { HASHED_FOLDERS, hashOfSources } from '../../../scenarios/io/hash-of-sources.ts';

/** The sources, with a change. */
function hashAfter(path: string, change: (text: string) => string): string {
  const root = mkdtempSync(join(tmpdir(), 'zabsim-'));
  for (const part of ['package.json', ...HASHED_FOLDERS]) cpSync(part, join(root, part), { recursive: true });
  const file = join(root, path);
  writeFileSync(file, change(readFileSync(file, 'utf8')));
  return hashOfSources(root);
}

describe('the id of the build', () => {
  it.each([
    ['protocol/election/vote.ts', '// changed\n'],
    ['sim/kernel/random.ts', '// changed\n'],
    ['sim/user-code/runtime/virtual-node.ts', '// changed\n'],
    ['sim/addons/java/jvm/scheduler/Vm.java', '// changed\n'],
    ['sim/addons/java/servers/hooks/Link.java', '// changed\n'],
    ['sim/addons/java/servers/server-files.ts', '// changed\n'],
    ['sim/addons/java/clients/turns.ts', '// changed\n'],
    ['scenarios/addons/java/clients/junit-jar.ts', '// changed\n'],
    ['scenarios/addons/java/servers/fit-plan.ts', '// changed\n'],
    ['scenarios/addons/java/campaigns/on-patch.ts', '// changed\n'],
    ['reports/api/simulate.ts', '// changed\n'],
    ['scenarios/first.yaml', '# changed\n'],
  ])('changes with %s', (path, line) => {
    expect(hashAfter(path, (text) => text + line)).not.toBe(BUILD_ID);
  });

  it('changes with a package that is used', () => {
    const changed = hashAfter('package.json', (text) => text.replace('"seedrandom": "3', '"seedrandom": "4'));
    expect(changed).not.toBe(BUILD_ID);
  });

  it('stays the same if only documents or line ends change', () => {
    expect(hashAfter('sim/README.md', () => '')).toBe(BUILD_ID);
    expect(hashAfter('sim/kernel/random.ts', (text) => text.replaceAll('\n', '\r\n'))).toBe(BUILD_ID);
  });

  it('stays the same if code changes that only carries runs to the outside', () => {
    expect(hashAfter('sim/addons/serve/listen.ts', (text) => `${text}// changed\n`)).toBe(BUILD_ID);
  });

  it('is the same from the sources, from the build and in the page', async () => {
    expect(existsSync('dist/page.html'), 'run "npm run build -- --all" first').toBe(true);
    expect(readFileSync('dist/bundle/build-id.cjs', 'utf8')).toContain(BUILD_ID);
    const page = readFileSync('dist/page.html', 'utf8');
    expect(page).toContain(`build ${BUILD_ID}`);
    const [, simulator = ''] = /id="engine">([^]*?)<\/script>/.exec(page) ?? [];
    expect(await unpack(simulator.trim())).toContain(BUILD_ID);
  });
});
