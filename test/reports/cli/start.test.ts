import { spawnSync } from 'node:child_process';
import * as fs from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { describe, expect, it } from 'vitest';

const newFolder = (): string => fs.realpathSync(fs.mkdtempSync(join(tmpdir(), 'zabsim-')));

function node(words: readonly string[], env: NodeJS.ProcessEnv = {}) {
  const { status, stdout, stderr } = spawnSync(process.execPath, words, {
    encoding: 'utf8',
    env: { ...process.env, ...env },
  });
  return { status, stdout, stderr };
}

describe('the code cache', () => {
  const PROGRAM = `
    import { cachedScript } from '${pathToFileURL('reports/cli/start/code-cache.ts').href}';
    const script = cachedScript(process.argv[1], []);
    console.log(script.runInThisContext()(), script.cachedDataRejected === false ? 'from the cache' : 'compiled');`;

  /** A script, and a folder for caches. Each start has a process of its own, because V8 remembers what it compiled. */
  function setUp() {
    const home = newFolder();
    const [script, folder] = [join(home, 'script.js'), join(home, 'zabsim-bytecode')];
    fs.writeFileSync(script, 'return 1;');
    const start = (...flags: string[]): string => {
      const { stdout, stderr } = node([...flags, '--input-type=module', '-e', PROGRAM, script], {
        XDG_CACHE_HOME: home,
      });
      return (stdout + stderr).trim();
    };
    const folders = (): readonly string[] => fs.readdirSync(folder).map((name) => join(folder, name));
    return { script, folder, start, folders };
  }

  it('serves the second start, but not a changed script of the same length, or other flags of V8', () => {
    const { script, start } = setUp();
    expect([start(), start(), start('--no-opt')]).toEqual(['1 compiled', '1 from the cache', '1 compiled']);
    fs.writeFileSync(script, 'return 2;');
    expect(start()).toBe('2 compiled');
  });

  it.each<[string, (bytes: Buffer) => Buffer]>([
    ['is empty', () => Buffer.alloc(0)],
    ['is cut off', (bytes) => bytes.subarray(0, -20)],
    ['has wrong bytes', (bytes) => bytes.fill(0xff, bytes.length - 100)],
  ])('replaces a file that %s', (_, damaged) => {
    const { start, folders } = setUp();
    start();
    const file = join(...folders(), 'script.js');
    const { length } = fs.readFileSync(file);
    fs.writeFileSync(file, damaged(fs.readFileSync(file)));
    expect(start()).toBe('1 compiled');
    expect(fs.readFileSync(file)).toHaveLength(length);
  });

  it('does not use a folder that others can write', () => {
    const { folder, start } = setUp();
    start();
    fs.chmodSync(folder, 0o770);
    expect(start()).toBe('1 compiled');
  });

  it('says nothing if it cannot be written', () => {
    const { folder, start } = setUp();
    fs.writeFileSync(folder, '');
    expect(start()).toBe('1 compiled');
  });

  it('keeps the sixteen newest folders', () => {
    const { folder, start, folders } = setUp();
    fs.mkdirSync(folder, 0o700);
    for (let second = 10; second < 30; second++) {
      fs.mkdirSync(join(folder, `old-${second}`));
      fs.utimesSync(join(folder, `old-${second}`), second, second);
    }
    start();
    const old = folders().flatMap((path) => /old-(\d+)$/.exec(path)?.[1] ?? []);
    expect([folders().length, old[0], old.at(-1)]).toEqual([16, '15', '29']);
  });
});

