import { spawn } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import { defined } from '../protocol/assert.ts';
import { EXAMPLE_LOGS, exampleCommands, exampleFolder } from './support/examples.ts';
import { HAS_SERVERS, startServer } from './support/queue-servers.ts';

/**
 * Installs the packed package as its users do, and runs every example of the documentation there. This needs
 * npm's registry and some minutes, so it runs only if ZABSIM_REGISTRY is set. `.ci/run` sets it.
 */
const isEnabled = (process.env.ZABSIM_REGISTRY ?? '') !== '';
if (!isEnabled)
  console.warn(
    'Skipped: the examples in a clean install. ZABSIM_REGISTRY=1 npm test runs them (with npm online).',
  );

/** For users. The other READMEs are for those who change Zabsim. */
const DOCUMENTS = [
  'README.md',
  'scenarios/README.md',
  'scenarios/faults.md',
  'scenarios/settings.md',
  'scenarios/fuzz/README.md',
  'reports/README.md',
  'reports/ci.md',
  'reports/code.md',
  'reports/logs.md',
];

/** These are for a clone. The setup of this test does what they do. */
const SETUP = /^npm (ci|cit|pack|install|test)\b/;

interface Expected {
  /** A command that makes the files which this one needs. */
  readonly before?: string;
  readonly prints: RegExp;
  /** The exit status; 0 if absent. */
  readonly status?: number;
}

/** What the documentation says of each command. */
const COMMANDS: Readonly<Record<string, Expected>> = {
  // README.md
  'npx zabsim run first --seed 1': { prints: /^Expectations +✔ 16 of 16 met/m },
  'npx zabsim run majority-lost --config zoo.cfg --seeds 1..20': {
    prints: /^Longest time without a committed write: median [\d.]+ s/m,
  },
  'npx zabsim run first --seed 1 --trace-only election,8s..9s | head -23': {
    prints: /elects slave01 in round 2$/m,
  },
  'npx zabsim view first --seed 1': { prints: /first.html$/m },
  'npx zabsim view ZOOKEEPER-2845': { prints: /zookeeper-2845.html$/m },
  'npx zabsim view found.yaml': { prints: /\.html$/m },
  'npx zabsim history': { prints: /^ZOOKEEPER-2845 .* committed-logs-agree$/m },
  'npx zabsim check my-cluster.yaml': { prints: /my-cluster/ },
  'npx zabsim run my-cluster.yaml': { prints: /^Expectations +✔ 2 of 2 met/m },
  'npx zabsim check typo.yaml': { prints: /did you mean any follower\?/, status: 2 },
  'npx zabsim fuzz --time 20s': { prints: /^✔ Every promise was kept in all [\d,]+ runs/m },
  'npx zabsim fuzz --runs 200 --seed 1 --release 3.4.13': {
    prints: /^npx zabsim replay .zabsim\/failures/m,
    status: 1,
  },
  // Its clients have no service in the end, which the report says.
  'npx zabsim run --swarm --seed 7': { prints: /^Promises +! \d+ of \d+ kept/m },
  'npx zabsim replay found.yaml': { prints: /✘/, status: 1 },
  'npx zabsim why found.yaml': { prints: /^It jumps from \d+ %/m },
  'npx zabsim doctor first --seed 1': { prints: /^The same in other processes/m },
  [`npx zabsim logs ${EXAMPLE_LOGS}`]: { prints: /^No leader from 02:38:56 to 02:39:06/ },
  [`npx zabsim logs ${EXAMPLE_LOGS} --save outage.yaml --what-if syncLimit=2 --seeds 1..3`]: {
    prints: /with syncLimit=2/,
  },
  // reports/logs.md
  [`npx zabsim logs ${EXAMPLE_LOGS}/zk[12].log.gz`]: { prints: /server 3 \(no log\)/ },
  [`npx zabsim logs ${EXAMPLE_LOGS} --report html=outage.html`]: { prints: /^Wrote the page outage.html/m },
  [`npx zabsim logs ${EXAMPLE_LOGS} --neutral for-the-issue`]: { prints: /^Wrote \d+ neutral files/m },
  // scenarios/README.md
  'npx zabsim list | grep incident': { prints: /^incident-disk-full /m },
  'npx zabsim history 2845': { prints: /^Without it: ✔ every promise is kept/m },
  'npx zabsim history --release 3.4.13': { prints: /^Of \d+ known defects, 3.4.13 has \d+/m },
  'npx zabsim history --check --seeds 1..100': { prints: /^✔ Every defect breaks its promise/m },
  'npx zabsim run ZOOKEEPER-2845 --release ZOOKEEPER-2845 --seed 1': { prints: /BROKEN/, status: 1 },
  // scenarios/fuzz/README.md
  'npx zabsim run --swarm --seed 7 --save drawn.yaml': { prints: /^saved as drawn.yaml/m },
  // reports/ci.md
  'npx zabsim run my-cluster.yaml --seeds 1..500 --report junit=zabsim.xml --report html=zabsim.html': {
    prints: /^✔ my-cluster.yaml: 500 seeds/m,
  },
  'npx zabsim fuzz --runs 20000 --seed ${{ github.run_number }} --shard ${{ matrix.shard }}/4 --json > fuzz-${{ matrix.shard }}.json':
    { prints: /^[\d,]+ of [\d,]+ runs|^$/m },
  'npx zabsim merge shards/fuzz-*.json --junit zabsim.xml --report html=zabsim.html': {
    before:
      'mkdir shards; for i in 1 2 3 4; do npx zabsim fuzz --runs 40 --seed 1 --shard $i/4 --json > shards/fuzz-$i.json; done',
    prints: /^✔ Every promise was kept in all 40 runs/m,
  },
  'for i in 1 2 3 4; do npx zabsim fuzz --runs 1000 --seed 1 --shard $i/4 --json > $i.json; done': {
    prints: /^[\d,]+ of [\d,]+ runs|^$/m,
  },
  'npx zabsim merge 1.json 2.json 3.json 4.json': { prints: /^✔ Every promise was kept in all 1,000 runs/m },
};

