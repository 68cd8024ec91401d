import { Reason } from '../../../../protocol/reasons.ts';
import { NO_TXNS } from '../../../../protocol/zxid.ts';
import { changesMembers } from '../../../model/catalogues/zoo-cfg-change.ts';
import { listed } from '../../../kernel/numbers.ts';
import { clockTime, type Micros, micros } from '../../../kernel/time.ts';
import { valuesOf } from '../../../model/plan/plan-settings.ts';
import { allFaults, type RunPlan } from '../../../model/plan/plan.ts';
import { type Party, partySid, serverParty } from '../../../model/trace/party.ts';
import { type EventHandlers, PromiseChecker } from '../checker.ts';
import { MAJORITY_PROMISE } from '../promise-names.ts';
import type { Violation } from '../rule.ts';
import type { CheckerContext } from '../state/context.ts';
import { allOf } from '../trace-reader.ts';
import { bySlowestClock, type Deadline } from './deadline.ts';
import { HealthyService } from './healthy-service.ts';
import * as rules from './majority-serves.rules.ts';
import type { Stalls } from './stalls/stalls.ts';

/** What this checker needs from the simulation because the trace does not show it. All values are current ones. */
export interface Health {
  /** Servers that run, and that no fault disturbs or separates. */
  readonly healthy: readonly Party[];
  /** How many events the run has processed so far. */
  readonly events: number;
  /** Starts to count the time in which these servers, their disks and their links have no work in progress. */
  watch(servers: readonly Party[]): Deadline;
  unwatch(): void;
  /** Makes network, disks and threads fast, to rule out overload. */
  hurry(): void;
}

/** Whether the scenario asks for `majority-serves`, so that the run has to test it. */
export const asksForMajority = (plan: RunPlan): boolean =>
  allFaults(plan).some(({ fault }) => fault.kind === 'healOnly') ||
  (plan.ownChecks?.includes(MAJORITY_PROMISE) !== true &&
    plan.expectations.some((one) => one.kind === 'promise' && one.promise === MAJORITY_PROMISE));

export const endsEarly = (plan: RunPlan): boolean =>
  allFaults(plan).some(({ fault }) => fault.kind === 'healOnly' && fault.endsEarly);

type Limits = Readonly<Record<'tickTime' | 'initLimit' | 'syncLimit', number>>;

/** The length of one attempt to form a quorum, in which each timeout of a leader and its learners can expire once. */
export const attemptMs = ({ tickTime, initLimit, syncLimit }: Limits): number =>
  (initLimit + syncLimit) * tickTime;

/**
 * How many attempts the healthy servers get: three, and four more for each unhealthy voter. Such a voter may be the
 * leader that is lost, and may then win three elections without being able to lead.
 */
export const attemptsFor = (sickVoters: number): number => 3 + 4 * sickVoters;

function limitsOf(plan: RunPlan): Limits {
  const greatest = (name: keyof Limits): number => Math.max(...valuesOf(plan, name));
  return {
    tickTime: greatest('tickTime'),
    initLimit: greatest('initLimit'),
    syncLimit: greatest('syncLimit'),
  };
}

export const attemptsMs = (plan: RunPlan, sickVoters: number): number =>
  attemptsFor(sickVoters) * attemptMs(limitsOf(plan));

/**
 * Limits the events of a run with `endsEarly`, because a faulty server may send without a pause. If a limit is reached,
 * the promise is not tested.
 */
const MAX_EVENTS = { inService: 10_000, outOfService: 300_000 };

/** A stretch of time in which the same set of healthy servers is checked. */
interface Period {
  readonly healthy: readonly Party[];
  readonly since: Micros;
  interruption?: Interruption | undefined;
}

/** A gap in service. It begins when a healthy server is stuck or does not serve, and ends once all serve steadily. */
interface Interruption {
  readonly since: Micros;
  readonly deadline: Deadline;
  /** `Deadline.quiet` at the last event, and the part of that time in which servers did more than wait for votes. */
  quiet: Micros;
  inAttempts: Micros;
  waitsForVotes: boolean;
  /** The healthy servers that have begun to serve at least once during this interruption. */
  readonly served: Set<Party>;
  /** By candidate: how often a healthy server has chosen it. */
  readonly wins: Map<Party, number>;
}

