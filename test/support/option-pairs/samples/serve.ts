/** The samples of `serve` and `control`. They only use ports that the test has found free or has opened. */
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { onTestFinished } from 'vitest';
import { freePort } from '../../scenarios/queue-servers.ts';
import type { CommandSample, Output } from '../sample.ts';
import { disk, fails, has, printed, shownIn, unless, WARNED, wrote } from './shared.ts';

const tapeHead: Output<string> = ({ files }) =>
  ((files.get('own.tape') ?? files.get('usual.tape'))?.split('\n', 1)[0] ?? '').replaceAll('\\n', '\n');

const printsPort =
  (name: string): Output<boolean> =>
  (ended) =>
    new RegExp(`:${ended.values[name]}\\b`).test(printed(ended));

/** The servers take the ports after the first one, so those have to be free too. */
async function freePorts(count: number): Promise<string> {
  for (;;) {
    const first = await freePort();
    const next = Array.from({ length: count - 1 }, (_, index) => freePort(first + 1 + index));
    if ((await Promise.allSettled(next)).every(({ status }) => status === 'fulfilled')) return String(first);
  }
}

export const SERVE: CommandSample = {
  command: 'serve',
  argument: 's.yaml',
  disk,
  setUp: async () => ({ values: { CLIENT: await freePorts(3), CONTROL: await freePorts(1) } }),
  further: (items) =>
    [
      unless(items, ['--client-port'], '--client-port 0'),
      unless(items, ['--control-port'], '--control-port 0'),
      unless(items, ['--tape'], '--tape usual.tape'),
    ].join(' '),
  readyWhen: /serving until/,
  // A served plan has no end, so `duration` only ends its repetitions. A tape has no source locations.
  unseenKeys: ['duration', 'places'],
  plans: tapeHead,
  answer: tapeHead,
  refuses: ['`vary`'],
  effects: {
    ...shownIn(tapeHead),
    '--servers': { value: '2', replacesArgument: true },
    '--client-port': { value: '{CLIENT}', shows: printsPort('CLIENT') },
    '--control-port': { value: '{CONTROL}', shows: printsPort('CONTROL') },
    '--host': { value: 'localhost', shows: has(/^localhost:\d/) },
    '--admin-port': { value: '0', shows: has(/^admin: /m) },
    '--speed': { value: '2', shows: has(/a session of 10 s ends after 5 s/) },
    '--tape': { value: 'own.tape', shows: wrote('own.tape') },
    // With `--servers` there's no file, and so no warning about one.
    '--strict': { shows: fails, on: { ...WARNED, clients: '', sites: '' }, partOf: ['--servers'] },
  },
};

/** Answers with one known gap, whose name is the address that the request was sent to. Returns its port. */
async function echoServer(): Promise<string> {
  const server = createServer(({ headers }, response) =>
    response.end(JSON.stringify([{ name: headers.host, kept: true, checked: 1, knownGap: ['a gap'] }])),
  );
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void server.close());
  return String((server.address() as AddressInfo).port);
}

export const CONTROL: CommandSample = {
  command: 'control',
  argument: 'promises',
  async setUp() {
    const [usual, other] = [await echoServer(), await echoServer()];
    return { values: { OTHER: other }, env: { ZABSIM_CONTROL: `http://localhost:${usual}` } };
  },
  effects: {
    '--control-port': { value: '{OTHER}', shows: printsPort('OTHER') },
    '--host': { value: '127.0.0.1', changes: has(/"127\.0\.0\.1:/) },
    '--strict': { shows: fails },
  },
};
