import { describe, expect, it } from 'vitest';
import { sessionId, sid } from '../../../../protocol/ids.ts';
import { PLAIN, createPalette } from '../../../../reports/text/layout/colours.ts';
import { displayWidth } from '../../../../reports/text/layout/display-width.ts';
import { runText } from '../../../../reports/text/run/terminal.ts';
import type { RunPlan } from '../../../../sim/model/plan/plan.ts';
import {
  crashOfTheLeader,
  ensembleNamed,
  minorityCutOff,
  planOf,
  recordOf,
  resultOf,
} from '../../../support/reports/report-runs.ts';
import { withShortTokens } from '../../../../scenarios/explain/replay/token.ts';

const MARK = /[┃!│┆?x=]/;

describe('the report of a run on the terminal', () => {
  it('shows the crash of a leader, 80 columns wide', async () => {
    const text = runText(recordOf(crashOfTheLeader()), { columns: 80, palette: PLAIN, timeline: true });
    await expect(text).toMatchFileSnapshot('../../../golden/report-crash-of-the-leader-80.txt');
  });

  it('shows a partition, 100 columns wide', async () => {
    const text = runText(recordOf(minorityCutOff()), { columns: 100, palette: PLAIN, timeline: true });
    await expect(text).toMatchFileSnapshot('../../../golden/report-minority-cut-off-100.txt');
  });

  it('shows a broken promise with its evidence, and a missed expectation with what was seen', async () => {
    const result = resultOf({
      verdict: 'broken',
      promises: [
        { name: 'one-leader-an-epoch', kept: true, checked: 2 },
        {
          name: 'nothing-committed-lost',
          kept: false,
          checked: 17,
          evidence: [
            '0x100000005 was committed at 1.204s with acks of {1, 3}',
            'server 2 was established for epoch 2 at 3.118s; its history ends at 0x100000004',
            '  so that 0x100000005 is in no history of epoch 2',
          ],
        },
      ],
      expectations: [{ text: 'the client sees no error', met: false, seen: '2 CONNECTIONLOSS' }],
    });
    const plan = planOf({ ensemble: ensembleNamed(['a', 'b', 'c', 'd', 'e'], 1) });
    const text = runText(recordOf(minorityCutOff(), plan, result), {
      columns: 80,
      palette: PLAIN,
      verbose: true,
    });
    await expect(withShortTokens(text)).toMatchFileSnapshot('../../../golden/report-broken-promise-80.txt');
  });

  it('tells an outage and the operations of a pass only once with --verbose', () => {
    const text = runText(recordOf(minorityCutOff(), planOf(), resultOf()), {
      columns: 200,
      palette: PLAIN,
      verbose: true,
    });
    expect(text.match(/The clients saw no outage|No session expired/g)).toHaveLength(2);
  });

  it('says that every promise was kept, but an expectation was missed', () => {
    const result = resultOf({ verdict: 'failed', expectations: [{ text: 'a leader', met: false }] });
    const text = runText(recordOf(minorityCutOff(), planOf(), result), {
      columns: 80,
      palette: PLAIN,
      verbose: true,
    });
    expect(text).toMatch(/^✘ The run missed `a leader`\.\n/);
    expect(text).toMatch(/^ {2}✔ total-order +checked 1,950 times$/m);
    expect(text).toContain('Expectations  ✘ a leader\n');
  });

  it('names the harm and the fault if ZooKeeper need not survive that fault, and calls nothing broken', async () => {
    const fault = 'wipe: slave02';
    const result = resultOf({
      promises: [
        { name: 'total-order', kept: true, checked: 17 },
        {
          name: 'nothing-committed-lost',
          kept: false,
          checked: 17,
          evidence: ['0x100000005 is gone'],
          harm: 'dataLost',
          meaning: 'A new leader lacked committed changes.',
          voidedBy: `${fault} at 5.000 s`,
        },
        { name: 'liveness', kept: true, checked: 1 },
      ],
      outsideModel: [{ fault, atMs: 5000, promises: ['nothing-committed-lost'] }],
    });
    const text = runText(recordOf(crashOfTheLeader(), planOf(), result), { columns: 80, palette: PLAIN });
    await expect(text.slice(0, text.indexOf('\n\n') + 1)).toMatchFileSnapshot(
      '../../../golden/report-void-promise-80.txt',
    );
  });

  it('calls sessions by the names of their clients, and leaves out their ids, except with --verbose', () => {
    const evidence = ['session 0x3000e1fe2490000 (of alice) had expired'];
    const lines = [{ kind: 'fact' as const, text: evidence[0] ?? '', brief: "alice's session had expired" }];
    const promises = [{ name: 'watches', kept: false, checked: 1, evidence, lines }];
    const record = recordOf([], planOf(), resultOf({ verdict: 'broken', promises }));
    const text = runText(record, { columns: 120, palette: PLAIN });
    expect(text).toContain("watches is broken: alice's session had expired\n");
    const raw = runText(record, { columns: 160, palette: PLAIN, verbose: true });
    for (const line of evidence) expect(raw).toContain(line);
  });

  it("blames Zabsim's model for a step rule, and not ZooKeeper", () => {
    const promises = [
      { name: 'liveness', kept: false, checked: 1, evidence: ['x'], stepRule: true as const },
    ];
    const result = resultOf({ verdict: 'broken', promises });
    const text = runText(recordOf([], planOf(), result), { columns: 120, palette: PLAIN });
    expect(text).toContain("Zabsim's model broke a step rule of liveness.");
    expect(text).not.toMatch(/(defect|Promises) of ZooKeeper/);
  });

  it('says how long after the faults writes came back, and why', () => {
    const liveness = {
      live: true,
      atMs: 211_300,
      late: { ms: 91_300, waitedFor: 'retransmission' as const },
    };
    const text = runText(recordOf([], planOf(), resultOf({ liveness })), { columns: 300, palette: PLAIN });
    expect(text.replace(/\s+/g, ' ')).toMatch(/Writes came back only 91.3 s after .* waited for TCP/);
  });

  it('says why the outcome of a promise is unknown, and does not call it broken', () => {
    const promises = [
      { name: 'total-order', kept: true, checked: 17 },
      { name: 'linearizable-writes', kept: false, checked: 3, unknown: 'the search has a limit' },
    ];
    const result = resultOf({ verdict: 'failed', promises });
    const text = runText(recordOf([], planOf(), result), { columns: 120, palette: PLAIN, verbose: true });
    expect(text).toContain('  ? linearizable-writes  NOT JUDGED, checked 3 times: the search has a limit\n');
    expect(text).toContain('? Not judged: linearizable-writes.\n');
    expect(text).not.toContain('BROKEN');
  });

  it('does not count unknown and void promises as broken', () => {
    const red = { kept: false, checked: 1 };
    const promises = [
      { name: 'a', ...red, evidence: ['x'] },
      { name: 'b', ...red, unknown: 'y' },
      { name: 'c', ...red, evidence: ['z'], voidedBy: 'wipe: zk1' },
    ];
    const result = resultOf({ verdict: 'broken', promises });
    const text = runText(recordOf([], planOf(), result), { columns: 120, palette: PLAIN, verbose: true });
    expect(text).toMatch(/✘ a {2}BROKEN.*\? b {2}NOT JUDGED.*~ c {2}not promised after wipe: zk1/s);
  });

  it('shows a known gap as a warning, and the run passes', () => {
    const knownGap = ['alice read /a as of 0x1', 'bob had been told of 0x2'];
    const promises = [{ name: 'synced-reads', kept: true, checked: 3, knownGap }];
    const record = recordOf([], planOf(), resultOf({ promises }));
    const text = runText(record, { columns: 120, palette: PLAIN });
    expect(text).toMatch(/^! Caution: A client saw something that ZooKeeper allows/);
    expect(text).toMatch(/alice read \/a as of 0x1\n +bob had been told of 0x2\n/);
    expect(text).toContain('The run passed.');
    const coloured = runText(record, { columns: 120, palette: createPalette(1), verbose: true });
    expect(coloured).toContain(
      '\u001b[33m  ✔ synced-reads  checked 3 times; missed what ZooKeeper does not promise',
    );
  });

  it('names the release at the top, and that of a server that has its own', () => {
    const plan = planOf({ release: '3.8.4', serverReleases: [{ sid: sid(2), release: '3.9.4' }] });
    const text = runText(recordOf([], plan), { columns: 120, palette: PLAIN, timeline: true });
    expect(text).toContain(' · release 3.8.4\n');
    expect(text).toContain('servers: master01 (1) · slave01 (2, 3.9.4) · slave02 (3)\n');
    const plain = runText(recordOf([], planOf()), { columns: 120, palette: PLAIN, timeline: true });
    expect(plain).not.toContain('release');
  });

  it('says why the ensemble could not recover, and which faults had no target', () => {
    const excuse =
      'no quorum can start: slave01 is lost for good, slave02 refuses to start (CRC check failed)';
    const result = resultOf({
      promises: [{ name: 'liveness', kept: true, checked: 2 }],
      liveness: { live: false, excuse },
      faults: [{ text: 'crash: observers', kind: 'crash', cause: 'at 3000 ms', atMs: 3000, struck: [] }],
    });
    const text = runText(recordOf([], planOf(), result), { columns: 160, palette: PLAIN, verbose: true });
    expect(text).toContain(`  ~ liveness  not promised, because ${excuse}\n`);
    expect(text).toContain('Faults        No target for crash: observers at 3.000 s.\n');
  });

  it('lists the servers and the digests of their trees only with --verbose', () => {
    const [first, second] = resultOf().servers;
    const servers = first === undefined || second === undefined ? [] : [first, { ...second, digest: 'ff' }];
    const style = { columns: 80, palette: PLAIN };
    const text = runText(recordOf(crashOfTheLeader(), planOf(), resultOf({ servers })), {
      ...style,
      verbose: true,
    });
    expect(text).toContain(' (1)  following  0x20000012c  00000000deadbeef\n');
    expect(text).toContain(' (2)   leading    0x20000012c  ff\n');
    expect(runText(recordOf(crashOfTheLeader()), style)).not.toContain('deadbeef');
  });

  it('lists every promise, expectation and server with --verbose', () => {
    const promises = [{ name: 'atomicity', kept: true, checked: 1950 }];
    const expectations = Array.from({ length: 20 }, (_, n) => ({
      text: `leader ${n}`,
      met: true,
      witness: `once, at ${n} s`,
    }));
    const record = recordOf(crashOfTheLeader(), planOf(), resultOf({ expectations, promises }));
    const short = runText(record, { columns: 80, palette: PLAIN });
    const long = runText(record, { columns: 80, palette: PLAIN, verbose: true });
    expect(short).not.toContain('leader 5: once, at 5 s');
    for (const detail of ['checked 1,950 times', 'leader 19: once, at 19 s', 'deadbeef']) {
      expect(long).toContain(detail);
      expect(short).not.toContain(detail);
    }
  });

  it('says whose session expired, when and why', () => {
    const session = {
      client: 'alice',
      sessionId: sessionId('0x7'),
      atMs: 9000,
      timeoutMs: 4000,
      why: 'silent',
      ephemerals: ['/lock'],
      sections: [],
    } as const;
    const result = resultOf({ sessionsExpired: 1, expiredSessions: [session] });
    const text = runText(recordOf([], planOf(), result), { columns: 120, palette: PLAIN });
    expect(text).toContain('! Harm: The client lost its session.\n');
    expect(text).toContain(' alice, at 9.0 s: silent for 4 s, its timeout. Deleted with it: /lock.\n');
    expect(text).not.toContain('No session expired');
  });

  it('does not look like a success if the clients had no service at the end', () => {
    const outage = {
      fromMs: 12_000,
      ms: 8000,
      obstacles: [{ why: 'noQuorum', ms: 8000 }],
      clients: ['alice'],
    } as const;
    const result = resultOf({
      outages: [{ ...outage, ensemble: true }],
      expectations: [],
    });
    const text = runText(recordOf([], planOf(), result), { columns: 120, palette: PLAIN });
    expect(text).toContain('Why    No write was committed from 12.0 s on.\n');
    expect(text.replace(/\s+/g, ' ')).toContain(
      '! Harm: The clients had no service at the end of the scenario.',
    );
    expect(text).not.toContain('✔');
  });
});

