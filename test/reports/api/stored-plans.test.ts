/** test/testdata/version-1/README.md says how the plans of the releases were recorded. */
import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { faultsAround, fc, scenarios } from '../../../reports/api/fast-check.ts';
import {
  planAt,
  type RunPlan,
  runSimulation,
  ScenarioError,
  simulate,
  writeScenario,
} from '../../../reports/api/index.ts';

const FOLDER = 'test/testdata/plans';
const TODAY = planAt(`${FOLDER}/scenario.yaml`);
const RELEASES = readdirSync(FOLDER).flatMap((name) => /^(.*)\.json$/.exec(name)?.[1] ?? []);

const storedBy = (release: string) =>
  JSON.parse(readFileSync(`${FOLDER}/${release}.json`, 'utf8')) as RunPlan;
const throughJson = (plan: unknown) => JSON.parse(JSON.stringify(plan)) as RunPlan;

/** Each row has the path of an upper limit, and a scenario of the library that has it. */
const UPPER_LIMITS = [
  ['expectations.1.max', 'containers'],
  ['expectations.0.max', 'bridge-partition'],
  ['expectations.0.untilMs', 'bridge-partition'],
  ['clients.0.activities.3.operation.ttlMs', 'containers'],
  ['clients.0.activities.1.repeat.times', 'bridge-partition'],
  ['clients.0.sessionTimeoutMs', 'bridge-partition'],
  ['timeline.0.trigger.times', 'crash-loop'],
  ['timeline.0.ending.atMs', 'incident-disk-full'],
] as const;

function withInfinity(plan: RunPlan, path: string): RunPlan {
  const [copy, keys] = [structuredClone(plan), path.split('.')];
  const owner = keys.slice(0, -1).reduce<object>((part, key) => Reflect.get(part, key) as object, copy);
  Reflect.set(owner, keys.at(-1) ?? '', Infinity);
  return copy;
}

function outcomeOf(plan: RunPlan): unknown {
  const { verdict, virtualMs, expectations } = runSimulation(plan, '1');
  return [verdict, virtualMs, expectations.map(({ met }) => met)];
}

const clients = { dave: () => undefined };

/** Each function of the API that takes a plan, with a result that does not depend on the wording of expectations. */
const ENTRIES = Object.entries<(plan: RunPlan) => unknown>({
  simulate: (plan) => simulate(plan).fingerprint,
  'simulate with clients': async (plan) => (await simulate(plan, { clients })).fingerprint,
  runSimulation: (plan) => runSimulation(plan, '1').fingerprint,
  writeScenario: (plan) => writeScenario(plan).replace(/^expect:\n( .*\n)*/m, ''),
  faultsAround: async (plan) =>
    (await fc.sample(faultsAround(plan, clients), { numRuns: 1 }))[0]?.plan.ensemble,
});

describe('a plan that was stored as JSON', () => {
  const { fingerprint } = simulate(TODAY, { seed: 1 });

  it.each(RELEASES)('by %s gives the run of its scenario, and meets its expectations', (release) => {
    expect(simulate(storedBy(release), { seed: 1 })).toMatchObject({ verdict: 'kept', fingerprint });
  });

  it.each(ENTRIES)('means the same as its scenario to %s', async (_, use) => {
    expect(await use(storedBy('457be05'))).toEqual(await use(TODAY));
  });

  it.each([
    ['the packets of a tape', 'test/testdata/version-1/served.tape'],
    ['groups and weights', 'weighted-groups'],
  ])('keeps %s', (_, scenario) => {
    const plan = planAt(scenario);
    expect(writeScenario(throughJson(plan))).toBe(writeScenario(plan));
  });

  it("may have fields of the user's own", () => {
    const plan = throughJson({ ...TODAY, meta: { tookMs: null } });
    expect(simulate(plan, { seed: 1 }).fingerprint).toBe(fingerprint);
  });

  it('keeps containers for ever if JSON has written null for their limit, as 0.5.0 did', () => {
    const ensemble = { ...TODAY.ensemble, containerMaxNeverUsedIntervalMs: Infinity };
    expect(writeScenario(throughJson({ ...TODAY, ensemble }))).toBe(writeScenario(TODAY));
  });

  it('keeps the packets that a client library has sent as Buffers', () => {
    const sending = (frame: Uint8Array): RunPlan => ({
      ...TODAY,
      clients: TODAY.clients.map((client) => ({
        ...client,
        code: client.code?.map((turn) => ({ ...turn, actions: [{ do: 'send', connection: 1, frame }] })),
      })),
    });
    expect(writeScenario(throughJson(sending(Buffer.of(7))))).toBe(writeScenario(sending(Uint8Array.of(7))));
  });

  it('keeps the groups and weights that a property has drawn', async () => {
    const withGroups = scenarios().filter(({ plan }) => plan.ensemble.groups !== undefined);
    for (const { plan } of await fc.sample(withGroups, { seed: 1, numRuns: 1 }))
      expect(writeScenario(throughJson(plan))).toBe(writeScenario(plan));
  });

  it.each(UPPER_LIMITS)('has no upper limit where JSON has written null for %s', (path, scenario) => {
    const plan = withInfinity(planAt(scenario), path);
    expect(outcomeOf(throughJson(plan))).toEqual(outcomeOf(plan));
  });

  it.each([
    ['ensemble.groups', { ensemble: { ...TODAY.ensemble, groups: new Map([[1, [1, 2, 3]]]) } }],
    ['clients.0.startMs', { clients: [{ ...TODAY.clients[0], startMs: Infinity }] }],
  ])('is refused if JSON has lost its %s', (field, change) => {
    expect(() => simulate(throughJson({ ...TODAY, ...change }))).toThrow(`JSON has lost \`${field}\``);
  });
});

describe('something that is no plan', () => {
  it.each(ENTRIES)('is refused by %s', async (_, use) => {
    await expect(Promise.resolve({} as RunPlan).then(use)).rejects.toThrow(ScenarioError);
  });

  it.each([
    ['got undefined', undefined],
    ['`ensemble.servers` is no array', { ensemble: { servers: 3 }, duration: '5s' }],
    ['`durationMs` is no number', { ...TODAY, durationMs: '5s' }],
  ])('gets an error that says what is wrong: %s', (message, value) => {
    expect(() => simulate(value as unknown as RunPlan)).toThrow(message);
  });
});
