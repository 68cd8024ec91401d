import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { defined } from '../../../../../protocol/assert.ts';
import { DEFAULT_CONFIG } from '../../../../../protocol/config.ts';
import { sid } from '../../../../../protocol/ids.ts';
import { isSimulated, SETTING_NAMES } from '../../../../../protocol/settings.ts';
import { NO_TXNS } from '../../../../../protocol/zxid.ts';
import {
  repeatIncident,
  type RepetitionOptions,
} from '../../../../../scenarios/addons/logs/repeat/repeat.ts';
import type { Incident } from '../../../../../scenarios/addons/logs/incident.ts';
import { episodeOf } from '../../../../../scenarios/addons/logs/repeat/episode.ts';
import { type RealEnsemble, planOf } from '../../../../../scenarios/addons/logs/repeat/plan.ts';
import { parseWhatIf } from '../../../../../scenarios/addons/logs/repeat/what-if.ts';
import { PLAIN } from '../../../../../reports/text/layout/colours.ts';
import { settingText } from '../../../../../sim/model/plan/text/settings.ts';
import { writeScenario } from '../../../../../scenarios/format/scenario.ts';
import { loadText } from '../../../../../scenarios/format/loader.ts';
import type { RunPlan } from '../../../../../sim/model/plan/plan.ts';
import { fileKey } from '../../../../../sim/kernel/quantities.ts';
import { runSimulation } from '../../../../../sim/run/simulation.ts';
import { repetitionLines } from '../../../../../reports/addons/logs/text/repetition-text.ts';
import { fault, incidentWith, outage } from '../made-up-incident.ts';
import { oneSeed } from '../../../../../scenarios/io/seeds.ts';

const QUIET = { sessions: [], load: { writesPerSecond: 2, bytesPerWrite: 1 }, size: undefined };
const PAUSED = incidentWith({ outages: [outage(0, 11_000, fault('pause', 1, 0, 15_000))] });
const DAY = 86_400_000;

function planFor(incident: Incident, more: Partial<RealEnsemble> = {}): RunPlan {
  const planned = planOf(
    { incident, facts: [], workload: QUIET, ...more },
    defined(episodeOf(incident), 'an episode'),
  );
  if ('problem' in planned) throw new Error(planned.problem);
  return planned.plan;
}

async function repeat(
  incident: Incident,
  options: RepetitionOptions = {},
): Promise<{ text: string; scenario: string }> {
  let scenario = '';
  const repetition = await repeatIncident(
    { incident, facts: [], workload: QUIET },
    { seeds: oneSeed('1'), ...options },
    { signal: new AbortController().signal, onScenario: (text) => (scenario = text) },
  );
  const style = { columns: 500, palette: PLAIN };
  const lines = repetitionLines(defined(repetition, 'a repetition'), options.save, style, String);
  return { text: lines.join('\n'), scenario };
}

