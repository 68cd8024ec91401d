import { describe, expect, it } from 'vitest';
import { commandInFolder } from '../../../../support/reports/real-command-line.ts';
import { compose, manifest, POD_LINES, read, told } from './files.ts';

const START = 'exec /docker-entrypoint.sh zkServer.sh start-foreground';
const SETTINGS = `PEERS="${POD_LINES.join(' \\\n')}"
export ZOO_SERVERS="$PEERS" ZOO_MY_ID=$((\${HOSTNAME##*-} + 1))
export ZOO_TICK_TIME=500`;

const starting = (script: string, shell = 'bash'): string =>
  manifest({ container: { env: [], command: [shell, '-c', script] } });
const after = (lines: string, shell?: string): string => starting(`${lines}\n${SETTINGS}\n${START}`, shell);
const WITHOUT_SHELL = compose({}, { command: `export ZOO_TICK_TIME=500 && ${START}` });

const before = (lines: string): string => starting(`${SETTINGS}\n${lines}\n${START}`);
const LOOPS = 'for a in $(seq 60); do for b in $(seq 60); do for c in 1 2 3; do sleep 1; done; done; done';
const BRACKETS = ': ${HOSTNAME} $(:)\n'.repeat(1100);
const DOUBLINGS = `A=a; ${'A=$A$A; '.repeat(30)}`;

function readingOf(text: string): { tickTime: number | undefined; ids: string | undefined; notRead: string } {
  const { config, deployment } = read(text) ?? {};
  return {
    tickTime: config?.tickTime,
    ids: deployment?.servers.map(({ myid }) => myid?.text).join(''),
    notRead: deployment?.notRead.map(({ message }) => message).join('\n') ?? '',
  };
}

describe('a start script', () => {
  it.each([
    [
      'an assignment in an echo',
      before('echo "${POD:-this pod} has ZOO_TICK_TIME=$ZOO_TICK_TIME"\necho "starting"'),
    ],
    ['its arguments', starting(`${SETTINGS}\n${START} "$@"`)],
    ['a required variable', before(': "${HOSTNAME:?has no name}"')],
    ['a login shell', before('').replace('- -c', '- -lc')],
    ['a star in a path', before('').replace('zkServer', '/apache-*/bin/zkServer')],
    ['a long licence', after('# This line of the licence has ZOO_TICK_TIME=9.\n'.repeat(400))],
    ['a function', before('log() {\n  local ZOO_TICK_TIME=9\n  echo "$(date) $*"\n}\nlog starting')],
    ['a case', before('case $HOSTNAME in\n  zk-[0-9]) ;;\n  *) ZOO_TICK_TIME=9 ;;\nesac')],
    ['a here-document', before("cat <<EOF > /tmp/motd\nIt's\nZOO_TICK_TIME=9\nEOF")],
    ['a subshell and a trap', before("(ZOO_TICK_TIME=9); trap 'exit 0' TERM")],
    [
      'a value of the image',
      starting(`T=$((ZOO_TICK_TIME / 4))\n${SETTINGS.replace('500', '$T')}\n${START}`),
    ],
    [
      'an unknown condition that decides no setting',
      before('if [ -d /a ]; then A=1; else A=2; mkdir /a; fi'),
    ],
    ['`set -C`', after('set -C; echo a > /dev/null; echo a >> /tmp/a; echo a >| /tmp/a', 'sh')],
    ['`set -o posix`', after('set -o posix')],
    ['`set -e` in a `$(…)` after `set -o posix`', after('set -eo posix; echo $(false; wipe)')],
    ...['ls', 'ls -la /', 'ls /data/ /datalog', 'id', 'id -u'].map((line): [string, string] => [
      `a setting after \`${line} &&\``,
      before(`ZOO_TICK_TIME=9; ${line} && ZOO_TICK_TIME=500`),
    ]),
    [
      'a `\\n` in a command of Compose',
      compose({}, { entrypoint: `bash -c "echo 'a\\nb'\\nexport\\tZOO_TICK_TIME=500\\n${START}"` }),
    ],
    ['a loop over files', before('for file in /data/*; do chown zookeeper "$file"; done')],
    [
      'a loop that lists the servers in an array',
      before(
        'for ((i=1; i<=3; i++)); do L+=("server.$i=zk-$((i-1)).peers:2888:3888;2181"); done; ZOO_SERVERS=${L[*]}',
      ),
    ],
  ])('is read with %s', (_, text) => {
    expect(readingOf(text)).toEqual({ tickTime: 500, ids: '123', notRead: '' });
  });

  it.each([
    `if [ -d /a ]; then export ZOO_TICK_TIME=500; fi`,
    `export ZOO_TICK_TIME=100; discover && ZOO_TICK_TIME=500`,
    `export ZOO_TICK_TIME=100; ls /a && ZOO_TICK_TIME=500`,
    `export ZOO_TICK_TIME=100; ls /data /data/a && ZOO_TICK_TIME=500`,
    `export ZOO_TICK_TIME=100; id zookeeper && ZOO_TICK_TIME=500`,
  ])('names the value that it assumes after `%s`', (line) => {
    const { tickTime, notRead } = readingOf(starting(`${line}\n${START}`));
    expect([tickTime, notRead]).toEqual([500, expect.stringContaining('the command sets `ZOO_TICK_TIME`')]);
  });
});

