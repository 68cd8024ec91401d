import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { queueAddress } from '../../../../reports/cli/fuzz/queue-option.ts';
import { UsageError } from '../../../../scenarios/io/errors.ts';
import { commandInFolder } from '../../../support/reports/real-command-line.ts';

describe('the URL of a queue', () => {
  it.each([
    ['redis://queue', 'redis', 'redis://queue'],
    ['rediss://me:secret@queue:6380/2', 'redis', 'rediss://queue:6380/2'],
    ['postgres://me:secret@queue/fuzz?sslmode=require', 'postgres', 'postgres://queue/fuzz'],
    ['postgresql:///fuzz?host=/run/postgresql&password=secret', 'postgres', 'postgresql:///fuzz'],
  ])('%s is one of %s, and is shown as %s', (url, server, shown) => {
    expect(queueAddress(url, {})).toMatchObject({ server, shown, url });
    expect(queueAddress(true, { ZABSIM_QUEUE: url })).toEqual(
      queueAddress(url, { ZABSIM_QUEUE: 'redis://other' }),
    );
  });

  it.each([
    ['fuzz --queue', 'the URL of the queue is missing, in --queue or in ZABSIM_QUEUE'],
    ['worker', 'the URL of the queue is missing'],
    ['fuzz --queue=', '--queue: expected redis://HOST:6379 or postgres://'],
    ['fuzz --queue queue:6379', '--queue: expected'],
    ['fuzz --queue redis://', '--queue: expected'],
    ['fuzz --queue redis://queue.invalid/fuzz', '--queue: expected'],
    ['worker --queue amqp://me:secret@queue.invalid', '--queue: expected'],
    ['worker --queue postgres://me:1/secret@queue.invalid', 'in a password, write / ? # @ % as %2F'],
    ['worker --queu=redis://:secret@queue.invalid', "unknown option '--queu=redis://***@queue.invalid'"],
    ['worker --jobs postgres://queue.invalid?password=secret', 'Expected a whole number'],
    ['worker redis://:secret@queue.invalid', 'too many arguments'],
    ['fuzz --only 3 --queue', 'cannot be used with'],
  ])('is refused in %s, without its password', async (words, message) => {
    const run = await commandInFolder(words.split(' '));
    expect(run).toMatchObject({ status: 2, files: new Map() });
    expect(run.stderr).toContain(message);
    expect(run.stderr).not.toContain('secret');
  });

  it('is shown without its password or refused without it, whatever characters the password has', async () => {
    const around = fc.string({ unit: fc.constantFrom(...'/?#@%:[]&=\\ 1a'.split('')), maxLength: 4 });
    const textOf = (url: string): string => {
      try {
        return queueAddress(url, {}).shown;
      } catch (error) {
        if (error instanceof UsageError) return error.message;
        throw error;
      }
    };
    await fc.assert(
      fc.property(fc.constantFrom('redis', 'postgres'), around, around, (scheme, before, after) => {
        expect(textOf(`${scheme}://me:${before}secret${after}@queue`)).not.toContain('secret');
      }),
      { numRuns: 500 },
    );
  });
});