const { devDependencies } = JSON.parse(readFileSync('package.json', 'utf8')) as {
  readonly devDependencies: Readonly<Record<'typescript' | 'vitest' | '@types/node', string>>;
};
const TYPESCRIPT = `typescript@${devDependencies.typescript}`;
const NODE_TYPES = `@types/node@${devDependencies['@types/node']}`;

/** What GitHub fills in. */
const withWorkflowValues = (command: string): string =>
  command.replaceAll('${{ github.run_number }}', '7').replaceAll('${{ matrix.shard }}', '2');

interface Ended {
  readonly status: number | null;
  readonly output: string;
}

/**
 * Runs a command line in a shell, without the environment of this test runner. Commands that draw a seed get
 * this one.
 */
function shell(folder: string, command: string): Promise<Ended> {
  const env = Object.fromEntries(
    Object.entries(process.env).filter(([name]) => !/^(VITEST|NODE_ENV|npm_|ZABSIM|GITHUB_)/i.test(name)),
  );
  const child = spawn(command, {
    cwd: folder,
    env: { ...env, ZABSIM_SEED: '7' },
    shell: true,
    stdio: ['ignore', 'pipe', 'pipe'],
  });
  let output = '';
  for (const stream of [child.stdout, child.stderr])
    stream.setEncoding('utf8').on('data', (text: string) => (output += text));
  return new Promise((resolve, reject) => {
    child.on('error', reject).on('close', (status) => resolve({ status, output }));
  });
}

async function succeed(folder: string, command: string): Promise<string> {
  const { status, output } = await shell(folder, command);
  expect(status, `${command}\n${output}`).toBe(0);
  return output;
}

const commands = [...new Set(DOCUMENTS.flatMap(exampleCommands))].filter((line) => !SETUP.test(line));

describe('the documentation for users', () => {
  it('has only commands whose output is tested, and this list no others', () => {
    expect(Object.keys(COMMANDS).toSorted()).toEqual(commands.toSorted());
  });
});

const MINUTES = 60_000;
vi.setConfig({ testTimeout: 20 * MINUTES, hookTimeout: 20 * MINUTES });

