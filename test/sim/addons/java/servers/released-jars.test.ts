import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { Cache } from '../../../../../sim/addons/java/jvm/cache.ts';
import { pomOf } from '../../../../../sim/addons/java/jvm/maven.ts';
import {
  artifactsOf,
  isReleaseNumber,
  releasedJars,
} from '../../../../../sim/addons/java/servers/released-jars.ts';
import { newFolder } from '../../../../support/reports/real-command-line.ts';

const NETTY = 'netty-handler:4.1.138.Final netty-transport-classes-epoll:4.1.138.Final';

describe('the number of a release', () => {
  it.each([
    ['3.4.13', 'zookeeper:3.4.13'],
    ['3.5.4', 'zookeeper:3.5.4-beta'],
    ['3.5', 'zookeeper:3.5.10'],
    ['3.5.5.7.1.7.0-551', 'zookeeper:3.5.5.7.1.7.0-551'],
    ['3.10', `zookeeper:3.10.0 metrics-core:4.1.12.1 snappy-java:1.1.10.5 ${NETTY}`],
    ['v3.6.0', 'zookeeper:3.6.0 metrics-core:3.2.5 snappy-java:1.1.10.5'],
    ['3.7.x', 'zookeeper:3.7.2 metrics-core:4.1.12.1 snappy-java:1.1.10.5'],
    ['3.10.0-SNAPSHOT', `zookeeper:3.10.0-SNAPSHOT metrics-core:4.1.12.1 snappy-java:1.1.10.5 ${NETTY}`],
  ])('%s stands for %s', (number, expected) => {
    expect(isReleaseNumber(number)).toBe(true);
    expect(artifactsOf(number).map((one) => one.replace(/.*?:/, ''))).toEqual(expected.split(' '));
  });

  it.each(['3', './3.8.4', '3.8.4/lib', '3.8.4.jar', 'zookeeper-3.8.4', '3.8.4\n'])('is not %j', (word) => {
    expect(isReleaseNumber(word)).toBe(false);
  });

  it('gives valid coordinates with any suffix that it can have', async () => {
    await fc.assert(
      fc.property(fc.string({ maxLength: 3 }), (suffix) => {
        const number = `3.8.4-${suffix}`;
        fc.pre(isReleaseNumber(number));
        expect(pomOf(artifactsOf(number))).toContain(`<version>${number}</version>`);
      }),
    );
  });

  it.each([
    ['3.4.12', /3\.4\.12 is too old.* need 3\.4\.13/],
    ['3.99', /knows no release 3\.99 .* whole number/],
    ['3.5.8', /3\.5\.8: mvn is not on the PATH; install Maven.*\nYou can also unpack/],
    ['3.5.99', /The nearest one that Zabsim knows is 3\.5\.10/],
  ])('%s is refused with a remedy on a machine without Maven', async (number, message) => {
    await expect(releasedJars(number, { cache: new Cache(newFolder()), env: {} })).rejects.toThrow(message);
  });
});
