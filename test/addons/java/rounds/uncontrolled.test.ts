/** A server whose class path has a vendor's code, which the start of a leader calls. */
import { join } from 'node:path';
import { beforeAll, expect, it } from 'vitest';
import { type Ended, newFolder } from '../../../support/reports/real-command-line.ts';
import { zabsimIn } from './command.ts';
import { JAVA_25, planted, runJdk } from './java-25.ts';

function withVendor(statement: string): (words: string) => Promise<Ended> {
  const folder = newFolder({
    'short.yaml': '{ ensemble: { servers: 3 }, duration: 1s, expect: [{ promise: liveness, is: kept }] }',
    'profile.yaml':
      'participants: { 3: 1 }\nduration: 2s..3s\nclients: 3\nworkloads: [registers]\nfaults: { isolate: 1 }\nactions: 1\n',
    'Planted.java':
      'package org.apache.zookeeper; public class Planted { public static void vendor() throws Exception { com.acme.Vendor.run(); } }',
    'Vendor.java': `package com.acme; public class Vendor { public static void run() throws Exception { ${statement} } }`,
  });
  runJdk('javac', '-d', join(folder, 'vendor'), join(folder, 'Planted.java'), join(folder, 'Vendor.java'));
  const classPath = `vendor:${planted('quorum/Leader.lead=vendor')}`;
  return (words) => zabsimIn({ folder, javaHome: JAVA_25 }, `${words} --real --zookeeper ${classPath}`);
}

const place = 'com.acme.Vendor.run(Vendor.java:1)';

let zabsim: (words: string) => Promise<Ended>;
beforeAll(() => void (zabsim = withVendor('System.getenv("REGION");')));

it("the report of a run that passes names a vendor's uncontrolled call, and none of the release", async () => {
  const call = 'java.lang.System.getenv';
  const { status, stdout } = await zabsim('run short.yaml');
  expect([status, stdout]).toEqual([0, expect.stringContaining(`${call} at ${place}`)]);
  expect(JSON.parse((await zabsim('run short.yaml --json')).stdout)).toMatchObject({
    uncontrolled: [{ call, place }],
  });
});

it('a campaign names an uncontrolled call of its runs once', async () => {
  const { stdout } = await zabsim('fuzz --profile profile.yaml --runs 2 --seed 1 --jobs 1 --allow-known');
  expect(stdout.split(`java.lang.System.getenv at ${place}`)).toHaveLength(2);
});

it('a real socket is refused, and the report names its place', async () => {
  const statement = 'try { java.nio.channels.DatagramChannel.open(); } catch (java.io.IOException e) {}';
  const { status, stdout } = await withVendor(statement)('run short.yaml');
  expect([status, stdout]).toEqual([0, expect.stringMatching(/zk\d could not reach UDP/)]);
  expect(stdout).toContain(`at ${place}`);
});
