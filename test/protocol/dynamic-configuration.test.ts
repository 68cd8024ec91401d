import { describe, expect, it } from 'vitest';
import { configText } from '../../protocol/config.ts';
import { ConfigException, parseDynamicConfig } from '../../protocol/dynamic-configuration.ts';
import { fromHex, VECTORS } from '../support/protocol/wire.ts';

/** The vectors come from a release before 3.10.0, which added a TLS port to the server line. */
const OLDER_RELEASE = '3.9.7';

/** The text of the configuration, or the error that a client gets. */
function resultOf(members: string): string {
  try {
    return configText(parseDynamicConfig(members.replaceAll(',', '\n'), true, OLDER_RELEASE));
  } catch (error) {
    if (error instanceof ConfigException) return error.message;
    throw error;
  }
}

describe('a configuration is read as in ZooKeeper:', () => {
  const cases = [...VECTORS]
    .filter(([name]) => name.startsWith('members '))
    .map(
      ([name, digits]) => [name.slice('members '.length), new TextDecoder().decode(fromHex(digits))] as const,
    );

  it.each(cases)('%s', (members, expected) => {
    expect(resultOf(members)).toBe(expected);
  });

  it('one voter may have observers only with standaloneEnabled=false', () => {
    const text = 'server.1=a:2888:3888\nserver.2=b:2888:3888:observer';
    expect(parseDynamicConfig(text, false).servers).toHaveLength(2);
    expect(() => parseDynamicConfig(text, true)).toThrow(ConfigException);
  });
});
