import { readFileSync } from 'node:fs';
import { afterEach, beforeAll, describe, expect, it } from 'vitest';
import { readLink } from '../../../../reports/page/model/link.ts';
import type { RunRequest } from '../../../../reports/page/run-request.ts';
import { request, violationMs } from '../../../support/reports/recorded-run.ts';
import { canvasLabels, covering, ringLabels } from './labels.ts';
import { PHONE } from './narrow.ts';
import type { PageDriver } from './page-driver.ts';
import { pausedHolder } from './paused-holder.ts';
import { REQUESTS } from './runs.ts';

const DESKTOP = { width: 1440, height: 900 };

const CALM =
  'ensemble: { servers: 3 }\nclients: { ann: { does: [{ at: 3s, create: /a }] } }\nduration: 14s\n';
const FAULTS = 'timeline: [{ at: 4s, pause: ann, for: 1s }, { at: 8s, crash: all, restartAfter: 3s }]\n';
const expecting = (entry: string): RunRequest =>
  request('missed', { text: `${CALM}${FAULTS}expect: [${entry}]` });

interface Case {
  readonly name: string;
  readonly run: () => RunRequest | Promise<RunRequest>;
  /** In seconds: the moment, and a time before it that is out of sight. */
  readonly at: number;
  readonly hidden: number;
  readonly heading: RegExp;
  readonly topLane: string;
  readonly fault: string;
  /** Only a run that fails has a reason. */
  readonly reason?: string;
}

const CASES: readonly Case[] = [
  {
    name: 'a run that passes',
    run: () => request('first'),
    at: 8,
    hidden: 0.9,
    heading: /^✔ (\d+) of \1 expectations met\./,
    topLane: 'master01',
    fault: 'slave02 crashed, and restarted 6s later',
  },
  {
    name: 'a known defect',
    run: () => request('ZOOKEEPER-2845'),
    at: violationMs(request('ZOOKEEPER-2845', { release: 'ZOOKEEPER-2845' })) / 1000,
    hidden: 0.5,
    heading: /^✘ A server had other data/,
    topLane: 'zk1',
    fault: 'zk3 was cut off from everybody',
    reason: 'It had 0x100000002 in its log',
  },
  {
    name: 'a missed expectation',
    run: () => expecting('{ outage: { atMost: 1s } }'),
    at: 8,
    hidden: 0.9,
    heading: /^✘ No write was committed for .*; you expected at most 1 ?s\./,
    topLane: 'zk1',
    fault: 'zk1, zk2 and zk3 crashed, and restarted 3s later',
    reason: 'it was without writes for',
  },
  {
    name: 'a wrong lock in JavaScript',
    run: pausedHolder,
    at: 10,
    hidden: 4,
    heading: /^✘ The clients' code let two clients into one critical section\./,
    topLane: 'ann',
    fault: 'ben was paused for 9s',
    reason: '/lock was deleted with the expired session of ben',
  },
  {
    name: 'a wrong lock in Java',
    run: () =>
      request('lock', { text: readFileSync('test/testdata/java-lock.yaml', 'utf8'), seed: '1733897633/1' }),
    at: 34.45,
    hidden: 26,
    heading: /^✘ The clients' code let two clients into one critical section\./,
    topLane: 'worker-1',
    fault: 'Zabsim began to expire the session of worker-2, by closing it from another connection',
    reason: 'was deleted with the closed session of worker-2',
  },
];

/** Whether a pixel of a canvas, or the text, border or background of an element, is a strong red. */
const HAS_RED = `{
  const isRed = (red, green, blue) => red > 150 && green < red * 0.45 && blue < red * 0.35;
  const inCanvas = [...document.querySelectorAll('canvas')].some((canvas) => {
    const { data } = canvas.getContext('2d').getImageData(0, 0, canvas.width, canvas.height);
    return data.some((red, index) => index % 4 === 0 && isRed(red, data[index + 1], data[index + 2]));
  });
  inCanvas || [...document.querySelectorAll('main *')].some((element) => {
    const { color, borderLeftColor, backgroundColor, stroke } = getComputedStyle(element);
    return [color, borderLeftColor, backgroundColor, stroke].some((one) => isRed(...(one.match(/\\d+/g) ?? [])));
  });
}`;

/** The moment and the visible part in seconds, as the address has them. */
async function sightOf({ page }: PageDriver): Promise<{ at: number; visible: number[] | undefined }> {
  await page.waitForURL(/seed=.*&t=/);
  const link = await readLink(new URL(page.url()).hash);
  return { at: (link?.moment ?? NaN) / 1e6, visible: link?.visible?.map((time) => time / 1e6) };
}

