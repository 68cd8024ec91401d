/** The outputs, scenarios and options that the samples of several commands share. */
import { attachedIn } from '../../reports/overviews.ts';
import type { Effects, Output } from '../sample.ts';

/** Takes out what depends on the real clock. */
const timeless = (text = ''): string =>
  text.replace(/"(wallMs|seconds|runsPerSecond|\w+Ms?Spent)":[\d.]+|\btime(stamp)?="[^"]*"/g, '');

export const status: Output = (ended) => ended.status;
export const stdout: Output<string> = (ended) => timeless(ended.stdout);
export const printed: Output<string> = (ended) => timeless(ended.stdout + ended.stderr);
export const fails: Output<boolean> = (ended) => ended.status === 1;

/** Whether an output, by default the printed text, matches the pattern. */
export const has =
  (pattern: RegExp, output = printed): Output<boolean> =>
  (ended) =>
    pattern.test(output(ended));

/** Whether the command wrote a file whose path starts like this. */
export const wrote =
  (start: string): Output<boolean> =>
  ({ files }) =>
    files.keys().some((name) => name.startsWith(start));

/** The plans and seeds of the runs in a page. */
export const textsIn = (page: string | undefined): string =>
  attachedIn(page)
    .map(({ text, seed }) => `${text}\n# seed ${seed}`)
    .join('\n');

/** The words of `usual`, unless the items have one of the options that it stands in for. */
export const unless = (items: readonly string[], options: readonly string[], usual: string): string =>
  options.some((option) => items.includes(option)) ? '' : usual;

export const ZOO_CFG = `tickTime=190\ninitLimit=10\nsyncLimit=5\ndataDir=/d\nclientPort=2181\nautopurge.purgeInterval=1
${[1, 2, 3].map((sid) => `server.${sid}=zk${sid}:2888:3888`).join('\n')}\n`;
export const disk = { 'zoo.cfg': ZOO_CFG };

/** The scenario then misses an expectation because of an outage, which has causes to test. */
export const FAILING = {
  ensemble: '{ servers: 3, tickTime: 200ms, syncLimit: 15 }',
  timeline: '[{ at: 2s, pause: leader, for: 5s }]',
  expect: '[{ outage: { atMost: 1200ms } }]',
  duration: '9s',
  healthy: '',
  checks: '',
  endChecks: '',
  code: '',
  places: '',
  startLater: '',
  generated: '',
  recorded: '',
};

/** The scenario then passes with a warning. */
export const WARNED = {
  preempt: '[Leader.propose]',
  history: '',
  timeline: '',
  expect: '',
  startLater: '',
  checks: '',
  endChecks: '',
  code: '',
  places: '',
  generated: '',
  recorded: '',
};

/** The options that change the plan or its seed. Each one changes the command's `answer`. */
export const OF_PLANS = {
  '--seed': { value: '7' },
  '--release': { value: '3.8.4', overrides: ['release'] },
  '--config': {
    value: 'zoo.cfg',
    overrides: ['ensemble'],
    overridesIfGenerated: ['recorded', 'expect', 'captions', 'settling'],
  },
} satisfies Effects;

/** The same options, for a command whose plans and seeds are in this output. */
export const shownIn = (plans: Output<string>) =>
  ({
    '--seed': { ...OF_PLANS['--seed'], shows: has(/seed"?:? ?["']?7\b/, plans) },
    '--release': { ...OF_PLANS['--release'], shows: has(/release: 3\.8\.4/, plans) },
    '--config': { ...OF_PLANS['--config'], shows: has(/tickTime: 190/, plans) },
  }) satisfies Effects;

export const JSON_OUTPUT = { '--json': { shows: has(/^(\{"(?!atMs)|[[{]$|\[[{\]]).*$/m, stdout) } };
export const JUNIT = { '--junit': { value: 'junit.xml', shows: wrote('junit.xml') } };
export const PAGE = { '--report': { value: 'html=page.html', shows: wrote('page.html') } };
export const SAVE = { '--save': { value: 'saved.yaml', shows: wrote('saved.yaml') } };