describe.runIf(isEnabled)('the packed package', () => {
  let tarball = '';

  beforeAll(async () => {
    const folder = mkdtempSync(join(tmpdir(), 'zabsim-pack-'));
    const packed = await succeed('.', `npm pack --silent --ignore-scripts --pack-destination ${folder}`);
    tarball = join(folder, packed.trim());
  });

  /** A project with the files of the examples, and the package. */
  async function project(type: 'module' | 'commonjs', install: string): Promise<string> {
    const folder = exampleFolder();
    writeFileSync(join(folder, 'package.json'), JSON.stringify({ name: 'example', private: true, type }));
    const output = await succeed(folder, `${install} ${tarball}`);
    expect(output).not.toMatch(/warn|error/i);
    return folder;
  }

  describe('installed with npm', () => {
    let folder = '';
    beforeAll(async () => {
      folder = await project(
        'commonjs',
        `npm install --save-dev vitest@${devDependencies.vitest} ${TYPESCRIPT} ${NODE_TYPES}`,
      );
      // This failure becomes likely at one moment. `why` says of others that they do so gradually.
      const found = await succeed(
        folder,
        'npx zabsim fuzz --release ZOOKEEPER-4394 --profile recovery --seed 1 --only 10 || ls .zabsim/failures/*.yaml',
      );
      const failure = /^\.zabsim\/failures\/\S+\.yaml$/m.exec(found)?.[0] ?? '';
      writeFileSync(join(folder, 'found.yaml'), readFileSync(join(folder, failure)));
    });

    it.each(commands)('does what the documentation says of %s', async (command) => {
      const expected = defined(COMMANDS[command], command);
      if (expected.before !== undefined) await succeed(folder, expected.before);
      const { status, output } = await shell(folder, withWorkflowValues(command));
      expect(output).toMatch(expected.prints);
      expect(status, output).toBe(expected.status ?? 0);
    });

    it('passes the tests of the README', async () => {
      expect(await succeed(folder, 'npx vitest run')).toContain('3 passed');
    });

    it.each(['nodenext', 'esnext --moduleResolution bundler'])(
      'has types for --module %s',
      async (module) => {
        await succeed(
          folder,
          `npx tsc --noEmit --strict --target es2022 --skipLibCheck false --module ${module} my-cluster.test.ts my-lock.test.ts`,
        );
      },
    );

    it.each(["import { simulate } from 'zabsim';", "const { simulate } = require('zabsim');"])(
      'can be loaded with %s',
      async (load) => {
        const file = load.startsWith('import') ? 'load.mjs' : 'load.cjs';
        writeFileSync(join(folder, file), `${load}\nconsole.log(simulate('first', { seed: 1 }).verdict);`);
        expect(await succeed(folder, `node ${file}`)).toBe('kept\n');
      },
    );
  });

  it('works with pnpm and Vitest 5', async () => {
    const pnpm = 'npx --yes pnpm@10.34.10';
    const folder = await project(
      'module',
      `${pnpm} add --save-dev vitest@5.1.2 ${TYPESCRIPT} @types/node@22`,
    );
    expect(await succeed(folder, `${pnpm} vitest run`)).toContain('3 passed');
    await succeed(
      folder,
      `${pnpm} tsc --noEmit --strict --target es2022 --module nodenext my-cluster.test.ts`,
    );
    expect(await succeed(folder, `${pnpm} zabsim list`)).toContain('majority-lost');
  });

  it.runIf(HAS_SERVERS).each([
    ['redis', 'ioredis'],
    ['postgres', 'pg'],
  ] as const)('says what a queue in %s needs, and uses it when that is installed', async (kind, driver) => {
    const folder = await project('module', 'npm install --save-dev');
    const server = await startServer(kind);
    onTestFinished(() => server.remove());
    const fuzz = `npx zabsim fuzz --runs 5 --queue ${server.url}`;
    const refused = await shell(folder, fuzz);
    const install = `npm install bullmq@6 ${driver}`;
    expect(refused).toEqual({ status: 2, output: expect.stringContaining(install) as string });
    await succeed(folder, install);
    const worker = `node_modules/.bin/zabsim worker --jobs 1 --queue ${server.url}`;
    const output = await succeed(folder, `${worker} & ${fuzz}; status=$?; kill $!; wait; exit $status`);
    expect(output).toContain('Every promise was kept in all 5 runs');
    expect(output).toContain('Stopped after 5 runs');
  });

  it('runs the first scenario in a clone after npm ci && npm start', async () => {
    const folder = join(mkdtempSync(join(tmpdir(), 'zabsim-clone-')), 'zabsim');
    mkdirSync(folder);
    await succeed('.', `git archive HEAD | tar -x -C ${folder}`);
    expect(await succeed(folder, 'npm ci && npm start')).toContain('npx zabsim run first --seed 1');
  });
});
