import { spawnSync } from 'node:child_process';
import { describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import { blocksOf, DOCUMENTS } from './support/manual/examples.ts';
import { commandInFolder, filesIn } from './support/reports/real-command-line.ts';

/** The newest released major version of each action. All of them run on Node 24. */
const CURRENT = new Set([
  'actions/cache/restore@v6',
  'actions/cache/save@v6',
  'actions/checkout@v7',
  'actions/configure-pages@v6',
  'actions/deploy-pages@v5',
  'actions/download-artifact@v8',
  'actions/setup-java@v6',
  'actions/setup-node@v7',
  'actions/upload-artifact@v7',
  'actions/upload-pages-artifact@v5',
  'mamba-org/setup-micromamba@v3',
]);

function expectSound(workflow: string): void {
  const program = process.env.ACTIONLINT ?? 'actionlint';
  const { error, status, stdout } = spawnSync(program, ['-'], { input: workflow, encoding: 'utf8' });
  expect(error, 'install actionlint, or give its path in ACTIONLINT').toBeUndefined();
  expect([status, stdout]).toEqual([0, '']);
  expect(workflow.match(/(?<=uses: )(?!\.\/)\S+/g)?.filter((action) => !CURRENT.has(action))).toEqual([]);
}

describe('a workflow passes actionlint and uses current actions', () => {
  it.each([...filesIn('.github/workflows')])('in this repository: %s', (_name, text) => expectSound(text));

  it.each(['package-lock.json', 'pnpm-lock.yaml', 'yarn.lock', 'bun.lock'])(
    'from `init` beside %s',
    async (lock) => {
      const { files } = await commandInFolder(['init'], { disk: { [lock]: '' } });
      for (const name of ['zabsim', 'zabsim-nightly'])
        expectSound(files.get(`.github/workflows/${name}.yml`) ?? '');
    },
  );

  it('from `init` below the top of a checkout', async () => {
    const { files } = await commandInFolder(['init', 'front end'], { disk: { '.git': '' } });
    for (const name of ['zabsim', 'zabsim-nightly'])
      expectSound(files.get(`.github/workflows/${name}.yml`) ?? '');
  });

  it.each(['.', 'back end'])('from `init --java` for a build in the folder %j', async (build) => {
    const disk = { '.git': '', [`${build}/build.gradle`]: 'plugins { id "java" }' };
    const { files } = await commandInFolder(['init', '--java', build], { disk });
    expectSound(files.get('.github/workflows/zabsim-java.yml') ?? '');
  });

  it('in the documents', () => {
    const workflows = DOCUMENTS.flatMap(blocksOf).filter(({ text }) => /^jobs:/m.test(text));
    expect(workflows).not.toEqual([]);
    for (const { text } of workflows) expectSound(text);
  });
});

describe('the site', () => {
  it('is published only by a workflow that somebody starts by hand', () => {
    const triggers = [...filesIn('.github/workflows').values()]
      .filter((text) => /deploy-pages|pages: write/.test(text))
      .map((text) => (parse(text) as { on: unknown }).on);
    expect(triggers).toEqual(['workflow_dispatch']);
  });
});