describe.each([60, 80, 100, 140])('at %i columns', (columns) => {
  const plans: readonly (readonly [what: string, plan: Partial<RunPlan>])[] = [
    ['three servers', {}],
    ['five servers with long names', { ensemble: ensembleNamed(numbered(5, 'zookeeper-in-the-cellar-')) }],
    [
      'servers with wide names',
      { ensemble: ensembleNamed(['主节点一号机', '从节点二号机', '从节点三号机']) },
    ],
    ['thirteen servers', { ensemble: ensembleNamed(numbered(13, 'zk')) }],
    ['thirty servers', { ensemble: ensembleNamed(numbered(30, 'zk')) }],
    [
      'a description in Chinese',
      { name: '领导者崩溃', description: '集群中的领导者在广播时崩溃。'.repeat(12) },
    ],
    ['a description of one very long word', { description: 'x'.repeat(500) }],
  ];

  it.each(plans)('no line is longer than that with %s', (_what, changes) => {
    for (const trace of [crashOfTheLeader(), minorityCutOff()])
      for (const timeline of [false, true]) {
        const text = runText(recordOf(trace, planOf(changes)), { columns, palette: PLAIN, timeline });
        for (const line of text.split('\n')) expect(displayWidth(line), line).toBeLessThanOrEqual(columns);
      }
  });

  it.each(plans)('the state marks of each server are in one column with %s', (_what, changes) => {
    const plan = planOf(changes);
    const text = runText(recordOf(crashOfTheLeader(), plan), { columns, palette: PLAIN, timeline: true });
    const lines = text.split('\n');
    const head = lines.findIndex((line) => line.startsWith('──────'));
    const rows = lines.slice(head + 1, lines.indexOf('', head));
    const marks = rows.filter((line) => !/━━|──|clients:|^.{10} /.test(line)).map((line) => Array.from(line));
    const columnsOfMarks = [...(marks[0] ?? []).keys()].filter((column) => column > 9);
    const aligned = columnsOfMarks.filter((column) => marks.every((line) => MARK.test(line[column] ?? '')));
    expect(aligned.length).toBeGreaterThanOrEqual(plan.ensemble.servers.length);
  });
});

