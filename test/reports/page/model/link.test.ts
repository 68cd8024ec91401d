import { deflateRawSync } from 'node:zlib';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { type PageLink, readLink, writeLink } from '../../../../reports/page/model/link.ts';
import { messageOf } from '../../../../sim/kernel/errors.ts';
import { request } from '../../../support/reports/recorded-run.ts';

describe('a link', () => {
  it.each<[string, PageLink]>([
    ['a run of the library', { request: request('first') }],
    [
      'a fault, a release and a seed with special characters',
      {
        request: request('first', {
          seed: '5/28 & more',
          release: '3.4.13,-ZOOKEEPER-3911',
          faults: ['{ at: 8s, crash: leader }', '{ at: 9s, isolate: [zk1, zk2], for: 1s }'],
        }),
      },
    ],
    [
      'the view of the reader',
      { request: request('first'), moment: 8_001_154, axis: 'clock', visible: [7_500_000, 9_000_001] },
    ],
    ['a whole scenario file', { request: request('mine.yaml', { text: 'name: ä\nensemble: 3 # «»\n' }) }],
  ])('gives back %s', async (_, link) => {
    expect(await readLink(`#${await writeLink(link)}`)).toEqual(link);
  });

  it('is refused if any one character is changed or missing, and if it is cut off', async () => {
    const faults = ['{ at: 8s, crash: leader }'];
    const text = 'ensemble: { servers: 3 }\nduration: 20s\n';
    const link = await writeLink({ request: request('mine', { text, faults }), moment: 5_000_000 });
    const damaged = Array.from(link).flatMap((own, at) => [
      ...['a', 'Z', '7', '&', '=', '%', '-']
        .filter((other) => other !== own && !(own.toLowerCase() === other && link[at - 2] === '%'))
        .map((other) => link.slice(0, at) + other + link.slice(at + 1)),
      ...(at < 4 ? [] : [link.slice(0, at), link.slice(0, at) + link.slice(at + 1)]),
    ]);
    for (const one of damaged) await expect(readLink(`#${one}`), one).rejects.toThrow('This link is damaged');
  });

  it('opens if a mail program has encoded its characters in another way', async () => {
    const link = { request: request('first', { faults: ['{ at: 8s, crash: leader }'] }) };
    const written = await writeLink(link);
    expect(await readLink(`#${written.replaceAll('+', '%20').replaceAll('%3A', ':')}`)).toEqual(link);
  });

  it('of Zabsim 0.7.0, which has no checksum, opens', async () => {
    expect(
      await readLink(
        '#scenario=mine&seed=3&t=5&file=S80rTs1Nykm1UqhWKE4tKkstKrZSMFao5UopLUosyczPs1IwMijmAgA',
      ),
    ).toMatchObject({
      request: { scenario: 'mine', seed: '3', text: 'ensemble: { servers: 3 }\nduration: 20s\n' },
      moment: 5_000_000,
    });
  });

  it('is refused if its scenario unpacks to more than 64 MiB', async () => {
    const file = deflateRawSync(Buffer.alloc(65 * 2 ** 20), { level: 1 }).toString('base64url');
    await expect(readLink(`#scenario=a&file=${file}`)).rejects.toThrow('more than 64 MiB');
  });

  it('with any values is read with finite times, or refused with a reason', async () => {
    const value = fc.oneof(fc.string(), fc.constantFrom('Infinity', '0..Infinity', '1e999', '-1..2'));
    const fields = fc.dictionary(fc.constantFrom('t', 'visible', 'file', 'fault', 'axis'), value);
    const property = fc.property(fields, async (some) => {
      const link = await readLink(`#scenario=a&${new URLSearchParams(some).toString()}`).catch(messageOf);
      if (typeof link === 'string') expect(link).toContain('Was the whole link copied?');
      else expect([link?.moment ?? 0, ...(link?.visible ?? [])].every(Number.isFinite)).toBe(true);
    });
    await fc.assert(property, { seed: 1 });
  });

  it('without a run is none', async () => {
    expect(await readLink('#t=5')).toBeUndefined();
  });
});
