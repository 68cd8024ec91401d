import { createRequire } from 'node:module';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { AxeResults } from 'axe-core';
import type { Locator } from 'playwright-core';
import { beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { planned } from '../../../../scenarios/fuzz/campaign/worker-tasks.ts';
import { PROFILE } from '../../../../scenarios/fuzz/generator/profiles.ts';
import { runSimulation } from '../../../../sim/run/simulation.ts';
import { DOWNTIME, earlierFailures, FINDS_ONE, ONE_SERVER } from '../../../support/reports/overviews.ts';
import { type EndedInFolder, type InFolder, newFolder } from '../../../support/reports/real-command-line.ts';
import { lastLine, QUIET, zabsim } from '../../../support/reports/small-scenarios.ts';
import type { PageDriver } from './page-driver.ts';

const AXE = createRequire(import.meta.url).resolve('axe-core/axe.min.js');

const PASSES = 'fuzz --jobs 1 --run-timeout 20m --profile quick --seed 4 --runs 2';
const CRASHES = `${QUIET.replace('{ at: 1s, create', '{ every: 100ms, sequential: true, create').replace('2s', '6s')}timeline: [{ at: 2s, crash: leader }]\n`;
const MARKUP = '<b>x</b>';

const withPage = (words: string, options?: InFolder): Promise<EndedInFolder> =>
  zabsim(`${words} --report html=page.html`, options);

/** The job that merges has the reports of the shards, but not their failure files. */
async function merged(campaign: string): Promise<EndedInFolder> {
  const shard = async (part: number): Promise<string> =>
    (await zabsim(`${campaign} --shard ${part}/2 --json`)).stdout;
  return withPage('merge 1.json 2.json', { disk: { '1.json': await shard(1), '2.json': await shard(2) } });
}

function fingerprintOfExample(): string {
  const { plan, seed } = planned({
    draws: { profile: PROFILE.quick, strategy: 'random', seed: '4' },
    index: 0,
  });
  return runSimulation(plan, seed).fingerprint;
}

const COMMANDS = {
  'a campaign that fails': () => withPage(FINDS_ONE, { disk: earlierFailures() }),
  'a campaign that passes': () => withPage(PASSES),
  'merged shards that fail': () => merged(FINDS_ONE),
  'merged shards that pass': () => merged(PASSES),
  'seeds that fail': () => withPage('run unlucky.yaml --seeds 1..12'),
  'seeds that pass': () => withPage('run quiet.yaml --seeds 1..3'),
  'seeds with outages': () =>
    withPage('run crashes.yaml --seeds 1..5', { disk: { 'crashes.yaml': CRASHES } }),
  'variants that differ': () =>
    withPage('run crashes.yaml --vary network.latency=1ms,20ms --seeds 1..4 --jobs 1', {
      disk: { 'crashes.yaml': CRASHES },
    }),
  'a downtime that passes': () => withPage(DOWNTIME, { disk: ONE_SERVER }),
  'a downtime that fails': () =>
    withPage(DOWNTIME, { disk: { 'zoo.cfg': `${ONE_SERVER['zoo.cfg']}forceSync=no\n` } }),
};
type Name = keyof typeof COMMANDS;

export function overviewTests(driver: PageDriver): void {
  const ended = new Map<Name, EndedInFolder>();
  const load = async ({ folder }: Pick<EndedInFolder, 'folder'>, link = ''): Promise<void> => {
    await driver.page.goto('about:blank');
    await driver.page.goto(pathToFileURL(join(folder, 'page.html')).href + link);
  };
  const open = async (name: Name, link?: string): Promise<EndedInFolder> => {
    const command = ended.get(name) ?? (await COMMANDS[name]());
    ended.set(name, command);
    await load(command, link);
    return command;
  };
  const headline = (): Locator => driver.page.locator('.many h2');
  const region = (name: string): Locator => driver.page.getByRole('region', { name, exact: true });
  const rowLinks = (within = driver.page.getByRole('main')): Locator =>
    within.getByRole('rowheader').getByRole('link');
  const shownFingerprint = async (): Promise<string | undefined> => {
    const promises = driver.page.getByRole('tab', { name: 'Promises' });
    await promises.waitFor();
    // The page chooses its tab again when the run has ended.
    await driver.page.getByText('Running the simulation').waitFor({ state: 'hidden' });
    await promises.click();
    return /\w{16}/.exec((await driver.page.getByText(/^Fingerprint/).textContent()) ?? '')?.[0];
  };

  it('opens the run of a point in the plot of a comparison', async () => {
    const { folder } = await open('variants that differ');
    const plot = driver.page.getByRole('group', { name: 'typical write of network.latency=20ms' });
    await plot.getByRole('link', { name: /^seed 3:/ }).click();
    const { stdout } = await zabsim('run crashes.yaml@network.latency=20ms --seed 3 --json', { folder });
    expect(stdout).toContain(`"fingerprint":"${await shownFingerprint()}"`);
  });

  it.each([1120, 800])('shows the whole table of downtime in a window of %i px', async (width) => {
    onTestFinished(() => driver.page.setViewportSize({ width: 1440, height: 900 }));
    await open('a downtime that fails');
    await driver.page.setViewportSize({ width, height: 900 });
    const hidden = await region('Failures').evaluate(
      (table: { scrollWidth: number; clientWidth: number }) => table.scrollWidth - table.clientWidth,
    );
    expect(hidden).toBe(0);
  });

  describe.each(Object.keys(COMMANDS) as Name[])('of %s', (name) => {
    let command: EndedInFolder;
    beforeAll(async () => void (command = await open(name)));

    it("begins with the terminal's answer, in red if the command has failed, and names the release", async () => {
      const shown = (await headline().textContent()) ?? '';
      // `downtime` prints its figures while it measures them, and its answer below them.
      const answer = command.stdout.replace(/^Failure .*?\n\n/s, '');
      const [firstLine = ''] = answer.split('\n');
      expect(shown.slice(0, firstLine.length)).toBe(firstLine);
      expect(answer.replace(/\s+/g, ' ').slice(0, shown.length)).toBe(shown);
      const isRed = (await headline().getAttribute('data-tone')) === 'bad';
      expect([isRed, command.status]).toEqual(name.includes('fail') ? [true, 1] : [false, 0]);
      expect(await region('What was tested').textContent()).toMatch(
        /Release(the repaired model|ZooKeeper 3\.\d)/,
      );
    });

    it('has no finding by axe-core in light and dark, and does not scroll sideways on a phone', async () => {
      const { page } = driver;
      onTestFinished(() => page.setViewportSize({ width: 1440, height: 900 }));
      await page.addScriptTag({ path: AXE });
      await page
        .getByRole('button', { name: /^Command/ })
        .first()
        .click();
      for (const [width, next] of [
        [1440, 'Dark'],
        [390, 'Light'],
      ] as const) {
        await page.setViewportSize({ width, height: 900 });
        const { violations } = await page.evaluate<AxeResults>('axe.run()');
        expect(violations.flatMap(({ id, nodes }) => nodes.map(({ html }) => `${id}: ${html}`))).toEqual([]);
        expect(await page.evaluate('document.documentElement.scrollWidth')).toBe(width);
        await driver.click('button', next);
      }
    });

    it('opens the run of its first row, and the command of that row makes the same run', async () => {
      const line = (await driver.page.locator('.many code').textContent()) ?? '';
      await rowLinks().first().click();
      const fingerprint = await shownFingerprint();
      const { stdout } = await zabsim(`${line.replace('npx zabsim ', '')} --verbose`, {
        folder: command.folder,
      });
      // A campaign prints no fingerprint of a run that passes.
      const isExample = line === 'npx zabsim fuzz --seed 4 --only 0 --profile quick';
      expect(isExample ? fingerprintOfExample() : stdout).toContain(fingerprint);
    });
  });

  it('shows which failure is new, which is still there and which is fixed, all in the first screen', async () => {
    const { stdout } = await open('a campaign that fails');
    await headline().waitFor();
    const groups = ['New failures', 'Still there', 'Fixed'].map((name) =>
      rowLinks(region(name)).allTextContents(),
    );
    expect(await Promise.all(groups)).toEqual([['legal-packets'], ['watches'], ['atomicity']]);
    expect(stdout).toContain('✘ 1 new failure, 1 earlier failure not fixed: legal-packets');
    const [, percent, pairs] = /(\d+)\s+%\s+of\s+(\d+)\s+pairs/.exec(stdout) ?? [];
    const counts = await driver.page
      .getByRole('list', { name: 'Counts' })
      .getByRole('listitem')
      .allTextContents();
    const never = Number.parseInt(counts.at(-1) ?? '');
    expect(counts).toEqual([
      '1 new failure',
      '1 failure still there',
      '1 failure fixed',
      `${never} pairs never reached`,
    ]);
    expect(Math.floor((100 * (Number(pairs) - never)) / Number(pairs))).toBe(Number(percent));
    expect(await region('Never reached').getByRole('listitem').count()).toBe(6);
    expect(await driver.page.getByRole('img').getAttribute('aria-label')).toMatch(
      /after 12 runs: 1 failure$/,
    );
    for (const name of ['Fixed', 'Never reached']) {
      const { y, height } = (await region(name).boundingBox()) ?? expect.fail(`no ${name}`);
      expect(y + height).toBeLessThan(900);
    }
  });

  it('has the title of a defect that it names, and opens the run of that defect', async () => {
    await open('seeds that fail');
    await region('Known defects')
      .getByRole('link', { name: /^ZOOKEEPER-1667: \w+ / })
      .click();
    await driver.page.getByRole('tab', { name: 'with the defect' }).waitFor();
    await driver.click('link', '← Overview of zabsim run');
    await headline().waitFor();
  });

  it('has the figures of each row of `downtime` as the terminal has them', async () => {
    const { stdout } = await open('a downtime that passes');
    await headline().waitFor();
    const rows = await region('Failures').locator('tbody tr').all();
    const cells = await Promise.all(rows.map((row) => row.locator('th, td').allTextContents()));
    const rowsOf = (heading: string): string[][] => {
      const table = stdout.split('\n\n').find((block) => block.startsWith(heading)) ?? '';
      return table.split('\n').map((line) => line.split(/ {2,}/));
    };
    // The terminal has the deciding settings in a second table.
    const deciders = rowsOf('After ');
    const printed = rowsOf('Failure ').map((row, index) => [...row, deciders[index]?.[1]]);
    const shown = cells.map((row) => row.slice(0, 5).map((cell) => cell.replaceAll('\n', ', ')));
    // The page has the worst row first.
    expect(new Set(shown)).toEqual(new Set(printed.slice(1)));
    expect(
      await region('Failures')
        .getByRole('img', { name: /^shortest .*, median .*, longest / })
        .count(),
    ).toBe(rows.length);
  });

  it("plots the outages over the seeds, with the terminal's figures below", async () => {
    const { stdout } = await open('seeds with outages');
    const figure = driver.page.getByRole('figure').first();
    const caption = (await figure.locator('figcaption').textContent()) ?? '';
    expect(stdout.replace(/\s+/g, ' ')).toContain(
      caption.replace('Over 5 seeds', 'without a committed write'),
    );
    const counts = (await figure.getByRole('img').getAttribute('aria-label'))?.match(/\d+(?= runs?)/g) ?? [];
    expect(counts.reduce((runs, count) => runs + Number(count), 0)).toBe(5);
  });

  it("has the terminal's verdict on several scenarios, and shows their names as text", async () => {
    const command = await withPage(`run ${MARKUP}.yaml demanding.yaml --seed 1`, {
      disk: { [`${MARKUP}.yaml`]: QUIET },
    });
    await load(command);
    expect(command.stdout).toContain(`\n${await headline().textContent()}\n`);
    expect(await rowLinks().allTextContents()).toEqual(['demanding.yaml', `${MARKUP}.yaml`]);
    await driver.click('button', 'Command that repeats demanding.yaml');
    expect(await driver.page.locator('.many code').textContent()).toBe(lastLine(command.stdout));
  });

  it('appears although the simulator never answers', async () => {
    const { files } = await open('a campaign that fails');
    const silent = '<script>Worker.prototype.postMessage = () => undefined;</script>';
    const folder = newFolder({
      'page.html': (files.get('page.html') ?? '').replace('<body>', `<body>${silent}`),
    });
    await load({ folder });
    await rowLinks(region('New failures')).waitFor();
  });

  it('opens a run and returns with the keyboard alone, to the row that it came from', async () => {
    const { page } = driver;
    await open('a campaign that fails');
    await headline().waitFor();
    const focused = (): Promise<string | null> => page.locator(':focus').textContent();
    // The theme, the new failure and its command come first.
    for (let presses = 0; presses < 4; presses++) await page.keyboard.press('Tab');
    expect(await focused()).toBe('watches');
    await page.keyboard.press('Enter');
    await page.getByRole('tab', { name: 'Promises' }).waitFor();
    await expect.poll(focused).toBe('← Overview of zabsim fuzz');
    await page.keyboard.press('Enter');
    await expect.poll(focused).toBe('watches');
    await page.keyboard.press('Tab');
    await page.keyboard.press('Enter');
    expect(await page.locator('.many code').textContent()).toMatch(/^npx zabsim replay /);
  });

  it('returns with the Back button, and then opens another run', async () => {
    const { page } = driver;
    await open('a downtime that passes');
    await rowLinks().first().click();
    const first = await shownFingerprint();
    await page.waitForURL(/&scenario=/);
    await page.goBack();
    await rowLinks().nth(1).click();
    expect(await shownFingerprint()).not.toBe(first);
    await page.goBack();
    await headline().waitFor();
  });

  it('opens the run that a link names, with a way to the overview that axe-core accepts', async () => {
    const { page } = driver;
    await open('seeds that fail');
    const link = region('Failed runs of unlucky.yaml').getByRole('link').nth(1);
    const [address, name] = [await link.getAttribute('href'), await link.textContent()];
    await open('seeds that fail', address ?? '');
    await shownFingerprint();
    expect(`seed ${await page.getByRole('textbox', { name: 'Seed', exact: true }).inputValue()}`).toBe(name);
    await page.addScriptTag({ path: AXE });
    expect((await page.evaluate<AxeResults>('axe.run()')).violations).toEqual([]);
    await driver.click('link', '← Overview of zabsim run');
    await headline().waitFor();
  });
}