/**
 * Promise: while a quorum of voters is healthy and connected, it gets a leader and keeps committing, and each healthy
 * member serves, whatever faults the other servers have. A server is healthy if it runs, and no fault strikes it or
 * its links to the other healthy ones. An attempt takes initLimit + syncLimit ticks, and service counts once it has
 * lasted for that long. The healthy servers get three attempts, and four more for each sick voter. While they only
 * wait for votes, they get `settling` on top. Only time counts in which their own disks, threads and links owe
 * nothing. A server that falls sick gives the others a new deadline.
 * Source: ZooKeeper's administrator's guide, which says that the service is available while a majority is up.
 * Reads: which servers serve, proposals and applied txns, heartbeats; from the simulation, whom the faults disturb.
 * Cost: a look at each healthy server for each heartbeat. Runs that are shorter than the deadline pay nothing.
 * Allowed: nothing. Where ZooKeeper cannot promise service, the promise is not tested.
 * Not looked at:
 * - A sick leader that still trades heartbeats with a quorum. It may be slow, commit nothing because its disk hangs, or
 *   be cut off from a healthy server. By design, ZooKeeper replaces only a leader that is silent or has no quorum.
 * - Runs with `dns`, and runs from their first change of the members on.
 * - Healthy servers whose own disks, threads or links are so slow that a timeout may ring. After `healOnly` with
 *   `endsEarly`, Zabsim makes them fast and gives them the deadline again.
 * - A leader that is lost less often than once in initLimit + syncLimit ticks, and a request that is never proposed.
 * Planted defects: 'election waits for followers', 'election waits for leaders', 'joining needs all to agree',
 * 'commits wait for a late follower', 'learners wait for ever', 'no leader counts as hung'.
 */
export class MajorityServes extends PromiseChecker {
  readonly name = MAJORITY_PROMISE;
  readonly handlers: EventHandlers;
  witness: string | undefined;
  /** After `healOnly` with `endsEarly`: the promise is decided, or cannot be decided any more. */
  endsFaultPhase = false;
  readonly #stalls: Stalls;
  readonly #health: Health;
  readonly #service: HealthyService;
  /** How long service must last to count as steady: initLimit + syncLimit ticks. */
  readonly #steady: Micros;
  #period: Period | undefined;
  /** Whether the healthy servers may have changed since the last event. */
  #isStale = true;
  #isOver = false;
  #isHurried = false;
  #whyNot: string | undefined;
  /** Whether an interruption was excused or outlasted the run. Earlier service then does not prove the promise. */
  #hasUndecidedInterruption = false;
  /** How many events the run had taken at `healOnly` with `endsEarly`. */
  #eventsBefore: number | undefined;

  constructor(context: CheckerContext, stalls: Stalls, health: Health) {
    super(context);
    const { plan } = context;
    const limits = limitsOf(plan);
    this.#stalls = stalls;
    this.#health = health;
    this.#steady = bySlowestClock(plan, attemptMs(limits));
    this.#service = new HealthyService(context, bySlowestClock(plan, limits.syncLimit * limits.tickTime));
    this.handlers = allOf(this.#service.handlers, this.#ownHandlers());
    if (plan.dns !== undefined) this.#stop('Zabsim cannot tell who is connected while names may be stale');
  }

  get notTested(): string | undefined {
    const isOpen = this.checked === 0 || this.#hasUndecidedInterruption;
    return isOpen && asksForMajority(this.context.plan) ? this.#whyNot : undefined;
  }

  #ownHandlers(): EventHandlers {
    const review = (): void => this.#review();
    const onChange = (): void => this.#onHealthChanged();
    return {
      fault: (_party, { text }) => {
        const fault = this.context.faults.get(text);
        if (fault !== undefined && changesMembers(fault)) this.#stop(OTHER_MEMBERS);
        if (fault?.kind === 'healOnly') this.#onHealOnly(fault.endsEarly);
        else onChange();
      },
      faultEnded: onChange,
      started: onChange,
      crashed: (party) => this.#onHealthChanged(party),
      exited: (party) => this.#onExited(party),
      proposed: (_party, { txn }) => {
        if (txn.body.type === 'reconfig') this.#stop(OTHER_MEMBERS);
      },
      roundStarted: (party) => this.#interruptionOf(party)?.deadline.onAttempt(party),
      elected: (party, { leader }) => {
        const wins = this.#interruptionOf(party)?.wins;
        wins?.set(serverParty(leader), (wins.get(serverParty(leader)) ?? 0) + 1);
      },
      state: review,
      serving: review,
      stoppedServing: (_party, { reason }) => {
        // A leader whose zxids are used up has to step down, and has served until then.
        if (reason === Reason.ZXID_ROLLOVER && this.#period !== undefined) this.#begin(this.#period.healthy);
        review();
      },
      // Servers that are stuck may send nothing at all, but their clients do.
      packets: ['PING', 'notification', 'connectRequest'],
      delivered: review,
      settlingBegan: () => {
        review();
        this.#stop(this.#whyNot ?? this.#whyUndecided);
      },
    };
  }

  // ------------------------------------------------------------------------------------- who is healthy

  /**
   * If a server becomes unhealthy, the others get a new deadline. A server that recovers is checked again only after
   * the others have served, because a crash loop would otherwise put the deadline off for ever.
   */
  #onHealthChanged(down?: Party): void {
    this.#isStale = true;
    const before = this.#period?.healthy;
    if (before === undefined) return;
    const { healthy } = this.#health;
    const left = before.filter((server) => server !== down && healthy.includes(server));
    if (left.length < before.length) this.#begin(left);
  }

