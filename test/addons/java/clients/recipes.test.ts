/** Curator's recipes, its known defects, and the signs that tell those from mistakes of a program. */
import { readFileSync } from 'node:fs';
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import { defined } from '../../../../protocol/assert.ts';
import type { JavaMain } from '../../../../sim/model/plan/client-plan.ts';
import type { RunPlan } from '../../../../sim/model/plan/plan.ts';
import { clientClasses } from '../../../../sim/addons/java/clients/client-classes.ts';
import { ClientHost } from '../../../../sim/addons/java/clients/client-host.ts';
import {
  CURATOR_DEFECTS,
  type DefectId,
  libraryDefect,
} from '../../../../sim/model/catalogues/curator-defects.ts';
import { JudgedRun } from '../../../../sim/run/judged-run.ts';
import { isBroken, type PromiseResult } from '../../../../sim/model/trace/result.ts';
import { newFolder } from '../../../support/reports/real-command-line.ts';
import { libraryPlan } from '../../../support/scenarios/library-plan.ts';
import { planOf } from '../../../support/scenarios/scenario-text.ts';
import { unwrapped, zabsimIn } from '../rounds/command.ts';
import { JAVA_25 } from '../rounds/java-25.ts';
import { CURATOR } from './class-paths.ts';
import { compile, type Edit, RECIPES, variant } from './recipes/variants.ts';
import { seedCount } from '../../../support/nightly.ts';

const [OVERLAP, LATE, THROWS] = ['mutual-exclusion', 'deadlines-met', 'code-survives'];
const SEEDS = Array.from({ length: 40 }, (_, index) => String(index + 1));

let host: ClientHost;
let classes: string;
const hostOf = async (version: keyof typeof CURATOR): Promise<ClientHost> =>
  new ClientHost(await clientClasses(`${classes}:${CURATOR[version]}`, newFolder()), newFolder());
beforeAll(async () => {
  vi.stubEnv('JAVA_HOME', JAVA_25);
  classes = newFolder();
  compile(classes);
  host = await hostOf('5.9.0');
});
afterAll(() => {
  host.close();
  vi.unstubAllEnvs();
});

const workers = (more = ''): RunPlan => planOf(readFileSync(`${RECIPES}/workers.yaml`, 'utf8') + more);
const running = (java: JavaMain, plan: RunPlan): RunPlan => ({
  ...plan,
  clients: plan.clients.map((one) => ({ ...one, java })),
});

function program(command: string): JavaMain {
  const [main = '', ...args] = command.split(' ');
  return { main, args };
}

const promisesOf = (plan: RunPlan, seed: string, on = host): readonly PromiseResult[] =>
  defined(new JudgedRun(on.attach(plan), seed).runToEnd(), 'the end').promises;

function firstFailure(plan: RunPlan, check: string, on = host): PromiseResult & { seed: string } {
  for (const seed of SEEDS) {
    const broken = promisesOf(plan, seed, on).find((one) => isBroken(one) && one.name === check);
    if (broken !== undefined) return { ...broken, seed };
  }
  throw new Error(`no seed breaks ${check}`);
}

function expectToHold(plan: RunPlan, seed: string): void {
  const promises = promisesOf(plan, seed);
  expect(promises.filter(isBroken)).toEqual([]);
  expect(promises.find(({ name }) => name === LATE)?.checked).toBeGreaterThan(0);
}