describe('the bundle of the command line', () => {
  const BUNDLE = 'dist/bundle';
  const MAIN = 'dist/bin/zabsim.cjs';

  it('has no `import()`, which a script from the cache cannot run', () => {
    const code = fs.readdirSync(BUNDLE).map((name) => fs.readFileSync(join(BUNDLE, name), 'utf8'));
    expect(code.join('\n').match(/\b(await|=>) import\(.*/g)).toBeNull();
  });

  it.each([
    ['the command line', [MAIN, '--version'], 2],
    ['the API', [`${BUNDLE}/api.cjs`], 1],
    ['zabsim/fast-check', [`${BUNDLE}/api-fast-check.cjs`], 1],
  ])('says that %s needs Node 26 when an older Node loads it', (_, words, status) => {
    const older = 'data:text/javascript,Object.defineProperty(process.versions, "node", { value: "24.1.0" })';
    expect(node(['--import', older, ...words])).toMatchObject({
      status,
      stderr: expect.stringContaining(
        `needs Node 26 or later, but ${process.execPath} is Node 24.1.0`,
      ) as string,
    });
  });

  it('loads the readers of deployments only for a Compose file or a manifest', () => {
    const folder = newFolder();
    fs.writeFileSync(join(folder, 'zoo.cfg'), 'tickTime=500\ndataDir=/data\nclientPort=2181\n');
    fs.writeFileSync(join(folder, 'compose.yaml'), 'services: { zk: { image: "zookeeper:3.9.3" } }\n');
    // V8's coverage lists the top-level functions of each script that has run.
    const loadsReaders = (config: string): boolean => {
      const [scenario, coverage] = [join(folder, 'a.yaml'), newFolder()];
      fs.writeFileSync(scenario, `ensemble: { config: ${config} }\nduration: 2s\n`);
      expect(node([MAIN, 'run', scenario], { NODE_V8_COVERAGE: coverage }).stdout).toContain('a.yaml');
      return fs
        .readFileSync(join(coverage, ...fs.readdirSync(coverage)), 'utf8')
        .includes('reviewDeployment');
    };
    expect([loadsReaders('zoo.cfg'), loadsReaders('compose.yaml')]).toEqual([false, true]);
  });

  it('loads fast-check only for a generated scenario', () => {
    const loadsFastCheck = (word: string): boolean => {
      const coverage = newFolder();
      node([MAIN, 'run', word, '--seed', '1', '--no-causes'], { NODE_V8_COVERAGE: coverage });
      return fs
        .readFileSync(join(coverage, ...fs.readdirSync(coverage)), 'utf8')
        .includes('node_modules/fast-check/');
    };
    expect([loadsFastCheck('first'), loadsFastCheck('--swarm')]).toEqual([false, true]);
  });

  it('segments text only for a report with unusual characters', () => {
    const broken = 'data:text/javascript,Intl.Segmenter = function () { throw new Error("loaded") }';
    const file = join(newFolder(), 'wide.yaml');
    fs.writeFileSync(file, 'description: 集群的领导者 नेता\nensemble: { servers: [a, b, c] }\nduration: 2s\n');
    const words = [MAIN, 'run', file, '--seed', '1', '--verbose'];
    expect(node(['--import', broken, MAIN, 'run', 'first', '--seed', '1']).status).toBe(0);
    expect(node(['--import', broken, ...words]).stderr).toContain('loaded');
    expect(node(words).stdout).toContain('集群的领导者 नेता');
  });

  it('has the licences of its packages, and of those that they need', () => {
    const licences = fs.readFileSync('dist/bundle/licences.txt', 'utf8');
    for (const name of ['chalk', 'commander', 'yaml', 'zod'])
      expect(licences).toContain(
        fs.readFileSync(`node_modules/${name}/${name === 'chalk' ? 'license' : 'LICENSE'}`, 'utf8'),
      );
    expect(licences).toMatch(/Copyright \d+ David Bau/);
  });

  it('names a readable line and its source in the stack of an internal error', () => {
    const broken = 'data:text/javascript,Math.imul = () => { throw new Error("broken") }';
    const { status, stderr } = node(['--import', broken, MAIN, 'run', 'first', '--seed', '1']);
    const [, file = '', line, source = ''] = /(dist\/[\w/-]+\.cjs):(\d+):\d+ of (\S+\.ts)/.exec(stderr) ?? [];
    const code = fs.readFileSync(file, 'utf8').split('\n')[Number(line) - 1];
    expect(status).toBe(70);
    expect(code).toMatch(/^.{0,100}Math\.imul/);
    expect(fs.readFileSync(source, 'utf8')).toContain('Math.imul');
  });

  it('warns of a source that is newer, but only in a clone', () => {
    const root = newFolder();
    for (const path of [MAIN, BUNDLE, 'package.json']) fs.cpSync(path, join(root, path), { recursive: true });
    for (const folder of ['protocol/leader', 'sim', 'scenarios', 'reports'])
      fs.mkdirSync(join(root, folder), { recursive: true });
    const source = resolve(root, 'protocol/leader/leader.ts');
    const builtSecond = fs.statSync(join(root, BUNDLE)).mtimeMs / 1000;
    const stderrWithSourceFrom = (second: number): string => {
      fs.writeFileSync(source, '');
      fs.utimesSync(source, second, second);
      const { status, stderr } = node([join(root, MAIN), '--version'], {
        XDG_CACHE_HOME: join(root, 'no/cache'),
      });
      expect(status).toBe(0);
      return stderr;
    };
    expect(stderrWithSourceFrom(builtSecond + 1)).toBe('');
    fs.writeFileSync(join(root, 'protocol/host.ts'), '');
    fs.utimesSync(join(root, 'protocol/host.ts'), 0, 0);
    expect(stderrWithSourceFrom(builtSecond - 1)).toBe('');
    expect(stderrWithSourceFrom(builtSecond + 1)).toBe(
      `warning: the build is older than ${source}; run \`npm run build\`\n`,
    );
  });
});
