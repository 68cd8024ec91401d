import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { type Overrides, overrideEdits } from '../../../scenarios/format/edits.ts';
import { parseVariantName, variantNameText } from '../../../scenarios/format/variant-name.ts';
import { variantsOf } from '../../../scenarios/format/variants.ts';
import { BadInput, UsageError } from '../../../scenarios/io/errors.ts';
import type { FileReader } from '../../../scenarios/io/files.ts';
import { loadVariant } from '../../../scenarios/load/load-variant.ts';
import type { RunPlan } from '../../../sim/model/plan/plan.ts';
import { runSimulation } from '../../../sim/run/simulation.ts';
import { memoryFiles } from '../../support/scenarios/scenario-text.ts';

const SCENARIO = `ensemble: { servers: 3 }
clients:
  ann: &same { session: 6s, does: [{ every: 1s, set: / }] }
  ben: *same
timeline: [{ at: 3s, pause: leader, for: 2s }]
duration: 8s
`;
const VARY = `vary:
  ensemble.syncLimit: [2, 0]
  size:
    small: {}
    large: { ensemble.servers: 5, clients.ann.count: 3 }
`;
const ZOO_CFG = 'tickTime=700\ninitLimit=5\nsyncLimit=3\ndataDir=/d\nclientPort=2181\n';

function filesWith(text: string): FileReader {
  const texts = new Map([
    ['s.yaml', text],
    ['other.yaml', SCENARIO + VARY],
    ['zoo.cfg', ZOO_CFG],
  ]);
  const read: FileReader['read'] = (path) => {
    const found = texts.get(path);
    return found === undefined ? { ok: false, reason: 'no such file' } : { ok: true, text: found };
  };
  return { read, list: () => [] };
}

const load = (word: string, files: FileReader, flags: Overrides = {}) =>
  loadVariant(parseVariantName(word, files), files, overrideEdits(flags));

const namesOf = (given: readonly string[], files: FileReader): readonly string[] =>
  variantsOf({ scenario: 's.yaml', choices: [] }, given, files).map(variantNameText);

function planOf(word: string, text = SCENARIO + VARY): RunPlan {
  const loaded = load(word, filesWith(text));
  if (!loaded.ok) throw new BadInput(loaded.problems);
  return loaded.plan;
}

function problemOf(word: string, text = SCENARIO + VARY, flags: Overrides = {}): string {
  const loaded = load(word, filesWith(text), flags);
  const [first] = loaded.ok ? [] : loaded.problems;
  return `${first?.file}:${first?.line} ${first?.message}`;
}

describe('the variants of a scenario', () => {
  it.each([
    ['none', SCENARIO, [], ['']],
    ['those of an option', SCENARIO, ['a=1,x', 'b={ c: 2 }'], ['@a=1@b={"c":2}', '@a=x@b={"c":2}']],
    [
      'narrowed by options',
      SCENARIO + VARY,
      ['ensemble.syncLimit=4'],
      ['@ensemble.syncLimit=4@size=small', '@ensemble.syncLimit=4@size=large'],
    ],
    [
      'those of another file',
      `${SCENARIO}vary: other.yaml`,
      ['size=large'],
      ['@ensemble.syncLimit=2@size=large', '@ensemble.syncLimit=0@size=large'],
    ],
  ])('may be %s', (_, text, given, names) => {
    expect(namesOf(given, filesWith(text))).toEqual(names.map((name) => `s.yaml${name}`));
  });

  it('are refused from 65 on', () => {
    const given = ['a=1,2,3,4,5', 'b=1,2,3,4,5,6,7,8,9,10,11,12,13'];
    expect(() => namesOf(given, filesWith(SCENARIO))).toThrow('these are 65 variants');
  });

  it('are read or refused, whatever the option says', async () => {
    const key = fc.constantFrom('ensemble', 'clients.*', 'timeline.0.at', 'size', '__proto__.x', 'vary', '');
    const value = fc.string({ unit: fc.constantFrom(...'[]{},:"\'*&@=#! \n1ax'.split('')), maxLength: 8 });
    const isReadOrRefused = (text: string): boolean => {
      const files = filesWith(SCENARIO + VARY);
      try {
        return namesOf([text], files).every((word) => 'ok' in load(word, files));
      } catch (error) {
        return error instanceof BadInput || error instanceof UsageError;
      }
    };
    await fc.assert(fc.property(key, value, (one, other) => isReadOrRefused(`${one}=${other}`)));
  });
});

