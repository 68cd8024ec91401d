import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { Meaning } from '../../../../../scenarios/addons/logs/facts.ts';
import { meaningOf, MESSAGES } from '../../../../../scenarios/addons/logs/messages/messages.ts';

function meaning(lines: string): Meaning | undefined {
  const [text = '', ...more] = lines.split('\n');
  return meaningOf({ text, more, level: undefined, thread: undefined });
}

describe('a message', () => {
  it.each([
    [
      'Notification: 3 (n.leader), 4294967298 (n.zxid), 12 (n.round), LOOKING (n.state), 1 (n.sid), LOOKING (my state)',
      { from: 1, leader: 3, round: 12, zxid: 0x100000002 },
    ],
    [
      'Have quorum of supporters, sids: [ [1, 3],[1, 3] ]; starting up and setting last processed zxid: 0xa00000000',
      { epoch: 10, supporters: [1, 3] },
    ],
    [
      '[7 times] Message: Error accepting new connection: Too many connections from /10.0.0.1 - max is 60',
      { why: 'maxClientCnxns' },
    ],
    [
      'Cannot open channel to 2 at election address zk2:3888\njava.net.UnknownHostException: zk2',
      { peer: 2, how: 'unresolved' },
    ],
    [
      'Unexpected exception, exiting abnormally\njava.lang.RuntimeException: x\nCaused by: java.io.IOException: No space left on device',
      { type: 'exited', how: 'diskFull' },
    ],
    ['******* GOODBYE sid:2 /10.0.0.2:40112 ********', { type: 'learnerClosed', peer: 2 }],
    [
      'Closing connection to /10.0.0.9:5000 because the server is not ready (server state is: unknown)',
      { why: 'notServing' },
    ],
  ])('%j is understood', (text, expected) => {
    expect(meaning(text)).toMatchObject(expected);
  });

  it.each([
    '',
    'LOOKING for a file',
    'Connection broken for id 188978561024, my id = 1',
    'tickTime set to 0',
  ])('%j means nothing', (text) => {
    expect(meaning(text)).toBeUndefined();
  });

  it('has only whole numbers and short texts, whatever follows its words', async () => {
    const parts = fc.oneof(
      fc.string(),
      fc.constantFrom(
        ' ',
        '1',
        '9'.repeat(500),
        '0x',
        'took ',
        'zxid: ',
        'sids: ',
        '\njava.io.IOException: ',
      ),
    );
    await fc.assert(
      fc.property(fc.constantFrom(...MESSAGES), fc.array(parts), ({ words }, rest) =>
        Object.values(meaning(words + rest.join('')) ?? {}).every((value) =>
          typeof value === 'number' ? Number.isSafeInteger(value) : String(value).length < 1000,
        ),
      ),
      { numRuns: 1000 },
    );
  });
});
