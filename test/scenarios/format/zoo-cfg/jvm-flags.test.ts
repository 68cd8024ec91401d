import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { systemProperties } from '../../../../scenarios/format/zoo-cfg/jvm-flags.ts';
import { parseZooCfg } from '../../../../scenarios/format/zoo-cfg/zoo-cfg.ts';
import { planOf } from '../../../support/scenarios/scenario-text.ts';

describe('the options of a JVM', () => {
  it.each([
    ['-Djute.maxbuffer=4194304', { 'jute.maxbuffer': '4194304' }],
    ['export SERVER_JVMFLAGS="-Xmx2g -Da=1 -Db=2"', { a: '1', b: '2' }],
    [`JVMFLAGS='-Da="x y" -Db'`, { a: 'x y', b: '' }],
    ['-Xmx2g -XX:+UseG1GC', {}],
    ['-Da=1 -Da=2', { a: '2' }],
  ])('%s set these properties', (flags, properties) => {
    expect(Object.fromEntries(systemProperties(flags))).toEqual(properties);
  });

  it('are read whatever the text is', async () => {
    await fc.assert(fc.property(fc.string(), (text) => systemProperties(text).size >= 0));
  });
});

const SINGLE = 'dataDir=/zk\nclientPort=2181\n';
const read = (lines: string, jvmFlags: string) =>
  parseZooCfg(`${SINGLE}${lines}`, undefined, 'zoo.cfg', { jvmFlags });

describe('a server with options of the JVM', () => {
  it.each([
    ['', '-Djute.maxbuffer=4194304', { juteMaxBuffer: 4_194_304 }],
    ['', '-Dzookeeper.snapCount=500', { snapCount: 500 }],
    ['snapCount=700', '-Dzookeeper.snapCount=500', { snapCount: 700 }],
    ['', '-Dzookeeper.skipACL=yes', { skipACL: true }],
    ['', '-Dznode.container.checkIntervalMs=1000', { containerCheckIntervalMs: 1000 }],
    ['', '-Dzookeeper.tickTime=1000', { tickTime: 3000 }],
  ])('and the line %j has with %s the settings %o', (line, flags, settings) => {
    const result = read(line, flags);
    expect(result.ok ? result.config : result.problems).toMatchObject(settings);
  });

  it.each([
    ['-Dzookeeper.tickTime=1000', 'ZooKeeper ignores -Dzookeeper.tickTime=1000'],
    ['-Dzookeeper.leaderServes=no', '-Dzookeeper.leaderServes=no has no effect in the simulation'],
  ])('is told if one has no effect: %s', (flags, message) => {
    const { warnings, notes } = read('', flags);
    expect([...warnings, ...notes].map((one) => one.message).join()).toContain(message);
  });

  it('may have several addresses', () => {
    const lines = 'initLimit=5\nsyncLimit=2\nserver.1=a:1:2|b:1:2\nserver.2=c:1:2\nserver.3=d:1:2';
    expect(read(lines, '').ok).toBe(false);
    const result = read(lines, '-Dzookeeper.multiAddress.enabled=true');
    expect(result.ok && result.config.servers.map(({ host }) => host)).toEqual(['a', 'c', 'd']);
  });
});

describe('an option for the DNS cache', () => {
  it.each([
    ['-Dsun.net.inetaddr.ttl=5', '', 5000],
    ['-Dsun.net.inetaddr.ttl=5', ', cache: 7s', 7000],
    ['-Dnetworkaddress.cache.ttl=5', '', 30_000],
  ])('%s in a scenario with `dns%s` gives a cache of %i ms', (flags, more, ms) => {
    const text = `ensemble: { config: zoo.cfg, jvmFlags: '${flags}' }\ndns: { publishAfter: 1s${more} }\nduration: 5s`;
    expect(planOf(text, { 'zoo.cfg': SINGLE }).dns?.cacheMs).toBe(ms);
  });

  it.each([
    ['-Dnetworkaddress.cache.ttl=5', 'the JVM ignores'],
    ['-Dsun.net.inetaddr.negative.ttl=0', 'the JVM ignores'],
    ['-Dsun.net.inetaddr.ttl=-1', 'no effect in the simulation'],
  ])('%s is named: %s', (flag, words) => {
    const { warnings, notes } = read('', flag);
    expect([...warnings, ...notes].find(({ message }) => message.includes(flag))?.message).toContain(words);
  });
});
