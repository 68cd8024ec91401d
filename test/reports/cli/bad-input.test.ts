import { describe, expect, it } from 'vitest';
import { commandInFolder, type Ended } from '../../support/reports/real-command-line.ts';

/** The loader reads common mistakes, and the command line prints what it reports. */
const SCENARIO = `name: mine
description: A scenario of mine.
ensemble:
  servers: [zk1, zk2, zk3]
  tickTime: 500ms
timeline:
  - { at: 3s, crash: leader }
duration: 10s
`;

const WITH_CONFIG = `name: mine
description: A scenario of mine.
ensemble:
  config: conf/zoo.cfg
  myid: { zk1: conf/zk1/myid, zk2: conf/zk2/myid, zk3: conf/zk3/myid }
duration: 10s
expect: [{ leader: any }]
`;

const ZOO_CFG = `tickTime=2000
initLimit=10
syncLimit=5
clientPort=2181
dataDir=/var/lib/zookeeper
server.1=zk1:2888:3888
server.2=zk2:2888:3888
server.3=zk3:2888:3888
`;

const CONFIGURED = {
  'mine.yaml': WITH_CONFIG,
  'conf/zoo.cfg': ZOO_CFG,
  'conf/zk1/myid': '1\n',
  'conf/zk2/myid': '2\n',
  'conf/zk3/myid': '3\n',
};

type Files = Readonly<Record<string, string>>;

/** `zabsim run mine.yaml` among these files. */
const runMine = (disk: Files, command = 'run'): Promise<Ended> =>
  commandInFolder([command, 'mine.yaml', ...(command === 'run' ? ['--seed', '1'] : [])], { disk });

const edited = (name: keyof typeof CONFIGURED, from: string, to: string): Files => {
  expect(CONFIGURED[name]).toContain(from);
  return { ...CONFIGURED, [name]: CONFIGURED[name].replace(from, to) };
};

const scenario = (from: string, to: string): Files => {
  expect(SCENARIO).toContain(from);
  return { 'mine.yaml': SCENARIO.replace(from, to) };
};

const without = (name: keyof typeof CONFIGURED): Files =>
  Object.fromEntries(Object.entries(CONFIGURED).filter(([path]) => path !== name));

interface Case {
  readonly what: string;
  readonly files: Files;
  /** The source location that the message gives. */
  readonly location: string;
  readonly says: readonly string[];
}

const CASES: readonly Case[] = [
  {
    what: 'a missing file',
    files: {},
    location: 'mine.yaml:1:1',
    says: ['no such file', 'expected: a scenario file, or a name that `zabsim list` shows'],
  },
  {
    what: 'bad YAML',
    files: scenario('servers: [zk1, zk2, zk3]', 'servers: [zk1, zk2'),
    location: 'mine.yaml:5:3',
    says: ['expected:'],
  },
  {
    what: 'an unknown key',
    files: scenario('tickTime', 'tikTime'),
    location: 'mine.yaml:5:3',
    says: ['unknown key `tikTime`', 'expected:', 'did you mean tickTime?'],
  },
  {
    what: 'a wrong unit',
    files: scenario('tickTime: 500ms', 'tickTime: 500msec'),
    location: 'mine.yaml:5:13',
    says: ['`500msec`', 'expected:', 'did you mean 500ms?'],
  },
  {
    what: 'an unknown server',
    files: scenario('crash: leader', 'crash: zk4'),
    location: 'mine.yaml:7:22',
    says: ['`zk4`', 'expected: one of `zk1`, `zk2`, `zk3`', 'did you mean'],
  },
  {
    what: 'a missing zoo.cfg',
    files: without('conf/zoo.cfg'),
    location: 'mine.yaml:4:11',
    says: ["can't read the zoo.cfg `conf/zoo.cfg`: no such file", 'expected: the path of a zoo.cfg'],
  },
  {
    what: 'a zoo.cfg in UTF-16',
    files: { ...CONFIGURED, 'conf/zoo.cfg': Buffer.from(ZOO_CFG, 'utf16le').toString('utf8') },
    location: 'mine.yaml:4:11',
    says: ["can't read the zoo.cfg `conf/zoo.cfg`: the file has zero bytes", 'UTF-16'],
  },
  {
    what: 'a scenario in the place of the zoo.cfg',
    files: { ...CONFIGURED, 'conf/zoo.cfg': SCENARIO },
    location: 'mine.yaml:4:11',
    says: ["can't read the zoo.cfg `conf/zoo.cfg`: this is a scenario"],
  },
  {
    what: 'a zoo.cfg with 300 servers',
    files: {
      ...CONFIGURED,
      'conf/zoo.cfg':
        ZOO_CFG + Array.from({ length: 297 }, (_, i) => `server.${i + 4}=zk${i + 4}:2888:3888\n`).join(''),
    },
    location: 'conf/zoo.cfg:261:1',
    says: ['there are 300 servers', 'expected: at most 255'],
  },
  {
    what: 'a missing myid file',
    files: without('conf/zk2/myid'),
    location: 'mine.yaml:5:36',
    says: ['myid file is missing for zk2', 'expected: a file that says 2'],
  },
  {
    what: 'a server without a myid',
    files: edited('mine.yaml', ', zk3: conf/zk3/myid', ''),
    location: 'mine.yaml:5:3',
    says: ['myid file is missing for zk3 (server.3)', 'expected: `zk3:` and the path of its myid file'],
  },
  {
    what: 'the myid of another server',
    files: edited('conf/zk2/myid', '2', '3'),
    location: 'conf/zk2/myid:1:1',
    says: ['myid of zk2 is 3', 'expected: 2'],
  },
  {
    what: 'the same sid for two servers',
    files: edited('conf/zoo.cfg', 'server.2', 'server.1'),
    location: 'conf/zoo.cfg:6:',
    says: ['`server.1` is given again in line 7', 'expected:'],
  },
  {
    what: 'a server line that cannot be read',
    files: edited('conf/zoo.cfg', 'zk2:2888:3888', 'zk2;2888;3888'),
    location: 'conf/zoo.cfg:7:',
    says: ['expected:'],
  },
  {
    what: 'a server line without its election port',
    files: edited('conf/zoo.cfg', 'zk2:2888:3888', 'zk2:2888'),
    location: 'conf/zoo.cfg:7:',
    says: ['expected:'],
  },
  {
    what: 'a value that is not a number',
    files: edited('conf/zoo.cfg', 'tickTime=2000', 'tickTime=2s'),
    location: 'conf/zoo.cfg:1:10',
    says: ['2s', 'expected:'],
  },
];

describe('the files of these tests', () => {
  it('are valid until one of the cases changes them', async () => {
    expect(await runMine({ 'mine.yaml': SCENARIO })).toMatchObject({ status: 0, stderr: '' });
    expect(await runMine(CONFIGURED)).toMatchObject({ status: 0, stderr: '' });
  });
});

describe.each(['run', 'check'])('zabsim %s with', (command) => {
  it.each(CASES)('$what gives the location and what was expected', async ({ files, location, says }) => {
    const { status, stdout, stderr } = await runMine(files, command);
    expect({ status, stdout }).toEqual({ status: 2, stdout: '' });
    expect(stderr.split('\n')[0]).toMatch(/^[\w./]+:\d+:\d+: error: \S/);
    expect(stderr).toContain(location);
    for (const part of says) expect(stderr).toContain(part);
    expect(stderr).not.toMatch(/^\s+at /m);
  });
});
