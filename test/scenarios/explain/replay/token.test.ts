import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { isToken, writeToken } from '../../../../scenarios/explain/replay/token.ts';
import { UsageError } from '../../../../scenarios/io/errors.ts';
import { type Token, readToken } from '../../../../scenarios/stored/token.ts';

const text = fc.string({ unit: 'grapheme', minLength: 1 });
const hex = (digits: number) => fc.stringMatching(new RegExp(`^[0-9a-f]{${digits}}$`));

const tokens: fc.Arbitrary<Token> = fc.record(
  {
    recorded: fc.record(
      {
        seed: fc.oneof(text, fc.constantFrom('7', '38/3', '-1', 'a:b', 'z')),
        version: fc.constant('0.6.0'),
        promise: fc.constantFrom('watches', 'expectation'),
        rule: text,
        struck: fc.array(hex(4)),
        fingerprint: hex(16),
        build: hex(8),
      },
      { requiredKeys: ['seed', 'version'] },
    ),
    scenario: fc.constantFrom('a.yaml', 'C:/my work/a:1:z.yaml', 'ü/日本.yml'),
    text,
    added: fc.array(text),
    config: text,
    release: text,
  },
  { requiredKeys: ['recorded'] },
);

describe('a token', () => {
  it('gives back all that was put into it', async () => {
    await fc.assert(
      fc.property(tokens, (token) => {
        expect(readToken(writeToken(token))).toEqual(token);
      }),
    );
  });

  it('needs no quotes in a shell, whatever its seed is', async () => {
    await fc.assert(
      fc.property(tokens, (token) => {
        expect(writeToken({ ...token, scenario: undefined })).toMatch(/^\w[\w./+-]*:z[\w-]+$/);
      }),
    );
  });

  it('is refused if its end is missing, or if one of its characters has changed', async () => {
    await fc.assert(
      fc.property(tokens, fc.nat(), (token, place) => {
        const word = writeToken({ ...token, scenario: undefined });
        // The last character may have bits that no byte uses.
        const at = place % (word.length - 1);
        const changed = word.slice(0, at) + (word[at] === 'a' ? 'b' : 'a') + word.slice(at + 1);
        for (const damaged of [word.slice(0, at), changed])
          expect(() => readToken(damaged)).toThrow(UsageError);
      }),
    );
  });

  it('is refused with a message if it is any other text', async () => {
    const words = fc.oneof(
      text,
      fc.base64String().map((bytes) => `7:z${bytes}`),
    );
    await fc.assert(
      fc.property(words, (word) => {
        expect(() => readToken(word)).toThrow('copy the whole line');
      }),
    );
  });

  it('is refused if it unpacks to more than a scenario may have', () => {
    const huge = writeToken({ recorded: { seed: '1', version: '0.6.0' }, text: 'a'.repeat(17 * 2 ** 20) });
    expect(() => readToken(huge)).toThrow(UsageError);
  });

  it('of the first format is still read', () => {
    const word =
      'ZOOKEEPER-4685:1:zYmz8DG11xOoRIGT6fen838NvEkr9jzCrNC8jMS8lJzUFKoVidlqSiZmSjpKRQVKyko6SWaJ5mpKOkkGamaFSLNxWY5OkFBMDlBCI8vf3dnUNcA3SNTGzMFWq5QIA';
    expect(readToken(word)).toMatchObject({
      scenario: 'ZOOKEEPER-4685',
      release: 'ZOOKEEPER-4685',
      recorded: { seed: '1', promise: 'legal-packets', fingerprint: '6d75c4ea112064fa' },
    });
  });

  it.each(['first', '75/3', 'C:\\zabsim\\a.yaml', 'C:/zoo/a.yaml', 'run:eJxtjs0K'])('is not %s', (word) => {
    expect(isToken(word)).toBe(false);
  });
});