const NO_RELEASE: Edit = ['lock.release();', ''];
const WORKS_ON: Edit = ['lock.release();', '$& work(sections);'];
const OWN_PATH: Edit = [/"\/(lock|semaphore|latch|selector)"/g, '$& + zabsim.Sim.name()'];
const OWN_LATCH_CLOSED: Edit = [
  'latch.start();',
  '$& Thread.sleep(500); if (!latch.hasLeadership()) latch.close();',
];
const TWO_NODES: Edit = [/new PersistentNode\(\s*client,\s*CreateMode.EPHEMERAL_SEQ[^;]*;/g, '$& $&'];
const TWO_INCREMENTS: Edit = [
  'calls.incrementAndGet();',
  'if (calls.incrementAndGet() == 3) own.increment();',
];
const NO_LEAVE: Edit = ['!leave(barrier)', 'false'];
const ENTER = 'barrier.enter(2, TimeUnit.SECONDS)';

const MISTAKES: Readonly<Record<string, readonly (readonly [check: string, Edit])[]>> = {
  Mutex: [
    [OVERLAP, OWN_PATH],
    [LATE, NO_RELEASE],
  ],
  Leases: [
    [OVERLAP, OWN_PATH],
    [LATE, NO_RELEASE],
  ],
  ReadWrite: [
    [OVERLAP, ['writeLock', 'readLock']],
    [LATE, NO_RELEASE],
  ],
  Latch: [
    [OVERLAP, OWN_PATH],
    [LATE, OWN_LATCH_CLOSED],
  ],
  Selector: [
    [OVERLAP, OWN_PATH],
    [LATE, ['selector.autoRequeue();', '']],
  ],
  Barrier: [
    [THROWS, ['.waitOnBarrier()', '']],
    [LATE, ['.removeBarrier()', '']],
  ],
  DoubleBarrier: [
    [THROWS, ['"/barrier", 3', '"/barrier", 2']],
    [THROWS, NO_LEAVE],
    [LATE, ['"/barrier", 3', '"/barrier", 4']],
  ],
  Counter: [
    [THROWS, ['shared.increment()', 'shared.get()']],
    [THROWS, TWO_INCREMENTS],
  ],
  Shared: [
    [THROWS, ['old.getValue() + 1', 'old.getValue()']],
    [LATE, ['count.getCount()', '0']],
  ],
  'Cache CuratorCache': [[LATE, ['cache.start();', '$& Thread.sleep(3000); cache.close();']]],
  'Cache TreeCache': [[LATE, ['"/items").start()', '"/items")']]],
  'Cache PathChildrenCache': [[LATE, ['children.start();', '']]],
  'Cache NodeCache': [[LATE, ['node.start();', ';']]],
  Member: [[LATE, TWO_NODES]],
};

describe.each(Object.entries(MISTAKES))('the program %s', (command, mistakes) => {
  it('keeps its checks without faults', () => expectToHold(running(program(command), workers()), '1'));

  it.each(mistakes.map(([check, edit]) => [check, variant(command, edit)] as const))(
    'breaks %s with a planted mistake, which gets no name',
    (check, wrong) => {
      expect(firstFailure(running(wrong, workers()), check).libraryDefect).toBeUndefined();
    },
  );
});

interface Case {
  readonly workaround: JavaMain;
  /** A mistake of the program that breaks the same check under the same faults. */
  readonly lookalike: Edit;
}

const STALE_CACHE: Case = {
  workaround: variant('Registry', [
    'follow(client);',
    `var open = new java.util.concurrent.atomic.AtomicReference<>(follow(client));
    client.getConnectionStateListenable().addListener((ignored, state) -> {
      if (state.name().equals("RECONNECTED")) open.getAndSet(follow(client)).close();
    });`,
  ]),
  lookalike: [
    'follow(client);',
    'var cache = $& if (Sim.name().equals("bob")) { Thread.sleep(15_000); cache.close(); }',
  ],
};

const CASES: Readonly<Record<Exclude<DefectId, 'CURATOR-696'>, Case>> = {
  'curator/null-path': {
    workaround: program('CarefulLock Mutex'),
    lookalike: ['lock.acquire();', 'try { $& } catch (RuntimeException e) { ((Object) null).toString(); }'],
  },
  'curator/missed-create': { workaround: program('CarefulLock Mutex'), lookalike: NO_RELEASE },
  'curator/lease-deadlock': {
    workaround: variant('Leases', [
      'lock.acquire();',
      'if (!lock.acquire(10, java.util.concurrent.TimeUnit.SECONDS)) return;',
    ]),
    lookalike: NO_RELEASE,
  },
  'curator/leaked-lease': {
    workaround: program('CarefulLock Leases'),
    lookalike: ['System.out.println(e);', 'Thread.currentThread().join();'],
  },
  'curator/expired-lease': { workaround: program('CarefulLock Leases'), lookalike: WORKS_ON },
  'curator/lock-of-old-session': {
    workaround: program('CarefulLock LongWork'),
    lookalike: WORKS_ON,
  },
  'curator/latch-of-old-session': {
    workaround: program('CarefulLatch'),
    lookalike: ['latch.start();', '$& Thread.sleep(20_000); if (!latch.hasLeadership()) latch.close();'],
  },
  'curator/duplicate-node': {
    workaround: variant('Member', [/_SEQUENTIAL,\s*true/g, ', false']),
    lookalike: TWO_NODES,
  },
  'curator/counted-twice': {
    workaround: variant('Counter', [
      'new ExponentialBackoffRetry(1000, 3)',
      'new org.apache.curator.retry.RetryNTimes(0, 0)',
    ]),
    lookalike: [
      'calls.incrementAndGet();',
      'if (calls.incrementAndGet() == 2 && zabsim.Sim.name().equals("bob")) own.increment();',
    ],
  },
  'curator/early-leave': {
    workaround: variant('DoubleBarrier', [
      '!leave(barrier)',
      '$& || !client.getChildren().forPath(round + "/barrier").isEmpty()',
    ]),
    lookalike: NO_LEAVE,
  },
  'curator/endless-enter': {
    workaround: variant('DoubleBarrier', [
      ENTER,
      `false;
      var task = java.util.concurrent.Executors.newCachedThreadPool().submit(() -> $&);
      try { hasEntered = task.get(4, TimeUnit.SECONDS); } catch (Exception e) { task.cancel(true); }`,
    ]),
    lookalike: [ENTER, 'true; barrier.enter()'],
  },
  'curator/unread-children': STALE_CACHE,
  'curator/unreported-change': STALE_CACHE,
  'curator/stays-lost': {
    workaround: variant('Heartbeat', [
      /(?<=!= null;\s+)return false;/g,
      `var inner = client.getZookeeperClient();
      if (inner.getZooKeeper().getState().isConnected()) inner.reset();
      $&`,
    ]),
    lookalike: ['App.connect();', '$& zabsim.Sim.within(App.PATIENCE, "told");'],
  },
};

const OTHER_NAMES: readonly Edit[] = [
  [/"\/(lock|semaphore|latch|members|own-|round-)/g, '"/billing.$1'],
  [/"(turn|work|round|takes part|registered once)"/g, '"the $1 of billing"'],
];

describe.each(Object.keys(CASES) as (keyof typeof CASES)[])('the defect %s', (id) => {
  const { workaround, lookalike } = CASES[id];
  const check = CURATOR_DEFECTS[id].promise;
  const plan = libraryPlan(id);
  const { main } = defined(plan.clients[0]?.java, 'a program');
  const [renamed, wrong] = [variant(main, ...OTHER_NAMES), variant(main, lookalike)];
  let shown: ReturnType<typeof firstFailure>;
  beforeAll(() => void (shown = firstFailure(plan, check)));

  it('is named in its scenario', () => {
    expect(shown.libraryDefect).toEqual(libraryDefect(id));
    expect(shown.shape).toContain(id);
  });

  it('is named in a program with other classes, paths and sections', () => {
    expect(firstFailure(running(renamed, plan), check).libraryDefect?.id).toBe(id);
  });

  it('does no harm with its workaround', () => {
    for (const seed of new Set([shown.seed, ...SEEDS.slice(0, seedCount({ always: 0, nightly: 3 }))]))
      expectToHold(running(workaround, plan), seed);
  });

  it('does not excuse a mistake that looks like it', () => {
    const result = promisesOf(running(wrong, plan), shown.seed).find(({ name }) => name === check);
    expect([result?.kept, result?.libraryDefect]).toEqual([false, undefined]);
  });

  it('gives way to a later bug of the program in the same run', () => {
    const java = program(`Bystander ${main} ${check} ${plan.durationMs}`);
    const both = host.attach(running(java, { ...plan, durationMs: plan.durationMs + 8000 }));
    const showsDefect = (seed: string): boolean => {
      const run = new JudgedRun(both, seed);
      const checker = run.checkers?.checkers.find(({ name }) => name === check);
      return !run.runWhile(() => checker?.libraryDefect?.id !== id);
    };
    const result = new JudgedRun(both, defined(SEEDS.find(showsDefect), 'a seed')).brokenPromise(check);
    expect(result?.evidence?.join()).toContain('own bug');
    expect(result?.libraryDefect).toBeUndefined();
  });
});

describe('a forgotten znode of a lock', () => {
  it.each([
    [
      'catches every exception',
      'curator/null-path',
      variant('Mutex', ['KeeperException | IOException', 'Exception']),
    ],
    [
      'acquires with a timeout',
      'curator/missed-create',
      variant('Mutex', [
        'lock.acquire();',
        'if (!lock.acquire(0, java.util.concurrent.TimeUnit.SECONDS)) { Thread.sleep(2000); return; }',
      ]),
    ],
    ['uses a LeaderSelector', 'curator/missed-create', program('Selector')],
  ] as const)('is named in a program that %s', (_, id, java) => {
    const plan = running(java, libraryPlan(id));
    expect(
      SEEDS.some((seed) =>
        promisesOf(plan, seed).some(({ name, libraryDefect }) => name === LATE && libraryDefect?.id === id),
      ),
    ).toBe(true);
  });

  const forgetful = variant('Mutex', [
    'var holder',
    'zabsim.Sim.within(java.time.Duration.ofSeconds(35), "own bug"); $&',
  ]);
  it('does not excuse an older deadline of the thread that it blocks', () => {
    const plan = libraryPlan('curator/missed-create');
    const late = promisesOf(running(forgetful, plan), firstFailure(plan, LATE).seed).find(isBroken);
    expect(late?.evidence?.join()).toContain('own bug');
    expect(late?.libraryDefect).toBeUndefined();
  });
});

describe('a deadline for somebody in a textbook recipe', () => {
  // The create of alice is committed only after she has looked for it. bob has his turn, and then he crashes.
  const plan = planOf(`ensemble: { servers: 3, tickTime: 2s, initLimit: 5, syncLimit: 5 }
clients:
  bob: { java: Textbook, start: 2s }
  alice: { java: Textbook, start: 4s }
timeline:
  - { when: { event: invoked, on: alice, with: { operation: create } }, stallDisk: all, for: 4s }
  - { then: 20ms, disconnect: [alice, all] }
  - { at: 10s, crash: bob, restartAfter: 1s }
duration: 70s`);
  const OWN_BUG: Edit = ['client.start();', '$& Sim.somebodyWithin(Duration.ofSeconds(57), "own bug");'];

  const NEW_CLIENT: Edit = [
    /(latch|selector).start\(\);/g,
    `$&
    do Thread.sleep(15_000);
    while ($1.getParticipants().stream().filter(one -> one.getId().equals(Sim.name())).count() < 2);
    $1.close();
    client.close();
    main(new String[] { $1.getClass().getSimpleName() });`,
  ];

  describe.each(['InterProcessMutex', 'LeaderLatch', 'LeaderSelector'])('%s', (recipe) => {
    const forgetful = variant(`Textbook ${recipe}`, OWN_BUG);
    let shown: ReturnType<typeof firstFailure>;
    beforeAll(() => void (shown = firstFailure(running(program(`Textbook ${recipe}`), plan), LATE)));

    it('is explained by the forgotten znode', () => {
      expect(shown.evidence?.join()).toContain('somebody');
      expect(shown.libraryDefect?.id).toBe('curator/missed-create');
    });

    it('is not explained if it is about other work', () => {
      const late = promisesOf(running(forgetful, plan), shown.seed).find(isBroken);
      expect(late?.evidence?.join()).toContain('own bug');
      expect(late?.libraryDefect).toBeUndefined();
    });

    if (!recipe.startsWith('Leader')) return;
    const careful = variant(`Textbook ${recipe}`, NEW_CLIENT);
    it('is met with the workaround for elections', () => expectToHold(running(careful, plan), shown.seed));
  });

  it.each([
    ['a selector does not queue again', variant('Textbook LeaderSelector', ['selector.autoRequeue();', ''])],
    ['the leader of a latch does nothing', variant('Textbook LeaderLatch', [/Sim.enter.*/g, ''])],
  ])('gets no name if %s', (_, java) => {
    const calm = { ...plan, timeline: [], durationMs: 90_000 };
    expect(firstFailure(running(java, calm), LATE).libraryDefect).toBeUndefined();
  });
});

describe('a lease that has expired', () => {
  const lingers = variant('Leases', ['wait(App.workMs);', '$& if (!isConnected) Thread.sleep(500);']);
  it('is named also if pauses have kept holders from reading an answer, and from leaving', () => {
    const plan = planOf(`ensemble: { servers: 3, tickTime: 2s, initLimit: 5, syncLimit: 2 }
clients:
  alice: { java: Leases, start: 2s }
  bob: { java: Leases, start: 16s }
timeline:
  - { at: 3s, disconnect: [alice, all] }
  - { then: 200ms, pause: alice, for: 9s }
  - { when: { event: invoked, on: bob, with: { operation: delete } }, pause: bob, for: 9s }
duration: 40s`);
    expect(firstFailure(running(lingers, plan), OVERLAP).libraryDefect?.id).toBe('curator/expired-lease');
  });
});

describe('an exception for the null path that an executor swallows', () => {
  const inTask: Edit = [
    /while \(true\) holder.takeTurn.*/g,
    'java.util.concurrent.Executors.newSingleThreadExecutor().submit(() -> { $& });',
  ];
  // The second create never arrives either, so no znode is left.
  const lost = (count: number): string =>
    `{ when: { event: invoked, on: bob, with: { operation: create }, count: ${count} }, disconnect: [bob, all] }`;
  const text = readFileSync('scenarios/history/curator/null-path.yaml', 'utf8');
  const plan = planOf(text.replace(/timeline:[^]*(?=duration)/, `timeline: [${lost(1)}, ${lost(2)}]\n`));
  const ownError: Edit = [
    'lock.acquire();',
    'try { $& } catch (RuntimeException e) {\n((Object) null).toString(); }',
  ];

  it.each([
    ['explains the deadline that its task then misses', variant('Mutex', inTask), 'curator/null-path'],
    ['does not excuse an exception of the program', variant('Mutex', inTask, ownError), undefined],
  ])('%s', (_, java, id) => {
    expect(firstFailure(running(java, plan), LATE).libraryDefect?.id).toBe(id);
  });
});

describe('a write that is counted twice', () => {
  it('is named also if its answer has arrived, and a pause has kept the client from reading it', () => {
    const write = '{ event: invoked, on: worker-1, with: { operation: set }, since: 6s, count: 2 }';
    const plan = workers(`timeline: [{ when: ${write}, after: 1ms, pause: worker-1, for: 12s }]`);
    expect(firstFailure(running(program('Counter'), plan), THROWS).libraryDefect?.id).toBe(
      'curator/counted-twice',
    );
  });
});

describe('a holder that ignores the end of its session', () => {
  const deaf: Edit = ['state.isConnected()', 'true'];
  it.each([variant('Mutex', deaf), variant('Leases', deaf)])('is not excused: $main', (java) => {
    const plan = workers('timeline: [{ when: { event: entered }, after: 100ms, expire: that process }]');
    expect(firstFailure(running(java, plan), OVERLAP).libraryDefect).toBeUndefined();
  });
});

describe('a holder whose session is closed while it is cut off', () => {
  const plan = planOf(`ensemble: { servers: 3, tickTime: 2s }
clients: { worker: { count: 2, java: Textbook } }
timeline:
  - { when: { event: entered }, isolate: that process, for: 30s }
  - { when: { event: entered }, after: 170ms, expire: that process }
duration: 40s`);
  const longWork: Edit = ['workMs = 10_000', 'workMs = 20_000'];
  const right = variant('Textbook InterProcessSemaphoreMutex', longWork);
  const deaf = variant('Textbook InterProcessSemaphoreMutex', longWork, ['state.isConnected()', 'true']);

  it('may stay until its client notices the silence', () => expectToHold(running(right, plan), '1'));

  it('is not excused if it stays after that', () => {
    expect(firstFailure(running(deaf, plan), OVERLAP).libraryDefect).toBeUndefined();
  });
});

describe('the bugs of Curator 5.4.0', () => {
  let old: ClientHost;
  beforeAll(async () => void (old = await hostOf('5.4.0')));
  afterAll(() => old.close());
  const downgrades = variant('ReadWrite', [
    'holder.takeTurn(lock.writeLock(), App.WORKERS);',
    `{ lock.writeLock().acquire(); holder.work(App.WORKERS); lock.readLock().acquire(); lock.writeLock().release();
       holder.work(List.of(Sim.name())); lock.readLock().release(); }`,
  ]);

  it.each([
    ['CURATOR-696', 'CURATOR-696', libraryPlan('CURATOR-696')],
    ['CURATOR-621', undefined, running(downgrades, workers())],
  ])('get their own name or none: %s', (_, name, plan) => {
    expect(firstFailure(plan, OVERLAP, old).libraryDefect?.id).toBe(name);
  });
});

describe('the report of a run', () => {
  it('has the title of the defect, and the way around it', async () => {
    const id = 'curator/counted-twice';
    const { seed } = firstFailure(libraryPlan(id), THROWS);
    const words = `run ${id} --class-path ${classes}:${CURATOR['5.9.0']} --seed ${seed}`;
    const { status, stdout } = await zabsimIn({ folder: '.', javaHome: JAVA_25 }, words);
    expect(status).toBe(1);
    expect(unwrapped(stdout)).toContain(`${id}. ${CURATOR_DEFECTS[id].title}`);
    expect(unwrapped(stdout)).toContain(`Next For a workaround, see \`zabsim history ${id}\`.`);
  });
});