  /** Nobody starts a server that exits, so the others may never be a quorum again. */
  #onExited(server: Party): void {
    const hadQuorum = this.#period !== undefined;
    this.#onHealthChanged(server);
    if (hadQuorum && this.#period === undefined) this.#decide();
  }

  #onHealOnly(endsEarly: boolean): void {
    if (endsEarly) this.#eventsBefore = this.#health.events;
    // A scenario with `healOnly` tests only the time after that fault, so earlier results are dropped.
    if (!this.#isOver) [this.checked, this.#whyNot, this.#hasUndecidedInterruption] = [0, undefined, false];
    this.#isStale = true;
    this.#begin([]);
    if (this.#isOver) this.#decide();
  }

  #begin(healthy: readonly Party[]): void {
    if (this.#period?.interruption !== undefined) this.#health.unwatch();
    const isQuorum = this.context.quorums.containsQuorum(healthy.map(partySid));
    this.#period = isQuorum && !this.#isOver ? { healthy, since: this.now } : undefined;
  }

  /** Begins a period with all healthy servers, except those with `joins`, which only a reconfig makes members. */
  #beginWithAll(): void {
    const { servers } = this.context.plan.ensemble;
    const joining = servers.filter(({ joins }) => joins === true).map(({ sid }) => serverParty(sid));
    this.#isStale = false;
    this.#begin(this.#health.healthy.filter((server) => !joining.includes(server)));
  }

  get #whyUndecided(): string {
    if (this.#period === undefined) return 'the healthy servers were no quorum';
    const { interruption } = this.#period;
    return interruption === undefined
      ? 'no healthy quorum committed a txn and kept its leader for initLimit + syncLimit ticks'
      : `the healthy servers had not served steadily since ${clockTime(interruption.since)}, but \`duration\` ended before their deadline`;
  }

  #stop(whyNot: string | undefined): void {
    if (this.#isOver) return;
    this.#whyNot = whyNot;
    this.#hasUndecidedInterruption ||=
      this.now - (this.#period?.interruption?.since ?? this.now) >= this.#steady && !this.#isWell;
    this.#isOver = true;
    this.#begin([]);
    this.#decide();
  }

  #decide(): void {
    this.endsFaultPhase = this.#eventsBefore !== undefined;
  }

  // ------------------------------------------------------------------------------------- whether they serve

  #review(): void {
    if (this.#period === undefined && this.#isStale && !this.#isOver) this.#beginWithAll();
    const period = this.#period;
    const isWell = this.#isWell;
    const events = this.#health.events - (this.#eventsBefore ?? Infinity);
    if (events > MAX_EVENTS[isWell ? 'inService' : 'outOfService'])
      this.#stop('the run reached its limit of events');
    if (period === undefined || this.#isOver) return;
    if (!isWell) period.interruption ??= this.#beginInterruption(period);
    if (period.interruption !== undefined) this.#count(period, period.interruption);
    if (isWell) this.#whileWell(period);
    else if (period.interruption !== undefined) this.#whileInterrupted(period, period.interruption);
  }

  get #isWell(): boolean {
    const { healthy = [] } = this.#period ?? {};
    const isServed = healthy.length > 0 && this.#service.servedSince(healthy) !== undefined;
    return isServed && this.#service.stuck(healthy).length === 0;
  }

