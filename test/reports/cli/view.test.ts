import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import type { RunRequest } from '../../../reports/page/run-request.ts';
import { overviewIn } from '../../support/reports/overviews.ts';
import type { Ended } from '../../support/reports/real-command-line.ts';
import { QUIET, unluckySeeds, zabsim } from '../../support/reports/small-scenarios.ts';

const RUNS = /<script type="application\/json" id="runs">([^<]*)<\/script>/;

const runsIn = (page = ''): readonly RunRequest[] =>
  JSON.parse(RUNS.exec(page)?.[1] ?? '') as readonly RunRequest[];
const runsViewedBy = ({ stdout }: Ended): readonly RunRequest[] =>
  runsIn(readFileSync(stdout.trim(), 'utf8'));

const FOUND = `${QUIET.replace('quiet', 'atomicity')}recorded: { seed: '42', promise: atomicity, version: 0.1.0, fingerprint: 0123456789abcdef }\n`;
const PATH = expect.stringMatching(/^\S+\/first\.html\n$/) as string;

describe('zabsim view', () => {
  it('writes the page, prints its path and opens it', async () => {
    const view = await zabsim('view first');
    expect(view).toMatchObject({
      status: 0,
      stdout: PATH,
      stderr: `(the browser opens ${view.stdout.trim()})\n`,
    });
    expect(runsViewedBy(view)).toEqual([{ scenario: 'first', seed: '1', faults: [] }]);
  });

  it('only prints the path after --no-open', async () => {
    expect(await zabsim('view first --no-open')).toMatchObject({ stdout: PATH, stderr: '' });
  });

  it('says so if no browser can be opened', async () => {
    expect(await zabsim('view first', { hasBrowser: false })).toMatchObject({
      status: 0,
      stdout: PATH,
      stderr: 'no browser could be opened (spawn xdg-open ENOENT); open the file yourself\n',
    });
  });

  it.each([
    ['first --seed 7 --release 3.4.13', { scenario: 'first', seed: '7', release: '3.4.13' }, undefined],
    ['first --strict', { scenario: 'first', seed: '1', isStrict: true }, undefined],
    ['quiet.yaml', { scenario: 'quiet', seed: '1' }, 'name: quiet\n'],
    ['found.yaml', { scenario: 'atomicity', seed: '42' }, 'name: atomicity\n'],
    ['--swarm --seed 3', { scenario: 'swarm', seed: '3' }, 'name: swarm\n'],
  ])('writes all that the run needs into the page: %s', async (words, request, file) => {
    const view = await zabsim(`view ${words}`, { disk: { 'found.yaml': FOUND } });
    const [{ text, ...rest } = { text: '' }] = runsViewedBy(view);
    expect(rest).toEqual({ faults: [], ...request });
    if (file === undefined) expect(text).toBe(undefined);
    else expect(text).toContain(file);
  });

  it('takes a seed with escapes and a comment, as reports print them', async () => {
    const view = await zabsim('--escaped view first --seed \\u0024a # the run');
    expect(runsViewedBy(view)).toMatchObject([{ seed: '$a' }]);
  });

  it('writes a page without runs, which opens on the playground, if it gets no scenario', async () => {
    const view = await zabsim('view');
    expect([view.status, runsViewedBy(view)]).toEqual([0, []]);
  });

  it.each([
    ['mine.yaml', `# mine\n${QUIET}`],
    ['mine.yaml --release 3.4.13', expect.stringMatching(/^# mine\n[^]*release: 3\.4\.13\n/) as string],
    ['mine.yaml --config zoo.cfg', expect.stringContaining('777ms') as string],
  ])("shows the user's own text only if that alone gives the run: %s", async (words, text) => {
    const disk = {
      'mine.yaml': `# mine\n${QUIET}`,
      'zoo.cfg': 'tickTime=777\ndataDir=/data\nclientPort=2181\n',
    };
    expect(runsViewedBy(await zabsim(`view ${words}`, { disk }))).toMatchObject([{ text }]);
  });

  it.each([
    ['view first --swarm', 'give either a scenario or --swarm; try `zabsim view first`'],
    ['view --release 3.4.13', '--release needs a scenario; try `zabsim view first --release …`'],
    ['view --strict', '--strict needs a scenario; try `zabsim view first --strict …`'],
  ])('refuses `%s`', async (command, message) => {
    expect(await zabsim(command)).toMatchObject({ status: 2, stderr: `error: ${message}\n` });
  });
});

describe('--report html', () => {
  it('holds the first twenty failed runs', async () => {
    const failing = unluckySeeds(70);
    const { files } = await zabsim(`run unlucky.yaml --seeds 1..${failing[21]} --report html=runs.html`);
    const page = files.get('runs.html');
    const listed = overviewIn(page)
      .lists.at(-1)
      ?.items.map(({ run = NaN }) => runsIn(page)[run]?.seed);
    expect(listed).toEqual(failing.slice(0, 20));
  });

  it('holds the first run if none has failed', async () => {
    const { files } = await zabsim(
      'run ZOOKEEPER-1667 --release repaired --seeds 1..3 --report html=runs.html',
    );
    expect(runsIn(files.get('runs.html'))).toMatchObject([
      { scenario: 'ZOOKEEPER-1667', release: 'repaired', seed: '1', faults: [] },
    ]);
  });

  it('replaces a page of Zabsim, but no other file', async () => {
    const words = 'run quiet.yaml --seed 1 --report html=my.html';
    const other = await zabsim(words, { disk: { 'my.html': '<!doctype html>\n<p>mine' } });
    expect(other.stderr).toContain('my.html is not replaced, because it is not a page of Zabsim');
    const { folder } = await zabsim(words);
    expect((await zabsim(words, { folder })).status).toBe(0);
  });
});
