/**
 * A token names one failed run, so that a log is enough to repeat it: `38/3:z…` or `failover.yaml:7:z…`. It has the
 * scenario file or the id of a test, if there is one, then the seed, and then all other facts, compressed. The seed and
 * the compressed part need no quotes in any shell.
 *
 * A token never chooses code to run. The class path, the jars and the program of a hunt stay in the command, where the
 * person who pastes it can read them.
 */
import { createHash } from 'node:crypto';
import { deflateRawSync, inflateRawSync } from 'node:zlib';
import { orElse } from '../../../sim/kernel/errors.ts';
import type { Token } from '../../stored/token.ts';

/** Begins the compressed part. Another format, or another dictionary, needs another letter. */
const FORMAT = 'z';

/**
 * Deflate refers to these words instead of spelling them, which halves the token of a shrunk scenario. People have
 * tokens in their logs, so this text must never change.
 */
const DICTIONARY = Buffer.from(
  [
    '"real":{"zookeeper":"3.","jars":"","jdk":"25.0.","properties":["zookeeper."java":{"classes":""hunt":"steady"flaky',
    'mutual-exclusion rising-tokens deadlines-met only-once code-progresses code-survives nothing-given-up ',
    'majority-serves one-leader-per-epoch committed-logs-agree nothing-committed-lost atomicity linearizable-writes ',
    'session-reads synced-reads requests-answered servers-equal liveness legal-packets sessions-and-ephemerals watches',
    'name: hunt\nidleFaults: reported\n  client:\n    count: 1000\n    address: 127.0.0.1\n    external: true\n',
    '  reconfigEnabled: true\n  snapCount: \n  snapshotSizeFactor: \n  txnLogSizeLimit: \n  preAllocSize: \n',
    '  maxNotificationInterval: \n  constants: { \n  halfWrittenFiles: true\n  bandwidth: \n  loss: \n  jitter: ',
    "reconfig: { add: 'server.4=zk4:2888:3888:observer;2181' }, role: observer }, joins: true }, remove: ",
    "create: /zookeeper/quota/zookeeper_limits, data: 'count=-1,bytes=-1=;byteHardLimit=;countHardLimit=' }\n",
    'multi: [{ check: /a, version: 1 }, { delete: /, exists: /, children: /, get: /, addWatch: /, watch: true }\n',
    '      - { everySession: true, backToBack: , size: , ephemeral: true, sequential: true }\n',
    'steps: judged\nhealthy: {}\ninspections: 20\n    reads: synced\n    afterExpiry: stop\n    start: ',
    'network:\n  latency: { uniform: [ms]  }\n  offset: 0s\ndisks:\n  fsync: { uniform: [20ms, 150ms] }\n',
    'processes:\n  boot: { uniform: [50ms, 150ms] }\n  stage: { uniform: [0s, 50us] }\n',
    'then: , powerLoss: , stallDisk: , restart: , isolate: , pause: , disconnect: [that process, all], for: ',
    'any follower, until: next, since: previous, on: leader, count: 2, before: , restartAfter: ',
    '"added":["{ when: { event: invoked, with: { body: create, path: /}, after: , crash: that process }"]',
    '  - { when: { event: state, with: { to: LOOKING }, on: zk2 }, partition: [zk1, rest] }\ntimeline:\n  - { at: ',
    "      - { every: 100ms, from: 1s, until: 2s, times: 2, set: /a, data: '{client}-{n}' }\n  bob:\n    session: 4s\n",
    "clients:\n  alice:\n    servers: [zk1]\n    does:\n      - { at: 500ms, create: '/{client}-{n}', data: '",
    '  servers:\n    - zk1\n    - { name: zk3, id: 3 }\n  tickTime: 200ms\n  initLimit: 5\n  syncLimit: 2\n',
    '}\nname: crash-recovery quorum-commits\nrelease: 3.4.13\ngenerated: true\nensemble:\n  servers: [zk1, zk2, zk3]\n',
    'duration: 1s\nsettling: 210600ms\n"others":{},"config":"zoo.cfg","release":"3.","swarm":true,"isTest":true',
    '{"version":"0.7.0{"version":"0.6.0","promise":"expectation","rule":"","struck":["","hash":"',
  ].join(''),
);

