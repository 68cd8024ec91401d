/** A sample of each top-level scenario key, and the lines by which a written plan shows that the key took effect. */
import { writeScenario } from '../../../scenarios/format/scenario.ts';
import { variantsOf } from '../../../scenarios/format/variants.ts';
import { loadVariant } from '../../../scenarios/load/load-variant.ts';
import { memoryFiles } from '../scenarios/scenario-text.ts';

export type Keys = Readonly<Record<string, string>>;

/** Every scenario of the test has these keys. A short `tickTime` keeps it quick. */
const USUAL = {
  ensemble: '{ servers: 3, tickTime: 200ms }',
  clients: '{ app: { does: [{ every: 500ms, from: 1s, set: / }] } }',
  timeline: '[{ at: 2s, crash: zk2, restartAfter: 500ms }]',
  duration: '4s',
};

/**
 * The keys come in bundles that fit together, so one command tests a whole bundle. A bundle may replace a usual key.
 * Each key needs a sample here, or the test fails.
 */
export const BUNDLES: Readonly<Record<string, Keys>> = {
  'the keys that people write': {
    ensemble: '{ servers: 3, tickTime: 200ms, snapCount: 777 }',
    clients: '{ app: { session: 3s, does: [{ every: 500ms, from: 1s, set: / }] } }',
    timeline: '[{ at: 2s, crash: zk2, restartAfter: 400ms }]',
    duration: '4500ms',
    name: 'paired',
    description: 'A sample.',
    release: '3.9.3',
    firstLeader: 'zk1',
    network: '{ loss: 0.1% }',
    sites: '{ east: [zk1, zk2], west: { servers: [zk3], clients: [app] } }',
    disks: '{ throughput: 77MiB/s }',
    data: '{ size: 1MB }',
    clocks: '{ zk3: { offset: 3s } }',
    processes: '{ boot: 70ms }',
    cpu: '{ cores: 3 }',
    mayLeaveOut: '[globalOutstandingLimit]',
    supervisor: '{ restartAfter: 7s }',
    dns: '{ publishAfter: 7ms, negativeCache: 0s }',
    znodes: '{ /sample: x }',
    library: 'kazoo',
    roleInOn: 'first',
    expect: '[{ znode: /zookeeper }]',
    captions: '[{ at: 1s, say: A caption. }]',
    settling: '77s',
    gaps: 'broken',
    steps: 'judged',
    ignoredRules: '[too-few-acks]',
    inspections: '7',
  },
  'keys that rule out others': {
    startLater: '[zk3]',
    healthy: '{}',
    timeline: '[{ at: 500ms, restart: zk3 }]',
  },
  'the keys for real servers': { preempt: '[Leader.propose]', suspend: '[Leader.commit]' },
  'the keys that Zabsim writes': {
    generated: 'true',
    // Only a generated file may have a fault after its end.
    timeline: '[{ at: 9s, crash: zk1 }]',
    idleFaults: 'reported',
    history: '{ issue: ZOOKEEPER-1419, title: A title, breaks: liveness }',
    recorded: "{ seed: '1', promise: liveness, version: 0.8.0, fingerprint: 0123456789abcdef }",
    checks: '[sample]',
    endChecks: '[{ check: sample }]',
    code: '{ app: [] }',
    places: '{ app: {} }',
  },
  '`extends`': { extends: 'base.yaml' },
  '`vary`': { vary: '{ network.bandwidth: [70MiB/s, 71MiB/s] }' },
};

/** The files that the samples name. */
export const NAMED_FILES = { 'base.yaml': 'disks: { halfWrittenFiles: true }\n' };

/** An empty value leaves its key out. */
export const scenarioText = (keys: Keys): string =>
  Object.entries({ ...USUAL, ...keys })
    .filter(([, value]) => value !== '')
    .map(([key, value]) => `${key}: ${value}\n`)
    .join('');

/** The lines of the plans of all variants, as Zabsim writes them. A refused scenario has none. */
function planLines(keys: Keys): readonly string[] {
  const files = memoryFiles({ ...NAMED_FILES, 's.yaml': scenarioText(keys) });
  return variantsOf({ scenario: 's.yaml', choices: [] }, [], files).flatMap((variant) => {
    const loaded = loadVariant(variant, files);
    return loaded.ok ? writeScenario(loaded.plan).split('\n') : [];
  });
}

/** The lines that a plan has only because of this key, while it has all other `keys` too. */
export function linesOfKey(key: string, keys: Keys): readonly string[] {
  const others = new Set(planLines(Object.fromEntries(Object.entries(keys).filter(([one]) => one !== key))));
  return planLines(keys).filter((line) => !others.has(line));
}
