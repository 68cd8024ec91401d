import { describe, expect, it } from 'vitest';
import { commandInFolder } from '../../../support/reports/real-command-line.ts';
import { compose, manifest, POD_LINES, read } from './files.ts';

const START = 'exec /docker-entrypoint.sh zkServer.sh start-foreground';
const SETTINGS = `PEERS="${POD_LINES.join(' \\\n')}"
export ZOO_SERVERS="$PEERS" ZOO_MY_ID=$((\${HOSTNAME##*-} + 1))
export ZOO_TICK_TIME=500`;

const starting = (script: string, shell = 'bash'): string =>
  manifest({ container: { env: [], command: [shell, '-c', script] } });
const after = (lines: string, shell?: string): string => starting(`${lines}\n${SETTINGS}\n${START}`, shell);
const WITHOUT_SHELL = compose({}, { command: `export ZOO_TICK_TIME=500 && ${START}` });

describe('a start script that sets settings, and that the reader cannot follow,', () => {
  it.each([
    ['an option that dash lacks', after('set -euo pipefail', 'sh')],
    ['an unknown option', after('set -f')],
    ['an unknown expansion', after('echo "starting ${POD:=a pod} with $@"')],
    ['a long licence', after('# This line of the licence has ZOO_TICK_TIME=9.\n'.repeat(400))],
    ['two assignments in a row', after('set -f; export ZOO_TICK_TIME=100')],
    ['no server at its end', starting(`${SETTINGS}\nexec /docker-entrypoint.sh`)],
    ['a loop', after('until getent hosts zk-0.peers; do sleep 1; done')],
    ['a function', after('log() {\n  echo "$(date) $*"\n}\nlog starting')],
    ['a case', after('case "$HOSTNAME" in\n  *-0) ROLE=first ;;\n  *) ROLE=other ;;\nesac')],
    ['a here-document', after("cat <<EOF > /tmp/motd\nIt's $HOSTNAME\nEOF")],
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
    ['a manifest as --config', after('set -f'), '{ servers: 3 }', ['--config', 'zk.yaml']],
    ['a Compose file as `ensemble.config`', WITHOUT_SHELL, '{ config: zk.yaml }', []],
  ])('runs with that warning, in %s', async (_, text, ensemble, options) => {
    const disk = { 'zk.yaml': text, 'story.yaml': `ensemble: ${ensemble}\nduration: 5s` };
    const { status, stderr } = await commandInFolder(['run', 'story.yaml', '--seed', '1', ...options], {
      disk,
    });
    expect(status).toBe(0);
    expect(stderr).toContain('not read: the command of the server');
  });

  it.each([
    ['a loop', 'N=0; LIST=; while [ $N -lt 3 ]; do LIST="$LIST server.$N=zk-$N:2888:3888"; N=$((N+1)); done'],
    ['a case', `case $HOSTNAME in zk-0) LIST="${POD_LINES.join(' ')}";; *) LIST=;; esac`],
    ['a program', 'LIST=$(discover --peers)'],
  ])('is declined if %s computes the servers', (_, lines) => {
    const { config, problems } = read(starting(`${lines}\nexport ZOO_SERVERS="$LIST"\n${START}`)) ?? {};
    expect(config).toBeUndefined();
    expect(problems?.[0]?.message).toContain('the file does not tell');
  });
});
