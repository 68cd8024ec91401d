/** The sample of `downtime`. */
import type { CommandSample } from '../sample.ts';
import { OF_REAL_ONLY } from './run.ts';
import { JSON_OUTPUT, OF_PLANS, PAGE, printed, status, stdout, unless, wrote } from './shared.ts';

/** One server and long ticks keep `downtime` quick. The last two lines give something not tested, and a warning. */
const ONE_SERVER = 'tickTime=10000\ndataDir=/data\nclientPort=2181\nforceSnapshotSync=true\nsnapcount=5000\n';

export const DOWNTIME = {
  command: 'downtime',
  argument: 'zoo.cfg',
  disk: {
    'zoo.cfg': ONE_SERVER,
    'new.cfg': `${ONE_SERVER.replace('10000', '12000')}maxclientcnxns=9\n`,
    'st.yaml': 'accepts: [forceSnapshotSync]',
  },
  further: (items) =>
    `${unless(items, ['--seeds'], '--seeds 1..1')} ${unless(items, ['--sessions'], '--sessions 200s')}`,
  answer: (ended) => [
    printed(ended),
    status(ended),
    [...ended.files].filter(([name]) => name.startsWith('saved')),
  ],
  refuses: ['--rounds 2', '--credentials names=hosts', ...OF_REAL_ONLY],
  effects: {
    ...JSON_OUTPUT,
    ...PAGE,
    '--to': { value: 'new.cfg' },
    '--to-release': { value: '3.9.3' },
    '--vary': { value: 'ensemble.tickTime=10s,11s' },
    '--jobs': { value: '1', needs: ['--vary'], keeps: stdout },
    '--release': OF_PLANS['--release'],
    '--jvm-flags': { value: '-Dzookeeper.forceSync=no' },
    '--sessions': { value: '190s' },
    '--data': { value: '200MB' },
    '--znodes': { value: '900000', needs: ['--data'] },
    '--seeds': { value: '2..2' },
    '--save': { value: 'saved', shows: wrote('saved') },
    // With --to, only what the change adds counts, and restarting the only server already fails.
    '--statement': { value: 'st.yaml', partOf: ['--to', '--to-release'] },
    '--strict': { with: ['--statement'], partOf: ['--jvm-flags', '--to', '--to-release'] },
  },
} satisfies CommandSample;