describe('the scenario of an incident', () => {
  it.each(['1', '2', '3'])('targets the first leader and its successor with seed %s', (seed) => {
    const incident = incidentWith({
      leaders: [...PAUSED.leaders, { sid: sid(2), epoch: 2, from: 500, to: 9000 }],
      outages: [outage(0, 500, fault('crash', 1, 0, 3000)), outage(9000, 9500, fault('crash', 2, 9000))],
    });
    const { faults, leaders, servers } = runSimulation(planFor(incident), seed);
    const names = leaders.map((leader) => servers.find((server) => server.sid === leader.sid)?.name);
    expect(faults.flatMap(({ struck }) => struck)).toEqual(['zk1', names[1]]);
    expect(names[0]).toBe('zk1');
  });

  it('has the longest outage of several days, with a server that was down long before', () => {
    const outages = [
      outage(-2 * DAY, 900 - 2 * DAY, fault('pause', 1, -2 * DAY, 900 - 2 * DAY)),
      outage(0, 5000, fault('crash', 2, -DAY), fault('crash', 3, 0, 4500)),
    ];
    expect(writeScenario(planFor(incidentWith({ outages })))).toMatch(
      /timeline:\n.*at: 6s, crash: zk2 ?}\n.*at: 8s, crash: zk3, restartAfter: 4s ?}\nduration: 21s/,
    );
  });

  it('keeps a server down until it has loaded its data, if its log shows that', () => {
    const incident = incidentWith({ faults: [fault('crash', 2, 0, 3000)] });
    const source = { at: 20_500, sid: sid(2), thread: undefined, file: 'zk2.log', line: 1 };
    const role = { ...source, type: 'role', role: 'LOOKING' } as const;
    const vote = {
      ...source,
      type: 'vote',
      from: sid(2),
      state: 'LOOKING',
      leader: sid(2),
      round: 1,
      zxid: NO_TXNS,
    } as const;
    expect(writeScenario(planFor(incident, { facts: [role, vote] }))).toContain(
      'restartAfter: 20s }\nduration: 36s',
    );
    expect(writeScenario(planFor(incident, { facts: [role] }))).toContain('restartAfter: 2500ms');
  });

  it('has the sessions, load and data of the data folders, and the settings of the zoo.cfg without its words', () => {
    const workload = {
      sessions: [{ timeoutMs: 90_000, count: 2 }],
      load: { writesPerSecond: 10, bytesPerWrite: 77 },
      size: { znodes: 100, bytes: 102_400 },
    };
    const servers = planFor(PAUSED).ensemble.servers.map((server) => ({
      ...server,
      host: 'secret.example.com',
    }));
    const config = { ...DEFAULT_CONFIG, servers, snapCount: 500, superDigest: 'super:secret' };
    const text = writeScenario(planFor({ ...PAUSED, release: '3.8.0-secret' }, { workload, config }));
    for (const part of [
      'session: 90s',
      'maxSessionTimeout: 90s',
      'mean: 200ms',
      '77B',
      'times: 100',
      '1KiB',
      'snapCount: 500',
      'release: 3.8.0',
    ])
      expect(text).toContain(part);
    expect(text).not.toContain('secret');
  });

  it('loads again, whatever the faults and the ids are', async () => {
    const server = fc.constantFrom(0, 1, 2, 3, 1001);
    const kind = fc.constantFrom(
      'crash',
      'pause',
      'isolate',
      'partition',
      'stallDisk',
      'fullDisk',
      'failWrites',
    );
    const anyFault = fc
      .tuple(kind, server, fc.nat(60_000), fc.option(fc.nat(60_000)), fc.array(server, { maxLength: 2 }))
      .map(([kind, id, from, ms, peers]) => ({
        ...fault(kind, id, from / 3, ms === null ? undefined : from / 3 + ms),
        peers: peers.map(sid),
      }));
    const property = fc.property(
      fc.array(anyFault, { minLength: 1, maxLength: 5 }),
      fc.nat(DAY),
      (faults, ms) => {
        const leaders = [...PAUSED.leaders, { sid: sid(2), epoch: 2, from: 1, to: DAY }];
        const plan = planFor(incidentWith({ leaders, outages: [outage(0, ms, ...faults)] }));
        const timeline = plan.timeline.map(({ fault, trigger }) => ({ fault, trigger }));
        expect(loadText('outage.yaml', writeScenario(plan))).toMatchObject({ plan: { timeline } });
      },
    );
    await fc.assert(property, { numRuns: 15 });
  });
});