describe('the width of a report', () => {
  const widest = (columns: number): number => {
    const text = runText(recordOf(minorityCutOff()), { columns, palette: PLAIN, timeline: true });
    return Math.max(...text.split('\n').map(displayWidth));
  };

  it('is at least 60 columns', () => {
    expect(widest(20)).toBe(60);
  });

  it('is at most 160 columns', () => {
    expect(widest(400)).toBe(160);
  });
});

describe('the report', () => {
  const plain = (text: string): string => text.replace(/\u001b\[[\d;]*m/g, '').replace(/ +$/gm, '');

  it.each([1, 2, 3] as const)('has the same text in colour at level %i', (level) => {
    const record = recordOf(minorityCutOff());
    for (const verbose of [false, true]) {
      const coloured = runText(record, { columns: 100, palette: createPalette(level), verbose });
      expect(coloured).toContain('\u001b[');
      expect(plain(coloured)).toBe(runText(record, { columns: 100, palette: PLAIN, verbose }));
    }
  });

  it('contains no control characters from a scenario', () => {
    const plan = planOf({ name: 'a\u001b[2Jb', description: '\u001b]0;title\u0007' });
    const text = runText(recordOf([], plan), { columns: 80, palette: PLAIN, verbose: true });
    expect(text).not.toContain('\u001b');
    expect(text).not.toContain('\u0007');
  });
});

function numbered(count: number, name: string): string[] {
  return Array.from({ length: count }, (_, index) => `${name}${String(index + 1)}`);
}
