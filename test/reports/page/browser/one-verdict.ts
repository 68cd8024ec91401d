/** Compares the page with what the terminal prints about the same run. */
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { describe, expect, it } from 'vitest';
import { KINDS } from '../../../../reports/text/findings/finding.ts';
import { defectNames, libraryNames } from '../../../../scenarios/format/library.ts';
import { loadScenario } from '../../../../scenarios/format/loader.ts';
import { isNightly } from '../../../support/nightly.ts';
import type { EndedInFolder } from '../../../support/reports/real-command-line.ts';
import { QUIET, zabsim } from '../../../support/reports/small-scenarios.ts';
import { PHONE } from './narrow.ts';
import type { PageDriver } from './page-driver.ts';
import { DISK as REAL_DISK } from '../../../../scenarios/io/files.ts';

const PAUSED = `ensemble: { servers: 3 }
clients: { app: { servers: [zk1], session: 30s, does: [{ every: 500ms, create: '/a{n}' }] } }
timeline: [{ at: 5s, pause: leader, for: 15s }]
duration: 30s
`;

/** The old leader answers a sync, which is a known gap. */
const STALE_AFTER_SYNC = `ensemble: { servers: 3, tickTime: 1s }
clients:
  ann: { servers: [zk3], session: 20s, does: [{ at: 6s, sync: / }, { at: 6s, get: / }] }
  bob: { servers: [zk1, zk2], session: 20s, does: [{ every: 500ms, from: 4s, until: 6s, set: /, data: new }] }
timeline:
  - { at: 3s, partition: [[zk3], [zk1, zk2]], for: 4s }
  - { at: 3s, disconnect: [[zk1, zk2], zk3], told: first }
duration: 15s
`;

const DISK = {
  'slow.yaml': `${PAUSED}expect: [{ outage: { atMost: 5s } }]\n`,
  'harm.yaml': PAUSED.replace('servers: [zk1], session: 30s', 'session: 4s'),
  'idle.yaml': `${QUIET}expect: [{ answers: failed, to: delete, times: 0 }]\n`,
  'curator.yaml': QUIET.replace('alice: {', 'alice: { library: curator, service: balanced,'),
  'gap.yaml': STALE_AFTER_SYNC,
  'short.yaml': 'ensemble: { servers: 3 }\nznodes: { /app: x }\nduration: 10ms\n',
  'zoo.cfg':
    'tickTime=1000\ninitLimit=10\nsyncLimit=7\nclientPort=2181\ndataDir=/d\nserver.1=a:2888:3888\nserver.2=b:2888:3888\nserver.3=c:2888:3888\n',
};

interface Case {
  readonly kind: keyof typeof KINDS;
  /** What follows `run`. */
  readonly words: string;
  /** What the row of the verdict has to name. */
  readonly names: readonly string[];
  /** The beginning of a remedy that further runs have to find. */
  readonly remedy?: string;
}

const RELEASED = 'ZooKeeper 3.9.7 with its known defects';

const CASES: readonly Case[] = [
  {
    kind: 'failed',
    words: 'ZABSIM-1 --release 3.9.4',
    names: ['ZooKeeper 3.9.4', 'ZABSIM-1 (not fixed in'],
  },
  { kind: 'failed', words: 'slow.yaml', names: [RELEASED], remedy: '--vary ensemble.syncLimit=' },
  { kind: 'failed', words: 'slow.yaml --config zoo.cfg', names: [RELEASED] },
  { kind: 'notJudged', words: 'short.yaml', names: [RELEASED] },
  { kind: 'harm', words: 'harm.yaml', names: [RELEASED] },
  { kind: 'notShown', words: 'idle.yaml', names: [RELEASED] },
  { kind: 'notTested', words: 'curator.yaml', names: [RELEASED] },
  { kind: 'caution', words: 'gap.yaml', names: [RELEASED] },
  { kind: 'held', words: 'quiet.yaml --release 3.9.4', names: ['ZooKeeper 3.9.4'] },
  { kind: 'held', words: 'wiped-voter', names: [RELEASED, 'Data lost'] },
];

/** The page sets code in another font instead of quoting it. */
const plain = (text: string): string => text.replaceAll('`', '').replace(/\s+/g, ' ').trim();

