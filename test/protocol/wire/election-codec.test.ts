import { describe, expect, it } from 'vitest';
import { sid } from '../../../protocol/ids.ts';
import { readInitialMessage, readNotification } from '../../../protocol/wire/election-codec.ts';
import { JuteReader } from '../../../protocol/wire/jute-reader.ts';
import { EndOfBytes, WireError } from '../../../protocol/wire/wire-error.ts';
import { CONFIGURATION, sampleNotification } from '../../support/protocol/wire-samples.ts';
import { fromHex, toHex, vector, written } from '../../support/protocol/wire.ts';
import { writeInitialMessage, writeNotification } from '../../support/protocol/packet-writers.ts';

describe('the first message of an election connection', () => {
  const read = (digits: string) => readInitialMessage(new JuteReader(fromHex(digits.replaceAll(' ', ''))));
  const MESSAGE = { type: 'initialMessage', sid: sid(1), address: '127.0.0.1:3888' } as const;
  const BYTES = 'ffffffffffff0000 0000000000000001 0000000e 3132372e302e302e313a33383838';

  it('introduces a server', () => {
    expect(toHex(written((to) => writeInitialMessage(to, MESSAGE)))).toBe(BYTES.replaceAll(' ', ''));
    expect(read(BYTES)).toEqual(MESSAGE);
  });

  it('may have several addresses, or only a sid', () => {
    const second = toHex(new TextEncoder().encode('|10.0.0.1:3888'));
    const several = BYTES.replace('ffff0000', 'ffff0001').replace('0000000e', '0000001c') + second;
    expect(read(several)).toEqual(MESSAGE);
    expect(read('0000000000000002')).toEqual({ type: 'initialMessage', sid: 2, address: '' });
  });

  it.each([
    ['an unknown protocol', 'ffffffffffff0002'],
    ['no address', 'ffffffffffff0000 0000000000000001 00000000'],
    ['a negative length', 'ffffffffffff0000 0000000000000001 ffffffff'],
    ['a long address', 'ffffffffffff0000 0000000000000001 00000801'],
  ])('is refused at once if it has %s', (_, digits) => {
    expect(() => read(digits)).toThrow(WireError);
    expect(() => read(digits)).not.toThrow(EndOfBytes);
  });
});

describe('a notification', () => {
  const digits = vector('notification');

  it('has the bytes of ZooKeeper', () => {
    expect(toHex(written((to) => writeNotification(to, sampleNotification, 'not used')))).toBe(digits);
    expect(readNotification(fromHex(digits))).toEqual(sampleNotification);
  });

  it('has the configuration of zoo.cfg without reconfigEnabled', () => {
    const vote = { ...sampleNotification, config: undefined };
    expect(toHex(written((to) => writeNotification(to, vote, CONFIGURATION)))).toBe(digits);
  });

  it('of an older server has no configuration, version or epoch', () => {
    const old = { ...sampleNotification, config: undefined };
    for (const length of [28, 36 + 4])
      expect(readNotification(fromHex(digits).slice(0, length))).toEqual(old);
    expect(readNotification(fromHex(`${digits.slice(0, 72)}0000000100000000`))).toEqual(old);
  });

  it.each([
    ['it is too short', digits.slice(0, 54)],
    ['the epoch is cut off', digits.slice(0, 70)],
    ['the configuration is cut off', digits.slice(0, -2)],
    ['the configuration has a negative length', digits.slice(0, 80) + 'ffffffff'],
    ['the state is unknown', `00000004${digits.slice(8)}`],
  ])('is ignored if %s', (_, damaged) => {
    expect(() => readNotification(fromHex(damaged))).toThrow(WireError);
  });
});