/** No scenario file may be larger, so a token that unpacks to more was not written by Zabsim. */
const MAX_BYTES = 16 * 2 ** 20;
const CHECKSUM_BYTES = 3;
const FINGERPRINT_DIGITS = 16;

const TOKEN = new RegExp(`^(?:(.+):)?(\\w[\\w./+-]*):${FORMAT}([\\w-]*)$`, 's');
const PACKED_PART = new RegExp(`(?<=:${FORMAT})[\\w-]{24,}`, 'g');

/** Whether a word looks like a token. It may still be cut off or changed, which `unpackToken` finds out. */
export const isToken = (word: string): boolean => TOKEN.test(word);

/** Shortens the tokens in a text to `38/3:z…`. Outside of commands, a token is only a name. */
export const withShortTokens = (text: string): string => text.replace(PACKED_PART, '…');

/** The seed as a token shows it, without characters that a shell or an option parser would interpret. */
const readable = (seed: string): string => seed.replace(/[^\w./+-]/g, '_').replace(/^(?!\w)/, '_');

const checksumOf = (seed: string, body: Buffer): Buffer =>
  createHash('sha256').update(seed).update(body).digest().subarray(0, CHECKSUM_BYTES);

export function writeToken({ recorded, scenario, test, text = '', ...inputs }: Token): string {
  const { seed, version, promise, rule, struck, fingerprint, build, real, java } = recorded;
  const shownSeed = readable(seed);
  // As bytes, the fingerprint and the build take half the room.
  const hashes = /^[\da-f]{24}$/.exec(`${fingerprint}${build}`)?.[0] ?? '';
  const fields = {
    ...{ version, promise, rule, struck, real, java },
    ...(hashes === '' && { fingerprint, build }),
    ...(shownSeed !== seed && { seed }),
    ...inputs,
    ...(test !== undefined && { isTest: true }),
  };
  const body = Buffer.concat([
    Buffer.of(hashes.length / 2),
    Buffer.from(hashes, 'hex'),
    deflateRawSync(`${JSON.stringify(fields)}\n${text}`, { level: 9, dictionary: DICTIONARY }),
  ]);
  const packed = Buffer.concat([checksumOf(shownSeed, body), body]).toString('base64url');
  // Without `./`, such a path would look like an option.
  const owner = test ?? scenario?.replace(/^-/, './-');
  return [...(owner === undefined ? [] : [owner]), shownSeed, FORMAT + packed].join(':');
}

/** The parts of a token, before anything has checked their types. Undefined if it was cut off or changed. */
export function unpackToken(word: string): object | undefined {
  const [, owner, shownSeed = '', packed = ''] = TOKEN.exec(word) ?? [];
  const bytes = Buffer.from(packed, 'base64url');
  const body = bytes.subarray(CHECKSUM_BYTES);
  if (!checksumOf(shownSeed, body).equals(bytes.subarray(0, CHECKSUM_BYTES))) return undefined;
  const endOfHashes = 1 + (body[0] ?? 0);
  const hashes = body.subarray(1, endOfHashes).toString('hex');
  const content = orElse(undefined, () => inflated(body.subarray(endOfHashes)));
  if (content === undefined) return undefined;
  const { isTest, ...fields } = content;
  return {
    seed: shownSeed,
    ...(hashes !== '' && {
      fingerprint: hashes.slice(0, FINGERPRINT_DIGITS),
      build: hashes.slice(FINGERPRINT_DIGITS),
    }),
    ...fields,
    ...(isTest === true ? { test: owner, scenario: undefined } : { scenario: owner, test: undefined }),
  };
}

function inflated(bytes: Buffer): Readonly<Record<string, unknown>> {
  const content = inflateRawSync(bytes, { dictionary: DICTIONARY, maxOutputLength: MAX_BYTES }).toString();
  const endOfFields = content.indexOf('\n');
  const text = content.slice(endOfFields + 1);
  return { ...(JSON.parse(content.slice(0, endOfFields)) as object), ...(text !== '' && { text }) };
}