interface Printed {
  readonly headline: string;
  readonly fingerprint: string;
  /** The sentences of the first finding that tell its story, its causes and its rules. */
  readonly reasons: readonly string[];
  readonly next: string;
}

/** A step begins with its time. A place or the copies of a txn may follow it in a column. */
const withoutColumns = (line: string): string =>
  line
    .replace(/^[▶ ]*(?:\d[\d.:,]* (?:m?s|min|h) ?)+ {1,}(?= \S)/, '')
    .trim()
    .split(/ {2,}/)[0] ?? '';

/** Reads the first finding of a report. It has rows with a label in their first nine columns. */
function printedIn(stdout: string): Printed {
  const [finding = ''] = stdout.split(/\n\n|\nTo repeat/);
  const [head = '', ...rows] = finding.split(
    /\n(?= {2}(?:Where|Why|Steps|Story|Diff|Phases|Tried|Next|Also|Seen) )/,
  );
  const linesOf = (label: RegExp): string[] =>
    rows
      .filter((row) => label.test(row.slice(0, 9)))
      .flatMap((row) => row.split('\n').map((line) => line.slice(9)));
  const reasons = linesOf(/Why|Story|Phases/)
    .map(withoutColumns)
    .filter((line) => line !== 'on disk');
  return {
    headline: plain(head.replace(/\s{2,}(?:\(?(?:promises?|expectation at) .*|\S+:\d+:\d+)$/, '')),
    fingerprint: /fingerprint ([\da-f]{16})/.exec(stdout)?.[1] ?? '',
    reasons: plain(reasons.join(' ')).split(/(?<=\.) /),
    // A page cannot name the file of its scenario in a command.
    next: plain(
      linesOf(/Next/)
        .filter((line) => !line.startsWith('npx zabsim run'))
        .join(' '),
    ),
  };
}

/** Opens a page, and waits until its verdict is final. */
async function openFile({ page }: PageDriver, path: string): Promise<void> {
  await page.goto(pathToFileURL(path).href);
  await page.locator('.verdict-row[aria-busy=false]').waitFor();
}

/** The terminal quotes `faults` from the scenario, where the panel has sentences. */
async function expectSame(
  { page }: PageDriver,
  printed: Printed,
  faults: readonly string[] = [],
): Promise<void> {
  expect(plain(await page.locator('.verdict').innerText())).toBe(printed.headline);
  await page.locator('.verdict').click();
  expect(await page.getByText(/^Fingerprint/).innerText()).toBe(`Fingerprint ${printed.fingerprint}`);
  const first = page.locator('.promises section').first();
  const shown = plain(
    [...(await page.locator('.split-brain').allInnerTexts()), await first.innerText()].join(' '),
  );
  const parts = faults.reduce((all, fault) => all.flatMap((text) => text.split(fault)), printed.reasons);
  // The terminal breaks a word that is longer than its line, so spaces do not count.
  const isShown = (part: string): boolean => shown.replaceAll(' ', '').includes(part.replaceAll(' ', ''));
  expect(parts.filter((part) => !isShown(part))).toEqual([]);
  const next = await first.locator('dd.next > *').allInnerTexts();
  expect(plain(next.filter((line) => !line.startsWith('npx zabsim run')).join(' '))).toBe(printed.next);
}

const faultsOf = (scenario: string): readonly string[] => {
  const loaded = loadScenario(scenario, REAL_DISK);
  return loaded.ok
    ? loaded.plan.timeline.map(({ text }) => text).toSorted((a, b) => b.length - a.length)
    : [];
};

const withReport = (words: string): Promise<EndedInFolder> =>
  zabsim(`${words} --report html=report.html`, { disk: DISK });

/**
 * The report has the findings of the terminal in it. The page of `view` has to come to them by itself.
 * Without `--verbose`, the terminal would leave out advice that does not fit.
 * By default, `view` is the command that the terminal offers.
 */
async function expectOneVerdict(driver: PageDriver, run: string, view?: string): Promise<Printed> {
  const { stdout, folder } = await withReport(`run ${run} --seed 1 --verbose`);
  const printed = printedIn(stdout);
  const viewed = await zabsim(`${view ?? /npx zabsim (view [^#\n]+)/.exec(stdout)?.[1]} --no-open`, {
    folder,
  });
  for (const path of [join(folder, 'report.html'), viewed.stdout.trim()]) {
    await openFile(driver, path);
    await expectSame(driver, printed, faultsOf(run.split(' ')[0] ?? ''));
  }
  return printed;
}

async function expectDefectBesideRepair(driver: PageDriver, issue: string): Promise<void> {
  await expectOneVerdict(driver, issue, `view ${issue}`);
  const runs = driver.page.getByRole('tablist', { name: 'Runs' }).getByRole('tab');
  await expect
    .poll(() => runs.allTextContents())
    .toEqual(['✘ with the defect', expect.stringMatching(/^(✔ repaired|! repaired \(passes, with .+\))$/)]);
  expect(await driver.page.locator('.verdict-row').innerText()).toMatch(
    new RegExp(`Known defect\\s*${issue} `),
  );
}

function reportTests(driver: PageDriver): void {
  const expectReportOf = async (words: string): Promise<Printed> => {
    const { stdout, folder } = await withReport(words);
    await openFile(driver, join(folder, 'report.html'));
    await expectSame(driver, printedIn(stdout));
    return printedIn(stdout);
  };

  it('of the scenario of a known defect opens on the repaired run that has passed', async () => {
    expect((await expectReportOf('run ZOOKEEPER-2845 --seed 1 --release repaired')).headline).toMatch(/^✔/);
  });

  it('of a strict run fails as the command did, also after a reload', async () => {
    const printed = await expectReportOf('run gap.yaml --seed 1 --strict');
    expect(printed.headline).toMatch(/^✘/);
    await driver.page.waitForURL(/seed=/);
    await driver.page.reload();
    await driver.page.locator('.verdict-row[aria-busy=false]').waitFor();
    await expectSame(driver, printed);
  });

  it('has no remedy that the terminal has not tried', async () => {
    await expectReportOf('run slow.yaml --seed 1 --no-causes');
    expect(await driver.page.locator('dd.tried').count()).toBe(0);
  });

  it('of the replay of a token begins as the replay does, and so does the page of the token', async () => {
    const failed = await zabsim('run slow.yaml --seed 1 --release 3.9.4', { disk: DISK });
    const token = /npx zabsim replay (\S+)/.exec(failed.stdout)?.[1] ?? '';
    const printed = await expectReportOf(`replay ${token}`);
    await openFile(driver, (await zabsim(`view ${token} --no-open`, { disk: DISK })).stdout.trim());
    await expectSame(driver, printed);
  });
}

export function oneVerdictTests(driver: PageDriver): void {
  it('is tested for each kind of finding', () => {
    expect(new Set(CASES.map(({ kind }) => kind))).toEqual(new Set(Object.keys(KINDS)));
  });

  it.each(CASES)(
    'is that of the terminal, and is whole on a phone: $kind, $words',
    async ({ kind, words, names, remedy = '' }) => {
      const { page } = driver;
      const { headline } = await expectOneVerdict(driver, words);
      expect((await page.locator('dd.tried').allInnerTexts()).join()).toContain(remedy);
      expect(headline).toMatch(new RegExp(`^[${KINDS[kind].mark}] ${KINDS[kind].label}`));
      for (const name of names) expect(await page.locator('.verdict-row').innerText()).toContain(name);
      expect(await page.title()).toBe(`${KINDS[kind].mark} ${await page.locator('h2').innerText()} – Zabsim`);
      const before = page.viewportSize() ?? PHONE;
      await page.setViewportSize(PHONE);
      const cut = await page.evaluate<number>(
        "[...document.querySelectorAll('html, .verdict-row, .verdict')].filter((one) => one.scrollWidth > one.clientWidth || (one.className && one.scrollHeight > one.clientHeight)).length",
      );
      await page.setViewportSize(before);
      expect(cut).toBe(0);
    },
  );

  describe('in the report', () => reportTests(driver));

  it.each(isNightly() ? defectNames() : ['ZABSIM-1'])(
    'shows the known defect %s beside its repair',
    (issue) => expectDefectBesideRepair(driver, issue),
  );

  it.each(isNightly() ? libraryNames() : ['first'])(
    'is that of the terminal for the scenario %s',
    async (name) => {
      await expectOneVerdict(driver, name);
    },
  );
}
