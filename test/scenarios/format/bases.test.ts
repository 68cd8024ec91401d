import { Ajv } from 'ajv';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import { editorJsonSchema } from '../../../scenarios/format/editor-schema.ts';
import { loadScenario, loadText } from '../../../scenarios/format/loader.ts';
import { writeScenario } from '../../../scenarios/format/scenario.ts';
import { variantsOf } from '../../../scenarios/format/variants.ts';
import { DISK } from '../../../scenarios/io/files.ts';
import { loadVariant } from '../../../scenarios/load/load-variant.ts';
import { memoryFiles } from '../../support/scenarios/scenario-text.ts';

type Texts = Readonly<Record<string, string>>;

const BASE = `ensemble: { servers: 3, tickTime: 1s }
clients: { app: { session: 6s, does: [{ every: 1s, from: 2s, set: / }] } }
duration: 20s
`;
const CRASH = '{ at: 3s, crash: leader }';
const PAUSE = '{ at: 9s, pause: zk1, for: 4s }';
const ZOO_CFG = 'tickTime=700\ninitLimit=5\nsyncLimit=3\ndataDir=/d\nclientPort=2181\n';

/** The plan of `s.yaml` as a self-contained file, or else its first problem. */
function outcomeOf(texts: Texts): string {
  const loaded = loadScenario('s.yaml', memoryFiles(texts));
  if (loaded.ok) return writeScenario(loaded.plan);
  const [first] = loaded.problems;
  return `${first?.file}:${first?.line} ${first?.message}`;
}

describe('a scenario with `extends` has the same plan as the pasted file', () => {
  it.each<[string, string, string, string]>([
    [
      'mappings merge by key',
      BASE,
      'ensemble: { syncLimit: 2 }\nclients: { app: { session: 8s }, ben: {} }',
      BASE.replace('1s }', '1s, syncLimit: 2 }').replace('6s', '8s').replace('] } }', '] }, ben: {} }'),
    ],
    [
      '`timeline` appends',
      `${BASE}timeline: [${CRASH}]`,
      `timeline: [${PAUSE}]`,
      `${BASE}timeline: [${CRASH}, ${PAUSE}]`,
    ],
    [
      '`expect` appends',
      `${BASE}expect: [{ leader: any }]`,
      'expect: [{ znode: / }]',
      `${BASE}expect: [{ leader: any }, { znode: / }]`,
    ],
    [
      'other lists and values replace',
      BASE,
      'duration: 9s\nclients: { app: { does: [{ at: 2s, get: / }] } }',
      BASE.replace('20s', '9s').replace('every: 1s, from: 2s, set', 'at: 2s, get'),
    ],
    ['`null` removes a key', `${BASE}timeline: [${CRASH}]`, 'timeline: null', BASE],
    ["the base's name and description aren't inherited", `${BASE}name: a\ndescription: b`, '', BASE],
    [
      'a distribution replaces one of another shape',
      `${BASE}network: { latency: { uniform: [1ms, 2ms] } }`,
      'network: { latency: { exponential: { mean: 3ms } } }',
      `${BASE}network: { latency: { exponential: { mean: 3ms } } }`,
    ],
    [
      "`release` replaces the base's `ensemble.release`",
      BASE.replace('1s }', '1s, release: 3.8.4 }'),
      'release: 3.4.10',
      `${BASE}release: 3.4.10`,
    ],
    [
      "a zoo.cfg replaces the base's servers",
      BASE,
      'ensemble: { config: zoo.cfg }',
      BASE.replace('servers: 3', 'config: zoo.cfg'),
    ],
    [
      'only one of the places that share an alias changes',
      'ensemble: { servers: 3 }\nduration: 5s\nclients: { a: &c { session: 6s, count: 2 }, b: { <<: *c }, c: *c }',
      'clients: { b: { session: 8s }, c: { count: null } }',
      'ensemble: { servers: 3 }\nduration: 5s\nclients: { a: { session: 6s, count: 2 }, b: { session: 8s, count: 2 }, c: { session: 6s } }',
    ],
  ])('%s', (_, base, own, pasted) => {
    const expected = outcomeOf({ 's.yaml': pasted, 'zoo.cfg': ZOO_CFG });
    expect(expected).toContain('\nensemble:');
    expect(outcomeOf({ 'base.yaml': base, 's.yaml': `extends: base.yaml\n${own}`, 'zoo.cfg': ZOO_CFG })).toBe(
      expected,
    );
  });

  it('a base that two bases share is applied once', () => {
    const texts = {
      'root.yaml': `${BASE}timeline: [${CRASH}]`,
      'a.yaml': `extends: root.yaml\ntimeline: [${PAUSE}]`,
      'b.yaml': 'extends: root.yaml\nduration: 30s',
      's.yaml': 'extends: [a.yaml, b.yaml]',
    };
    const pasted = `${BASE.replace('20s', '30s')}timeline: [${CRASH}, ${PAUSE}]`;
    expect(outcomeOf(texts)).toBe(outcomeOf({ 's.yaml': pasted }));
  });

  it('a built-in scenario is a base too, with its zoo.cfg', () => {
    const plans = [loadText('s.yaml', 'extends: first'), loadScenario('first', DISK)].map(
      (loaded) => loaded.ok && writeScenario({ ...loaded.plan, name: 'a', description: '' }),
    );
    expect(plans[0]).toContain('\ntimeline:');
    expect(plans[0]).toBe(plans[1]);
  });
});

