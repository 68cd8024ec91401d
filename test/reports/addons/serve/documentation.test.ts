import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import { defined } from '../../../../protocol/assert.ts';
import { Served } from '../../../addons/serve/served.ts';
import { temporaryFolder } from '../../../addons/serve/temporary.ts';
import { exampleCommands } from '../../../support/manual/examples.ts';
import { realCommandLine } from '../../../support/reports/real-command-line.ts';

const COMMANDS = exampleCommands('reports/manual/other-languages.md');

/** What stands behind `npx zabsim COMMAND`, without ports: the tests use free ones. */
const argumentsOf = (command: string): readonly string[] =>
  COMMANDS.flatMap((line) => {
    const [, args] = new RegExp(`^npx zabsim ${command}\\b *(.*)`).exec(line) ?? [];
    return args === undefined ? [] : [args.replace(/ *--(client|control)-port 0/g, '')];
  });
const wordsOf = (args: string): readonly string[] => args.split(' ').filter((word) => word !== '');

const zabsim = (...words: readonly string[]) => realCommandLine(words);

/** Ctrl-C comes as soon as the servers are up. */
const serveBriefly = (words: readonly string[]) =>
  realCommandLine(['serve', '--client-port', '0', '--control-port', '0', ...words], {
    interrupt: AbortSignal.abort(),
  });

describe('what the documentation says of zabsim serve', () => {
  const tape = join(temporaryFolder(), 'found.tape');
  const inFolder = (args: string): readonly string[] => wordsOf(args.replace('found.tape', tape));

  it.each(argumentsOf('serve'))('it starts servers: zabsim serve %s', async (args) => {
    const { status, stdout } = await serveBriefly(inFolder(args));
    expect(stdout.match(/:\d+/g)).toHaveLength(args.includes('--servers 5') ? 5 : 3);
    // A scenario that is stopped at once has not met its expectations.
    expect(status).toBe(args.startsWith('first') ? 1 : 0);
  });

  it.each([
    ['replay', [], /fingerprint [0-9a-f]{16}$/m],
    ['view', ['--no-open'], /\.html$/m],
  ])('its tape can be used: zabsim %s', async (command, options, prints) => {
    // `view` may write into the home folder.
    vi.stubEnv('HOME', temporaryFolder());
    onTestFinished(() => void vi.unstubAllEnvs());
    const [args = ''] = argumentsOf(command);
    const { status, stdout, stderr } = await zabsim(command, ...inFolder(args), ...options);
    expect(status, stderr).toBe(0);
    expect(stdout).toMatch(prints);
  });

  describe('while it runs', () => {
    let served: Served | undefined;
    beforeAll(async () => {
      served = await Served.start('--admin-port', '0');
    });
    afterAll(() => served?.stop());

    it.each(argumentsOf('control'))('it obeys: zabsim control %s', async (args) => {
      const { port } = new URL(defined(served, 'the ensemble').controlUrl);
      const { status, stdout, stderr } = await zabsim('control', ...wordsOf(args), '--control-port', port);
      expect([status, stderr]).toEqual([0, '']);
      expect(JSON.parse(stdout)).toBeTypeOf('object');
    });

    it.each(COMMANDS.filter((line) => line.startsWith('curl ')))('it answers: %s', async (line) => {
      const [, body, port, path = ''] = /^curl (?:-d '(.*)' )?127\.0\.0\.1:(\d+)(\S+)$/.exec(line) ?? [];
      const { controlUrl } = defined(served, 'the ensemble');
      await fetch(`${controlUrl}/faults`, { method: 'DELETE' });
      await fetch(`${controlUrl}/wait`, { method: 'POST', body: '{"until":"settled","within":"60s"}' });
      const { servers } = (await (await fetch(`${controlUrl}/state`)).json()) as {
        servers: { adminPort: number }[];
      };
      const origin = port === '2180' ? controlUrl : `http://127.0.0.1:${servers[0]?.adminPort}`;
      const answer = await fetch(origin + path, body === undefined ? {} : { method: 'POST', body });
      expect(answer.status, await answer.text()).toBe(200);
    });
  });
});