async function expectFreeLabels({ page }: PageDriver): Promise<void> {
  for (const size of [PHONE, DESKTOP]) {
    await page.setViewportSize(size);
    const labels = await canvasLabels(page);
    expect(labels.length).toBeGreaterThan(10);
    expect([...covering(labels), ...covering(await ringLabels(page))]).toEqual([]);
  }
}

function caseTests(driver: PageDriver, { run, at, hidden, heading, topLane, fault, reason }: Case): void {
  beforeAll(async () => driver.open([await run()]));

  it('opens on the failure, or else on the first fault, without the first election', async () => {
    const { at: moment, visible: [from, to] = [0, 0] } = await sightOf(driver);
    expect(moment).toBeCloseTo(at, 1);
    expect(from).toBeGreaterThan(hidden);
    expect(from).toBeLessThan(at);
    expect(to).toBeGreaterThan(at);
  });

  it('names the code of clients, and puts its lanes on top, only if it has failed', async () => {
    expect(await driver.page.locator('.verdict').innerText()).toMatch(heading);
    const names = (await canvasLabels(driver.page)).filter(({ left }) => left < 30);
    expect(names.toSorted((a, b) => a.top - b.top)[0]?.text).toBe(topLane);
  });

  it('has red only if it has failed', async () => {
    expect(await driver.page.evaluate(HAS_RED)).toBe(reason !== undefined);
  });

  it('has no label on another', () => expectFreeLabels(driver));

  it('tells faults in sentences, on the timeline and in every tab', async () => {
    const { page } = driver;
    expect((await canvasLabels(page)).map(({ text }) => text)).toContain(fault);
    for (const tab of await page.getByRole('tablist', { name: 'Details' }).getByRole('tab').all()) {
      await tab.click();
      expect(await page.locator('aside').innerText()).not.toMatch(/\b(crash|pause|isolate|expire): /);
    }
    await driver.click('tab', 'Narration');
    expect(await page.locator('aside').innerText()).toContain(`Fault: ${fault}`);
  });

  if (reason !== undefined)
    it('has its reason on the first screen of a phone, and folds what has held', async () => {
      const { page } = driver;
      await page.setViewportSize(PHONE);
      await driver.click('tab', 'Promises');
      await page.evaluate('scrollTo(0, 0)');
      const { y = NaN, height = NaN } =
        (await page.locator('.summary').getByText(reason).first().boundingBox()) ?? {};
      expect(y + height).toBeLessThan(PHONE.height);
      const held = page.getByText('✔ one-leader-per-epoch');
      expect(await held.isVisible()).toBe(false);
      await page.getByText('What has held', { exact: true }).tap();
      await held.waitFor();
      expect(await held.textContent()).toMatch(/checked \d+ time/);
    });
}

export function openingTests(driver: PageDriver): void {
  afterEach(() => driver.page.setViewportSize(DESKTOP));

  describe.each(CASES)('$name', (one) => caseTests(driver, one));

  it('shows all of a run without faults', async () => {
    await driver.open([request('calm', { text: CALM })]);
    expect((await sightOf(driver)).visible).toBeUndefined();
  });

  it('folds a long description at the end of a sentence, and shows all of it on request', async () => {
    await driver.open([request('ZABSIM-1')]);
    const description = driver.page.locator('.description');
    expect(await description.innerText()).toMatch(/tells zk1 to truncate it\. Read on$/);
    await driver.click('button', 'Read on');
    expect(await description.innerText()).toContain('have this defect.');
  });

  it('opens at the end of the window of a missed expectation', async () => {
    await driver.open([expecting('{ answers: ok, to: create, from: 12s, until: 13s }')]);
    expect((await sightOf(driver)).at).toBeCloseTo(13, 2);
  });

  it('opens on the fault behind a long outage, and not on a harmless one before it', async () => {
    const faults = '[{ at: 4s, pause: follower, for: 1s }, { at: 8s, crash: all, restartAfter: 12s }]';
    await driver.open([request('long', { text: `${CALM.replace('14s', '25s')}timeline: ${faults}\n` })]);
    expect((await sightOf(driver)).at).toBeCloseTo(8, 2);
  });

  it('keeps labels apart in a random run with eight servers, at every zoom', async () => {
    await driver.open(REQUESTS.filter(({ scenario }) => scenario === 'swarm'));
    for (const key of ['0', 'f', 'w']) {
      await driver.page.keyboard.press(key);
      await expectFreeLabels(driver);
    }
  });

  it.each([
    ['t=15', { at: 15, visible: undefined }],
    ['t=0.6&visible=0.5..0.9', { at: 0.6, visible: [0.5, 0.9] }],
  ])('shows what a stored link says: %s', async (link, sight) => {
    // The page writes the fields in another order, so `sightOf` waits for its own address.
    await driver.open([], `${link}&scenario=first&seed=1`);
    expect(await sightOf(driver)).toEqual(sight);
  });
}