describe('a path in a base is relative to that base', () => {
  const files = memoryFiles({
    'shared/zoo.cfg': ZOO_CFG,
    'shared/new.cfg': ZOO_CFG.replace('700', '900'),
    'shared/base.yaml':
      'ensemble: { config: zoo.cfg }\nduration: 5s\nvary: { ensemble.config: [zoo.cfg, new.cfg] }',
    'suite/s.yaml': 'extends: ../shared/base.yaml',
  });

  it('in its ensemble and in its variants', () => {
    const name = { scenario: 'suite/s.yaml', choices: [] };
    const loaded = [name, ...variantsOf(name, [], files)].map((variant) => loadVariant(variant, files));
    expect(loaded.map((one) => one.ok && one.plan.ensemble.tickTime)).toEqual([700, 700, 900]);
  });
});

describe('an error with `extends` points into the right file', () => {
  it.each<[string, Texts, string]>([
    ['a wrong value in the base', { 'base.yaml': BASE.replace('6s', 'long') }, 'base.yaml:2 '],
    ['an unknown key in the base', { 'base.yaml': `${BASE}netwrok: {}` }, 'base.yaml:4 '],
    [
      'bad YAML in the base',
      { 'base.yaml': `${BASE}\tname: a` },
      'base.yaml:4 this line is indented with a tab',
    ],
    [
      "an unknown server in the scenario's part of the timeline",
      {
        'base.yaml': `${BASE}timeline: [${CRASH}]`,
        's.yaml': 'extends: base.yaml\ntimeline: [{ at: 5s, crash: zk9 }]',
      },
      's.yaml:2 ',
    ],
    ['a key that no file has', { 'base.yaml': 'ensemble: { servers: 3 }' }, 's.yaml:1 '],
    ['a missing base', {}, "s.yaml:1 can't read the base `base.yaml`: no such file"],
    ['a base that is no mapping', { 'base.yaml': ZOO_CFG }, 's.yaml:1 `base.yaml` has no scenario keys'],
    [
      'a cycle',
      { 'base.yaml': `${BASE}extends: ./s.yaml` },
      'base.yaml:4 these files extend each other: s.yaml → base.yaml → s.yaml',
    ],
  ])('%s', (_, texts, problem) => {
    expect(outcomeOf({ 's.yaml': 'extends: base.yaml', ...texts })).toContain(problem);
  });

  it('a chain of more than 32 bases is refused', () => {
    const chain = Array.from(
      { length: 40 },
      (_, index) => [`${index}.yaml`, `extends: ${index + 1}.yaml`] as const,
    );
    expect(outcomeOf({ ...Object.fromEntries(chain), 's.yaml': 'extends: 0.yaml' })).toContain(
      'too many bases',
    );
  });

  it('the loader never throws, whatever a scenario and its base contain', async () => {
    const key = fc.constantFrom(
      'extends',
      'ensemble',
      'timeline',
      'clients',
      'vary',
      '<<',
      '__proto__',
      'release',
    );
    const value = fc.constantFrom(
      'null',
      '[]',
      '{}',
      '3',
      'base.yaml',
      '[s.yaml]',
      '{ config: 1 }',
      '[{ at: 1s }]',
    );
    const file = fc
      .array(fc.tuple(key, value), { maxLength: 3 })
      .map((all) => all.map((pair) => pair.join(': ')));
    await fc.assert(
      fc.property(file, file, (base, own) => {
        const texts = { 'base.yaml': base.join('\n'), 's.yaml': ['extends: base.yaml', ...own].join('\n') };
        expect(outcomeOf(texts)).toMatch(/^(s|base)\.yaml:[1-9]/);
      }),
    );
  });
});

describe("the editors' JSON Schema", () => {
  const isValid = new Ajv({ strict: false, code: { optimize: false } }).compile(
    JSON.parse(editorJsonSchema()),
  );

  it.each([
    ['accepts a whole scenario', `${BASE}timeline: [${CRASH}]`, true],
    ['accepts a base without a duration', 'ensemble: { servers: 3 }', true],
    [
      'accepts changes to a base',
      `extends: b.yaml\nensemble: { syncLimit: 2 }\ncpu: null\ntimeline: [${CRASH}]`,
      true,
    ],
    ['refuses faults without a duration or a base', `ensemble: { servers: 3 }\ntimeline: [${CRASH}]`, false],
    ['refuses an unknown key beside `extends`', 'extends: b.yaml\nensemble: { synclimit: 2 }', false],
    [
      'refuses an incomplete fault beside `extends`',
      'extends: b.yaml\ntimeline: [{ at: 1s, crash: null }]',
      false,
    ],
  ])('%s', (_, text, expected) => {
    expect(isValid(parse(text))).toBe(expected);
  });
});