describe('a variant', () => {
  const sessions = ({ clients }: RunPlan) => clients.map(({ sessionTimeoutMs }) => sessionTimeoutMs);

  it.each<[string, (plan: RunPlan) => unknown, unknown]>([
    ['size=large', ({ ensemble, clients }) => [ensemble.servers.length, clients.length], [5, 4]],
    ['clients.ann.session=9s', sessions, [9000, 6000]],
    ['clients.*.session=9s', sessions, [9000, 9000]],
    ['clients.b*.session=9s', sessions, [6000, 9000]],
    ['clients.*.session=9s@clients.ann.session=7s', sessions, [7000, 9000]],
    ['clients.ben=null', sessions, [6000]],
    ['timeline.0.for=1s', ({ timeline }) => timeline[0]?.ending, { kind: 'for', ms: 1000 }],
    ['network.loss=2%', ({ network }) => network.loss, 0.02],
    ['release=3.4.10', ({ release }) => release, '3.4.10'],
    ['ensemble.config=zoo.cfg', ({ ensemble }) => [ensemble.tickTime, ensemble.servers.length], [700, 1]],
  ])('with %s changes just that', (choice, part, expected) => {
    expect(part(planOf(`s.yaml@${choice}`))).toEqual(expected);
  });

  it.each([
    ['ensemble.syncLimit=0', /^s\.yaml:8 /],
    ['ensemble.tickTime=fast', /^--vary ensemble\.tickTime=fast:0 /],
    ['ensemble.synclimit=2', /^--vary ensemble\.synclimit=2:0 .*synclimit/],
    ['clients.an.count=2', /the scenario has no `clients\.an`/],
    ['timeline.1.for=1s', /the scenario has no `timeline\.1`/],
    ['clients.x*.count=2', /the scenario has no `clients\.x\*`/],
    ['extends=other.yaml', /a variant can't change `extends`/],
    ['size=huge', /`size` has no variant `huge`/],
  ])('with %s is refused at the place of that value', (choice, problem) => {
    expect(problemOf(`s.yaml@${choice}`)).toMatch(problem);
  });
});

describe("a variant's name", () => {
  it('gives back the same choices, whatever their values contain', async () => {
    const files = filesWith(SCENARIO);
    const value = fc.string({ unit: fc.constantFrom(...'@=k"\'\\, '.split('')), maxLength: 8 });
    await fc.assert(
      fc.property(value, value, (one, other) => {
        const given = [`description=${JSON.stringify(one)}`, `name=${JSON.stringify(other)}`];
        for (const variant of variantsOf({ scenario: 's.yaml', choices: [] }, given, files))
          expect(parseVariantName(variantNameText(variant), files)).toEqual(variant);
      }),
    );
  });

  it('leaves the file as it is written with `@vary=null`', () => {
    expect(namesOf(['vary=null'], filesWith(SCENARIO + VARY))).toEqual(['s.yaml@vary=null']);
    expect(planOf('s.yaml@vary=null')).toEqual(planOf('s.yaml', SCENARIO));
  });
});

describe('a flag that would cancel a variant or another flag', () => {
  const config = { config: 'zoo.cfg' };
  const release = { release: '3.8.4' };

  it.each<[string, Overrides, string]>([
    [
      'size=large',
      config,
      "--config zoo.cfg:0 this would cancel the variant's `ensemble.servers` at s.yaml:11",
    ],
    ['ensemble.observers=1', config, '--config zoo.cfg:0 this would cancel --vary ensemble.observers=1'],
    ['release=3.4.13', release, '--release 3.8.4:0 this would cancel --vary release=3.4.13'],
    [
      'ensemble.release=3.4.13',
      release,
      '--release 3.8.4:0 this would cancel --vary ensemble.release=3.4.13',
    ],
    ['release=3.4.13@ensemble.release=3.9.3', {}, 'this would cancel --vary release=3.4.13'],
    ['duration=9s@duration=7s', {}, '--vary duration=7s:0 this would cancel duration=9s'],
    ['size=large@ensemble.servers=7', {}, "this would cancel the variant's `ensemble.servers` at s.yaml:11"],
    ['clients.ann.session=7s@clients.*.session=9s', {}, 'this would cancel --vary clients.ann.session=7s'],
    ['ensemble.servers=5@ensemble.config=zoo.cfg', {}, 'this would cancel --vary ensemble.servers=5'],
  ])('is refused, and the error names both: %s with %j', (choices, flags, message) => {
    expect(problemOf(`s.yaml@${choices}`, SCENARIO + VARY, flags)).toContain(message);
  });
});

it('a varied setting overrides that line of --config, and the defaults that follow from it', () => {
  const servers = [1, 2, 3].map((sid) => `server.${sid}=host${sid}:2888:3888\n`).join('');
  const files = memoryFiles({ 's.yaml': SCENARIO, 'zoo.cfg': ZOO_CFG + servers });
  const loaded = load('s.yaml@ensemble.tickTime=700ms', files, { config: 'zoo.cfg' });
  expect(loaded).toMatchObject({
    plan: { ensemble: { tickTime: 700, maxSessionTimeout: 14_000, servers: [{ host: 'host1' }, {}, {}] } },
  });
});

describe('in a scenario with sites', () => {
  const SITES = `ensemble: { servers: 5 }
sites:
  east: { servers: [zk1, zk2], clients: [ann], latency: { west: 20ms } }
  west: { servers: [zk3, zk4, zk5], clients: [ben] }
firstLeader: east
clients: { ann: { session: 4s, does: [{ at: 2s, create: /a, ephemeral: true }] }, ben: { session: 30s } }
timeline: [{ at: 4s, crash: site of leader, power: lost }]
duration: 25s
`;

  it.each(['1', '2', '3'])(
    'the first leader is where it is wanted, and its site is struck (seed %s)',
    (seed) => {
      const struck = (word: string) => runSimulation(planOf(word, SITES), seed).faults[0]?.struck.toSorted();
      expect(struck('s.yaml')).toEqual(['ann', 'zk1', 'zk2']);
      expect(struck('s.yaml@firstLeader=zk3')).toEqual(['ben', 'zk3', 'zk4', 'zk5']);
    },
  );

  it('the first leader stays in its site when --config replaces the ensemble', () => {
    const servers = [1, 2, 3, 4, 5].map((sid) => `server.${sid}=zk${sid}:2888:3888\n`).join('');
    const files = memoryFiles({ 's.yaml': SITES, 'zoo.cfg': ZOO_CFG + servers });
    const loaded = load('s.yaml', files, { config: 'zoo.cfg' });
    const struck = loaded.ok && runSimulation(loaded.plan, '1').faults[0]?.struck.toSorted();
    expect(struck).toEqual(['ann', 'zk1', 'zk2']);
  });

  it('--config matches servers by the ids that the user wrote, and not by those that `firstLeader` swapped', () => {
    const servers = [1, 2, 3, 4, 5].map((sid) => `server.${sid}=host${sid}:2888:3888\n`).join('');
    const files = memoryFiles({ 's.yaml': SITES, 'zoo.cfg': ZOO_CFG + servers });
    const loaded = load('s.yaml', files, { config: 'zoo.cfg' });
    const struck = loaded.ok && runSimulation(loaded.plan, '1').faults[0]?.struck.toSorted();
    expect(struck).toEqual(['ann', 'host1', 'host2']);
  });

  it.each([
    ['lost', true],
    ['kept', undefined],
  ])('the session of a client that crashes with its power %s is abandoned: %s', (power, abandoned) => {
    const { expiredSessions } = runSimulation(planOf(`s.yaml@timeline.0.power=${power}`, SITES), '1');
    expect(expiredSessions.map((one) => [one.client, one.abandoned])).toEqual([['ann', abandoned]]);
  });

  it.each([
    ['firstLeader=south', 'no voter is called `south`'],
    ['sites=null@firstLeader=zk1', 'the scenario has no `sites`'],
  ])('%s is refused', (choice, message) => {
    expect(problemOf(`s.yaml@${choice}`, SITES)).toContain(message);
  });
});