  #whileWell(period: Period): void {
    const since = micros(Math.max(period.since, this.#service.servedSince(period.healthy) ?? this.now));
    if (this.now - since < this.#steady) return;
    if (this.#service.haveApplied(period.healthy, since)) {
      const names = listed(period.healthy.map((server) => this.context.plainNameOf(server)));
      this.witness = `${names} served and committed from ${clockTime(since)} to ${clockTime(this.now)}`;
      this.pass();
      this.#decide();
    } else if (period.interruption === undefined && !this.#isStale) return;
    this.#beginWithAll();
  }

  #interruptionOf(server: Party): Interruption | undefined {
    return this.#period?.healthy.includes(server) === true ? this.#period.interruption : undefined;
  }

  #beginInterruption({ healthy }: Period): Interruption {
    this.#stalls.beginAgain();
    const deadline = this.#health.watch(healthy);
    return {
      since: this.now,
      deadline,
      quiet: micros(0),
      inAttempts: micros(0),
      waitsForVotes: true,
      served: new Set(),
      wins: new Map(),
    };
  }

  #count({ healthy }: Period, interruption: Interruption): void {
    const { quiet } = interruption.deadline;
    if (!interruption.waitsForVotes)
      interruption.inAttempts = micros(interruption.inAttempts + (quiet - interruption.quiet));
    interruption.quiet = quiet;
    interruption.waitsForVotes = this.#service.waitsForVotes(healthy);
    for (const server of healthy)
      if ((this.context.servers.service(server)?.since ?? -1) >= interruption.since)
        interruption.served.add(server);
  }

  #whileInterrupted(period: Period, interruption: Interruption): void {
    const { plan, quorums } = this.context;
    const leader =
      this.now - interruption.since >= this.#steady
        ? this.#service.steadyLeader(micros(this.now - this.#steady))
        : undefined;
    if (leader !== undefined && !period.healthy.includes(leader))
      return this.#excuse(
        `${this.context.plainNameOf(leader)} was not healthy, but it stayed the leader of a quorum`,
      );
    const sickVoters = quorums.voters.filter((sid) => !period.healthy.includes(serverParty(sid))).length;
    const attempts = attemptsFor(sickVoters) * this.#steady;
    if (interruption.deadline.wasSlow && !this.#isHurried) {
      if (this.now - interruption.since >= attempts) this.#onOverload(period);
    } else if (
      interruption.inAttempts >= attempts ||
      interruption.quiet >= attempts + bySlowestClock(plan, plan.settlingMs)
    )
      this.#failWith(period, interruption);
  }

  #onOverload(period: Period): void {
    if (this.#eventsBefore === undefined) return this.#excuse('the healthy servers were overloaded');
    this.#isHurried = true;
    this.#health.hurry();
    this.#begin(period.healthy);
  }

  #excuse(whyNot: string): void {
    this.#whyNot = whyNot;
    this.#hasUndecidedInterruption = true;
    this.#decide();
    this.#beginWithAll();
  }

  #failWith({ healthy }: Period, interruption: Interruption): void {
    const servers = this.context.plan.ensemble.servers.map(({ sid }) => sid);
    const states = healthy.map((server) => {
      const service = this.context.servers.service(server);
      const lastZxid = service?.lastZxid ?? NO_TXNS;
      return { sid: partySid(server), absence: undefined, serving: service !== undefined, lastZxid };
    });
    this.fail(
      { from: interruption.since, parties: servers.map(serverParty) },
      this.#violationOf(healthy, interruption),
      ...this.#stalls.ofServers(states),
    );
    this.#stop(this.#whyNot);
  }

  #violationOf(healthy: readonly Party[], { since, served, wins }: Interruption): Violation {
    const [most] = [...wins].toSorted(([, a], [, b]) => b - a);
    const winner = most && { server: most[0], times: most[1] };
    const facts = { healthy, since, at: this.now, winner };
    const stuck = this.#service.stuck(healthy);
    const lacking = this.#service.absent(healthy).filter((server) => !served.has(server));
    if (lacking.length === healthy.length) return rules.noService.with({ ...facts, lacking });
    if (lacking.length > 0) return rules.memberLeftOut.with({ ...facts, lacking });
    if (stuck.length > 0) return rules.nothingCommitted.with({ ...facts, lacking: stuck });
    return rules.leaderLostAgainAndAgain.with({ ...facts, lacking });
  }
}

const OTHER_MEMBERS = 'the members have changed';