describe('a repetition', () => {
  it('is as long as the outage, and shorter with a lower syncLimit', async () => {
    const { text } = await repeat(PAUSED, { whatIf: ['syncLimit=2'] });
    expect(text).toMatch(/repeated +(9|10|11)\.\d s.*\n +with syncLimit=2 +[345]\.\d s/);
    expect(text).not.toContain('differs');
    expect(text).toContain('Unknown, because the logs name no release');
  });

  it('names the defect that puts data at risk, and a run of the saved file that shows it', async () => {
    const outages = [outage(2000, 4000, fault('crash', 2, 0, 3500), fault('crash', 3, 2000))];
    const options = { save: 'a.yaml', whatIf: ['release=repaired'] };
    const { text, scenario } = await repeat(incidentWith({ outages, release: '3.8.0' }), options);
    expect(text).toMatch(/repeated .* 1 of 1\n +with release=repaired .* 0 of 1/);
    expect(text).toContain('it does not say that it happened to you');
    expect(text).toMatch(/quorum-commits was broken by ZOOKEEPER-4646.*\n.*npx zabsim run a.yaml --seed 1/);
    const loaded = loadText('a.yaml', scenario);
    expect(loaded.ok && runSimulation(loaded.plan, '1', { slices: false }).verdict).toBe('broken');
  });

  it('says that it differs if the faults do not explain the outage', async () => {
    const { text } = await repeat(incidentWith({ outages: [outage(0, 9000, fault('crash', 1, 0))] }));
    expect(text).toContain('The repetition differs from the logs');
    expect(text).toMatch(/lost data\?\s+Unknown, because these runs are not what happened/);
  });

  it('saves only the ensemble if no fault is known', async () => {
    const { text, scenario } = await repeat(incidentWith({ outages: [outage(0, 9000)] }), { save: 'a.yaml' });
    expect(text).toMatch(/^Zabsim cannot repeat this.*has only the servers/);
    expect(loadText('a.yaml', scenario)).toMatchObject({ plan: { timeline: [] } });
  });

  it('has handed over its scenario if the signal aborts the runs', async () => {
    const scenarios: string[] = [];
    const control = { signal: AbortSignal.abort(), onScenario: (text: string) => scenarios.push(text) };
    expect(await repeatIncident({ incident: PAUSED, facts: [] }, {}, control)).toBeUndefined();
    expect(scenarios).toEqual([expect.stringContaining('pause: zk1')]);
  });
});

describe('--what-if', () => {
  it.each([
    ['tickTime=500', { settings: { tickTime: 500 } }],
    ['tickTime = 1s, syncLimit=2', { settings: { tickTime: 1000, syncLimit: 2 } }],
    ['preAllocSize=64', { settings: { preAllocSize: 65_536 } }],
    ['-Djute.maxbuffer=4MiB', { settings: { juteMaxBuffer: 4_194_304 } }],
    ['skipACL=yes', { settings: { skipACL: true } }],
    ['sessionTimeout=30s', { sessionMs: 30_000 }],
    ['3.9.5', { release: '3.9.5' }],
    [
      'release=3.8.0,-ZOOKEEPER-4394,syncLimit=2',
      { release: '3.8.0,-ZOOKEEPER-4394', settings: { syncLimit: 2 } },
    ],
  ])('understands %s', (text, change) => {
    expect(parseWhatIf(text)).toMatchObject(change);
  });

  it('takes every setting as a scenario has it', () => {
    const config = { ...DEFAULT_CONFIG, superDigest: 'super:abc=' };
    for (const name of SETTING_NAMES.filter(isSimulated)) {
      const value = JSON.stringify(settingText(name, config)).replaceAll('"', '');
      expect(parseWhatIf(`${fileKey(name)}=${value}`)).toEqual({ settings: { [name]: config[name] } });
    }
  });

  it('answers any value with a setting or a problem', async () => {
    const property = fc.property(fc.constantFrom(...SETTING_NAMES), fc.string(), (name, text) => {
      const change = parseWhatIf(`${fileKey(name)}=${text}`);
      expect('problem' in change || name in change.settings).toBe(true);
    });
    await fc.assert(property);
  });

  it.each([
    ['synclimit=2', 'did you mean syncLimit?'],
    ['syncLimit', 'expected SETTING=VALUE'],
    ['syncLimit=0', 'syncLimit must be at least 1'],
    ['syncLimit=2s', 'syncLimit must be a number of ticks'],
    ['snapCount=many', 'snapCount must be a number such as 100000'],
    ['release=3.4.99', 'did you mean 3.4.14?'],
    ['minSessionTimeout=1h', 'minSessionTimeout is above maxSessionTimeout'],
    ['flushDelay=5', '3.4.14 does not have flushDelay yet'],
  ])('refuses %s', async (text, message) => {
    await expect(repeat({ ...PAUSED, release: '3.4.14' }, { whatIf: [text] })).rejects.toThrow(message);
  });
});

describe('the repetition of a standalone server', () => {
  it('has only that server, although the logs show when it served', () => {
    const incident = incidentWith({
      ...PAUSED,
      servers: [{ sid: sid(1), isObserver: false, hasLog: true }],
      leaders: PAUSED.leaders.map((term) => ({ ...term, sid: sid(1) })),
    });
    expect(planFor(incident).ensemble.servers).toHaveLength(3);
    expect(planFor({ ...incident, isStandalone: true }).ensemble.servers).toHaveLength(1);
  });
});