describe('a start script with a part that the reader cannot follow', () => {
  it.each([
    ['an option that dash lacks', after('set -euo pipefail', 'sh')],
    ['`set -o posix`, which dash lacks', after('set -o posix', 'sh')],
    ['the end of the POSIX mode', after('set -o posix; set +o posix')],
    ['a function that the POSIX mode refuses', after('set -o posix; a-b() { :; }')],
    ['a file that `set -C` may protect', after('set -C; echo a > /tmp/a')],
    ['syntax of bash for sh', after('A=${HOSTNAME/z/y}', 'sh')],
    ['`set -u` and a variable that the file lacks', after('set -u; mkdir -p $FOLDER')],
    ['thousands of brackets before its settings', after(BRACKETS)],
    ['thousands of brackets after its settings', before(BRACKETS)],
    ['thousands of brackets in one command after its settings', before(`if :; then\n${BRACKETS}fi`)],
    [
      'a branch at its 2,000th bracket',
      before(`${': $(:)\n'.repeat(1990)}if false; then\n${': $(:)\n'.repeat(20)}ZOO_TICK_TIME=9\nfi`),
    ],
    ['too many steps after its settings', before(`[ -d /a ] && exit; ${DOUBLINGS}`)],
    ['a syntax error', after('fi')],
    ['an unknown program', before('discover ZOO_TICK_TIME=9 # ZOO_TICK_TIME=8')],
    ['a required variable that the file lacks', after(': ${TOKEN:?}; [ -n "${TOKEN:-}" ] || exit 1')],
    ['an exit under an unknown condition', after('[ -d /a ] && exit')],
    ['a trap that runs a program', after('trap wipe EXIT')],
    ['no server at its end', starting(`${SETTINGS}\nexec /docker-entrypoint.sh`)],
    ['a server in the background', starting(`${SETTINGS}\n${START} &`)],
    ['a loop that may not end', after('until [ -d /a ]; do sleep 1; done')],
    [
      'thousands of rounds',
      compose({}, (id) => ({
        entrypoint: [
          'bash',
          '-c',
          `${id === 1 ? LOOPS : ':'}; discover; ZOO_TICK_TIME=500 ${START}`.split('$').join('$$'),
        ],
      })),
    ],
    ['a program around the shell', before('').replace(/( +)- bash/, '$1- tini\n$&')],
    ['a command without a shell', WITHOUT_SHELL],
    [
      'a variable only for the entrypoint',
      starting(
        `${SETTINGS.replace('export ZOO_TICK', 'ZOO_TICK')} /docker-entrypoint.sh; zkServer.sh start-foreground`,
      ),
    ],
  ])('gives its ensemble, and is named as not read, with %s', (_, text) => {
    const { config, deployment } = read(text) ?? {};
    expect([config?.servers.length, config?.tickTime]).toEqual([3, 500]);
    expect(deployment?.notRead.map(({ message }) => message)).toContain(
      'not read: the command of the server',
    );
  });

  it.each([
    ['a manifest as --config', after('discover'), '{ servers: 3 }', ['--config', 'zk.yaml']],
    ['a Compose file as `ensemble.config`', WITHOUT_SHELL, '{ config: zk.yaml }', []],
  ])('runs with that warning, and is not shown, in %s', async (_, text, ensemble, options) => {
    const disk = { 'zk.yaml': text, 'story.yaml': `ensemble: ${ensemble}\nduration: 5s` };
    const { status, stdout, stderr } = await commandInFolder(
      ['run', 'story.yaml', '--seed', '1', ...options],
      {
        disk,
      },
    );
    expect([status, stdout]).toEqual([1, expect.stringContaining('mayLeaveOut')]);
    expect(stderr).toContain('not read: the command of the server');
  });

  it.each([
    ['a loop over files', 'LIST=; for file in /peers/*; do LIST="$LIST server.1=zk-0:2888:3888"; done'],
    ['an unknown case', `case $(uname) in Linux) LIST="${POD_LINES.join(' ')}";; *) LIST=;; esac`],
    ['a program', 'LIST=$(discover --peers)'],
    ['a subshell', `(LIST="${POD_LINES.join(' ')}")`],
    ['a part after too many steps', `${DOUBLINGS} LIST="${POD_LINES.join(' ')}"`],
  ])(
    'takes the replicas for the voters, and names the members as not read, if %s computes them',
    (_, lines) => {
      const text = starting(`${lines}\nexport ZOO_SERVERS="$LIST"\n${START}`);
      expect(read(text)?.config?.servers).toHaveLength(3);
      expect(readingOf(text).notRead).toContain(
        'not read: the members in `ZOO_SERVERS`; Zabsim assumes that 3',
      );
      expect(told(text).join()).not.toMatch(/standalone|wrongId/);
    },
  );

  it.each([
    ['read ZOO_SERVERS ZOO_TICK_TIME'],
    ['read PEERS; ZOO_SERVERS=$PEERS; printf -v ZOO_TICK_TIME %s "$A"'],
    ['ZOO_TICK_TIME=9; for a in 1 2; do for b in 1; do ZOO_TICK_TIME=500; break 2; done; done'],
  ])('keeps the last known values, and says so, after `%s`', (line) => {
    const { config } = read(before(line)) ?? {};
    expect([config?.servers.length, config?.tickTime]).toEqual([3, 500]);
    expect(readingOf(before(line)).notRead).toContain(
      'gives `ZOO_TICK_TIME` in the end; Zabsim takes the last',
    );
  });

  it.each([
    ['a program', 'ZOO_TICK_TIME=$(discover)'],
    ['a function that nothing calls', 'f() { T=500; }; ZOO_TICK_TIME=$T'],
    ['a required variable', 'ZOO_TICK_TIME=${T:?}'],
    ['one of two branches', 'if [ -d /a ]; then ZOO_TICK_TIME=1; else ZOO_TICK_TIME=2; fi'],
    ['a part after too many steps', `${DOUBLINGS} ZOO_TICK_TIME=500`],
  ])("takes the container's own value, and says so, if %s gives a setting", (_, line) => {
    const text = compose(
      { ZOO_TICK_TIME: 700 },
      { entrypoint: ['bash', '-c', `${line}; ${START}`.split('$').join('$$')] },
    );
    const { tickTime, notRead } = readingOf(text);
    expect([tickTime, notRead]).toEqual([
      700,
      expect.stringContaining('`ZOO_TICK_TIME`; Zabsim leaves it out'),
    ]);
  });

  it.each([
    ['bitnami/zookeeper:3.9.3', 'ZOO_PORT_NUMBER', '/entrypoint.sh /run.sh'],
    ['confluentinc/cp-zookeeper:7.6.0', 'ZOOKEEPER_CLIENT_PORT', '/etc/confluent/docker/run'],
  ])('runs %s with the usual port if a program gives %s', (image, name, start) => {
    const command = ['bash', '-c', `export ${name}=$(discover); ${start}`];
    const text = manifest({ set: { replicas: 1 }, container: { image, env: [], command } });
    expect(read(text)?.config?.servers.map(({ clientPort }) => clientPort)).toEqual([2181]);
    expect(readingOf(text).notRead).toContain(`\`${name}\`; Zabsim leaves it out`);
  });

  it('keeps the other lines of a variable that has an unknown secret', () => {
    const text = manifest({
      env: [{ name: 'ZOO_CFG_EXTRA', value: 'snapCount=50' }],
      container: {
        command: ['bash', '-c', `ZOO_CFG_EXTRA="snapCount=70 ssl.keyStore.password=$(date)"; ${START}`],
      },
    });
    expect(read(text)?.config?.snapCount).toBe(70);
  });

  it('names the limit at which the reader has stopped', () => {
    expect(readingOf(before(DOUBLINGS)).notRead).toContain('the rest of the command, which is too long');
  });

  it.each([
    ['a setting with an unknown value', before('ZOO_TICK_TIME=$(date)')],
    ['unknown members', before('ZOO_SERVERS=$(date)')],
    ['too many steps', before(DOUBLINGS)],
  ])('is not shown in a run or a check, with %s', async (_, text) => {
    const disk = { 'zk.yaml': text, 'story.yaml': 'ensemble: { config: zk.yaml }\nduration: 2s' };
    const run = await commandInFolder(['run', 'story.yaml', '--seed', '1'], { disk });
    const check = await commandInFolder(['check', 'zk.yaml'], { disk });
    expect([run.status, check.status]).toEqual([1, 1]);
    expect(run.stdout).toContain('mayLeaveOut');
    expect(run.stderr).toContain('not read: ');
    expect(run.stdout).not.toMatch(/^✔/);
  });

  it.each([
    ['skips the start script of its image', ''],
    ['a start script makes the zoo.cfg', '/opt/configure'],
    ['a start script makes the zoo.cfg', 'echo tickTime=500 > /conf/zoo.cfg'],
  ])('is declined with "%s" if it starts the server itself after %j', (reason, line) => {
    const { problems } = read(starting(`${SETTINGS}\n${line}\nexec zkServer.sh start-foreground`)) ?? {};
    expect(problems?.[0]?.message).toContain(reason);
  });
});
