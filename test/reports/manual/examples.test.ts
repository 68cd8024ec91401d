/**
 * A test holds every fenced block of the documents for users. The language of the block says which test:
 *
 * - `console`: each `$ command` is run, and has to print the lines below it. `…` stands for what is left out.
 * - `sh`, and the steps of workflows: each command has an entry in `commands` of the expectations.
 * - `yaml`: the real loader accepts the block as a scenario, as some keys of a scenario, as a profile, as a
 *   statement, or as a Compose file. test/reports/addons/deployments/examples.test.ts has the last two.
 * - `properties`: the block begins with the name of a file, and the real loader accepts it as a `zoo.cfg`.
 * - `ts` that begins with `// NAME.test.ts`: test/clean-install.test.ts runs the test, and checks its types.
 * - `diff`, only in scenarios/history/README.md: a repair of ZooKeeper's own code, which is no example of Zabsim.
 * - any other block has an entry in `blocks` of the expectations, which names its test.
 *
 * The expectations are in test/support/manual/examples-for-*.ts.
 */
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, join, resolve } from 'node:path';
import { describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import { loadZooCfg } from '../../../scenarios/format/loader.ts';
import { loadVariant } from '../../../scenarios/load/load-variant.ts';
import { variantsOf } from '../../../scenarios/format/variants.ts';
import { loadProfile } from '../../../scenarios/fuzz/profile-file.ts';
import { PAGES_WITH_OUTPUT, withTodaysOutput } from '../../support/manual/console-blocks.ts';
import { documentedCommands, EXPECTED } from '../../support/manual/documented-commands.ts';
import {
  blocksOf,
  type CodeBlock,
  commandsIn,
  DOCUMENTS,
  exampleFolder,
  fileNameOf,
  isCompose,
  isStatement,
  USER_PAGES,
} from '../../support/manual/examples.ts';
import { loadFragment } from '../../support/manual/yaml-blocks.ts';
import { DISK } from '../../../scenarios/io/files.ts';

const isTestedElsewhere = (page: string, { text }: CodeBlock): boolean =>
  EXPECTED.blocks.some((block) => block.page === page && text.includes(block.has));

const isRepairOfZooKeeper = (page: string, { language }: CodeBlock): boolean =>
  page === 'scenarios/history/README.md' && language === 'diff';

/** The blocks that have no test of their own. */
const BLOCKS = USER_PAGES.flatMap((page) =>
  blocksOf(page)
    .filter((block) => !isTestedElsewhere(page, block) && !isRepairOfZooKeeper(page, block))
    .map((block) => ({ ...block, title: `${page}: ${block.text.split('\n', 2).join(' ')}` })),
);

const blocksIn = (language: string): typeof BLOCKS => BLOCKS.filter((block) => block.language === language);

const isWorkflow = ({ text }: CodeBlock): boolean => text.startsWith('# .github/workflows/');

describe('a block of the documents for users', () => {
  it('is held by a test', () => {
    const isHeld = (block: CodeBlock): boolean =>
      ['console', 'sh', 'yaml'].includes(block.language) || /\.(test\.ts|cfg)$/.test(fileNameOf(block) ?? '');
    expect(BLOCKS.filter((block) => !isHeld(block)).map(({ title }) => title)).toEqual([]);
  });

  it.each(USER_PAGES)('in %s is not indented, so that these tests find it', (page) => {
    const fences = readFileSync(page, 'utf8').match(/^\s*(?:```|~~~)/gm) ?? [];
    expect(fences).toHaveLength(2 * blocksOf(page).length);
  });

  it('that has a test of its own exists once, and its test names its page', () => {
    const wrong = EXPECTED.blocks.filter(
      ({ page, has, testedBy }) =>
        blocksOf(page).filter(({ text }) => text.includes(has)).length !== 1 ||
        !readFileSync(testedBy, 'utf8').includes(basename(page)),
    );
    expect(wrong).toEqual([]);
  });

  it('that is a file has the same text wherever it is shown', () => {
    const files = USER_PAGES.flatMap(blocksOf).filter((block) => fileNameOf(block) !== undefined);
    const differing = files.filter((a) =>
      files.some((b) => fileNameOf(a) === fileNameOf(b) && a.text !== b.text),
    );
    expect(differing.map(fileNameOf)).toEqual([]);
  });
});

describe('a command of the documents for users', () => {
  it('has an expectation, unless its output is shown', () => {
    const commands = BLOCKS.filter(({ language }) => language !== 'console').flatMap(commandsIn);
    expect(commands.filter((command) => EXPECTED.commands[command] === undefined)).toEqual([]);
  });

  it('is shown if it has an expectation', () => {
    const shown = documentedCommands();
    expect(Object.keys(EXPECTED.commands).filter((command) => !shown.includes(command))).toEqual([]);
  });

  it('names a test that exists', () => {
    const tests = Object.values(EXPECTED.commands).flatMap((how) =>
      'testedBy' in how ? [how.testedBy] : [],
    );
    expect(tests.filter((test) => !existsSync(test))).toEqual([]);
  });

  it('is run by some test if it is a command of Zabsim', () => {
    const notRun = Object.entries(EXPECTED.commands).filter(([, how]) => 'notRunBecause' in how);
    expect(notRun.filter(([command]) => command.includes('npx zabsim'))).toEqual([]);
  });
});

/** `npx vitest run test/reports/manual -u` updates the documents. */
describe('an example of output', () => {
  const quick = PAGES_WITH_OUTPUT.filter((page) => !EXPECTED.longPages.includes(page));

  it.each(quick)('in %s is what the command prints today', async (page) => {
    await expect(withTodaysOutput(page)).toMatchFileSnapshot(resolve(page));
  });

  it.each(DOCUMENTS)('in %s is in a block that this test reads', (document) => {
    const unread = blocksOf(document).filter(({ language, text }) =>
      language === 'console' ? !text.startsWith('$ ') : /^\$ /m.test(text),
    );
    expect(unread).toEqual([]);
  });
});

describe('an example of a file', () => {
  const folder = exampleFolder();
  const yaml = blocksIn('yaml');

  it.each(yaml.filter(isWorkflow))('is a workflow with jobs: $title', ({ text }) => {
    expect(parse(text)).toHaveProperty('jobs');
  });

  const others = yaml.filter((block) => !isWorkflow(block) && !isCompose(block) && !isStatement(block));

  /** A file with `vary` may be whole only together with a variant. */
  const loadFirstVariant = (scenario: string) => {
    const name = { scenario, choices: [] };
    return loadVariant(variantsOf(name, [], DISK)[0] ?? name, DISK);
  };

  it.each(others)('is a scenario or a profile: $title', (block) => {
    const name = fileNameOf(block);
    const path = join(folder, name ?? 'profile.yaml');
    writeFileSync(path, block.text);
    const scenario = name === undefined ? loadFragment(block.text, folder) : loadFirstVariant(path);
    // A zoo.cfg that the block names may have warnings on purpose, and `otherLines` are meant for real servers.
    const problems = scenario.ok
      ? scenario.warnings.filter(({ file, isOfOtherLines }) => !file.endsWith('.cfg') && !isOfOtherLines)
      : scenario.problems;
    const isScenario = problems.length === 0;
    expect(isScenario || loadProfile(path).ok, JSON.stringify(problems, undefined, 2)).toBe(true);
  });

  it.each(blocksIn('properties'))('is a zoo.cfg: $title', (block) => {
    expect(loadZooCfg(join(folder, fileNameOf(block) ?? ''), {}, DISK)).toMatchObject({ ok: true });
  });
});
