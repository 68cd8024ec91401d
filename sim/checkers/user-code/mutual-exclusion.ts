import { getOrAdd } from '../../kernel/get-or-add.ts';
import { counted } from '../../kernel/numbers.ts';
import { clockTime, fromMs, type Micros } from '../../kernel/time.ts';
import type { Lack } from '../../trace/outcome.ts';
import { type Party, processOf } from '../../trace/party.ts';
import type { EventOf } from '../../trace/trace-events.ts';
import type { EventHandlers } from '../checker.ts';
import { type Doubt, DOUBT_KINDS, Doubts } from './doubts.ts';
import { Rivals, type Stay } from './rivals.ts';
import { sectionOverlap } from './rules.ts';
import { CodeChecker } from './waits.ts';

interface Visit extends Stay {
  /** How long this client allows another client to be in the section with it. */
  readonly overlap: Micros;
  /** How long it has been excused so far. Many short visits of others add up. */
  excused: Micros;
  /** How long it took, once it has ended. */
  length?: Micros;
}

/** A doubt of the `late` one of two visits. */
interface Excuse {
  readonly late: Visit;
  readonly doubt: Doubt;
}

/** Two visits at the same time, with the most telling of their excuses. */
interface Overlap extends Excuse {
  readonly first: Visit;
  readonly second: Visit;
  readonly excuses: readonly Excuse[];
}

class Section {
  readonly clients = new Set<Party>();
  entries = 0;
  /** The entries for which a client had to wait for another one. */
  handovers = 0;
  longestStay: Micros = 0;
}

/** Why the run is no test. */
interface Gap {
  readonly why: string;
  readonly lacks?: Lack | undefined;
}

/** The trace in the evidence starts this long before the first entry, because the fault often comes before it. */
const EVIDENCE_LEAD: Micros = fromMs(1000);

const allowedOverlap = (first: Visit, second: Visit): Micros => Math.max(first.overlap, second.overlap);

/**
 * Promise: the code of at most one client is in a section at a time.
 * Source: the purpose of a lock or an election.
 * Reads: when clients enter and leave sections; their requests, sessions, crashes and pauses; the committed txns.
 * Cost: a pass over the clients for each txn and each visit.
 * Allowed: a holder with a doubt shares the section for the `overlap` that one of the two has named. The time in which
 * either client is paused does not count. A crash ends a visit.
 * Planted defects: the wrong recipes in test/reports/api/recipes.
 */
export class MutualExclusion extends CodeChecker {
  readonly name = 'mutual-exclusion';
  readonly #doubts = new Doubts(this.context);
  readonly #rivals = new Rivals(this.context);
  readonly handlers: EventHandlers = {
    parts: [this.#doubts.handlers, this.#rivals.handlers],
    entered: (party, event) => this.#enter(party, event),
    left: (party, { section }) => {
      const visit = this.#visits.get(section)?.find((open) => open.party === party);
      if (visit !== undefined) this.#end(visit);
    },
    crashed: (party) => {
      for (const visit of this.#allVisits) if (visit.party === party) this.#end(visit);
      this.#pauses.delete(party);
    },
    settlingBegan: () => {
      const [open] = this.#overlaps.filter((overlap) => this.#isCounted(overlap));
      if (open !== undefined)
        this.#withoutEnd ??= `two clients were still in \`${open.late.section}\` when the run ended; make the run longer`;
      for (const visit of this.#allVisits) this.#end(visit);
    },
    paused: (party) => {
      this.#countTime();
      this.#pauses.set(party, { from: this.now, to: Infinity });
    },
    resumed: (party) => {
      this.#countTime();
      const pause = this.#pauses.get(party);
      if (pause !== undefined) this.#pauses.set(party, { ...pause, to: this.now });
    },
    sessionExpired: (_party, { sessionId }) => {
      const owner = this.context.clients.ownerOf(sessionId);
      if (owner !== undefined) this.#expired.set(processOf(owner), this.now);
    },
  };
  readonly #sections = new Map<string, Section>();
  /** The open visits, by section. */
  readonly #visits = new Map<string, readonly Visit[]>();
  #overlaps: readonly Overlap[] = [];
  #countedUntil: Micros = 0;
  #longest: Overlap | undefined;
  /** Describes an excuse whose end the run cannot show. */
  #withoutEnd: string | undefined;
  /** The last pause of each client. */
  readonly #pauses = new Map<Party, { readonly from: Micros; readonly to: Micros }>();
  /** For each client, when the servers last expired one of its sessions. */
  readonly #expired = new Map<Party, Micros>();

  get notTested(): string | undefined {
    return this.#gap?.why;
  }

  get lacks(): Lack | undefined {
    return this.#gap?.lacks;
  }

  get witness(): string | undefined {
    const tested = [...this.#sections].find(([, section]) => this.#isTested(section));
    if (tested === undefined) return undefined;
    const [name, { clients, entries, handovers }] = tested;
    const waits = handovers === 0 ? '' : `, ${counted(handovers, 'time')} after waiting for another`;
    const visits = `${clients.size} clients entered \`${name}\` ${entries} times${waits}`;
    if (this.#longest === undefined) return visits;
    const { late, doubt } = this.#longest;
    return `${visits}; the longest overlap was ${clockTime(late.excused)}, of ${this.context.plainNameOf(late.party)} after ${doubt.what}`;
  }

  /** The requests of a program that reports over HTTP are not known, so two clients have to be enough for it. */
  #isTested({ clients, handovers }: Section): boolean {
    if (handovers > 0) return true;
    if (clients.size < 2) return false;
    return [...clients].some((party) => !this.context.hasCode(party));
  }

  get #gap(): Gap | undefined {
    if (this.#withoutEnd !== undefined) return { why: this.#withoutEnd };
    if (this.#longest !== undefined && this.#coversAllWork(this.#longest))
      return {
        why: `two clients were in \`${this.#longest.late.section}\`, but its overlap is longer than every stay; shorten the overlap`,
      };
    const sections = [...this.#sections];
    const [empty] = sections.find(([, { longestStay }]) => longestStay === 0) ?? [];
    if (empty !== undefined)
      return { why: `no stay in \`${empty}\` took any time; sleep between enter and leave` };
    if (this.witness !== undefined) return undefined;
    const best = sections.find(([, { clients }]) => clients.size > 1) ?? sections[0];
    if (best === undefined) return undefined;
    const [name, { clients }] = best;
    if (clients.size > 1)
      return {
        why: `no client had to wait in ZooKeeper for another one to leave \`${name}\`; let them want it at the same time`,
        lacks: 'meeting',
      };
    return {
      why: `only one client entered \`${name}\`; let another one enter a section of the same name, if need be after a fault`,
      lacks: this.#rivals.hasAnyWaited ? 'rival' : undefined,
    };
  }

  /** The late holder has not cut its stay short, and no stay could have used the overlap up. */
  #coversAllWork({ first, second, late }: Overlap): boolean {
    const { longestStay } = this.#section(late.section);
    if (late.length !== longestStay) return false;
    return longestStay <= allowedOverlap(first, second);
  }

  get #allVisits(): readonly Visit[] {
    return [...this.#visits.values()].flat();
  }

  #section(name: string): Section {
    return getOrAdd(this.#sections, name, () => new Section());
  }

  #enter(party: Party, { section: name, overlapMs }: EventOf<'entered'>): void {
    this.#countTime();
    const paths = this.#rivals.pathsOf(party);
    const visit = { party, section: name, since: this.now, paths, overlap: fromMs(overlapMs), excused: 0 };
    const holders = this.#visits.get(name) ?? [];
    this.#visits.set(name, [...holders, visit]);
    const section = this.#section(name);
    section.clients.add(party);
    section.entries++;
    if (this.#rivals.onEntered(visit, holders)) section.handovers++;
    // The plan of a program that reports over HTTP gets its duration only afterwards.
    if (this.context.hasCode(party) && overlapMs >= this.context.plan.durationMs)
      this.#withoutEnd = `the overlap of \`${name}\` lasts for the whole run; shorten it, or make the run longer`;
    if (holders.length === 0) this.pass();
    for (const holder of holders) this.#meet(holder, visit);
  }

  /** The second may be the late one, because a client can lose its lock before it enters. */
  #meet(first: Visit, second: Visit): void {
    const allowed = allowedOverlap(first, second);
    if (allowed === 0) return this.#accuse(first, second);
    const excuses = [first, second].flatMap((late) =>
      this.#doubts.excusing(late, allowed).map((doubt) => ({ late, doubt })),
    );
    const [best] = DOUBT_KINDS.flatMap((kind) => excuses.filter(({ doubt }) => doubt.kind === kind));
    if (best === undefined) this.#accuse(first, second);
    else this.#overlaps = [...this.#overlaps, { ...best, first, second, excuses }];
  }

  #isCounted({ first, second }: Overlap): boolean {
    return [first, second].every(({ party }) => this.#pauses.get(party)?.to !== Infinity);
  }

  /** Has to be called before an overlap or a pause begins or ends. */
  #countTime(): void {
    const running = this.#overlaps.filter((overlap) => this.#isCounted(overlap));
    for (const visit of new Set(running.map(({ late }) => late)))
      visit.excused += this.now - this.#countedUntil;
    this.#countedUntil = this.now;
  }

  #end(visit: Visit): void {
    this.#countTime();
    const ended = this.#overlaps.filter(({ first, second }) => first === visit || second === visit);
    for (const overlap of ended) this.#judge(overlap);
    this.#overlaps = this.#overlaps.filter((overlap) => !ended.includes(overlap));
    this.#visits.set(visit.section, this.#visits.get(visit.section)?.filter((open) => open !== visit) ?? []);
    const section = this.#section(visit.section);
    visit.length = this.now - visit.since;
    section.longestStay = Math.max(section.longestStay, visit.length);
    this.#rivals.onLeft(visit);
  }

  #judge(overlap: Overlap): void {
    const { first, second, late } = overlap;
    if (late.excused > allowedOverlap(first, second)) this.#accuse(first, second, { wasExcused: true });
    else if (this.#isIgnored(overlap)) this.#accuse(first, second);
    else if (late.excused > (this.#longest?.late.excused ?? 0)) this.#longest = overlap;
  }

  #isIgnored({ first, second, excuses }: Overlap): boolean {
    return excuses.every(({ late, doubt }) =>
      this.#doubts.isIgnored(doubt, late, (late === first ? second : first).party),
    );
  }

  #accuse(first: Visit, second: Visit, { wasExcused = false } = {}): void {
    const expiredAt = this.#expired.get(first.party);
    const pause = this.#pauses.get(first.party);
    this.fail(
      { from: first.since - EVIDENCE_LEAD, parties: [...new Set([first.party, second.party])] },
      sectionOverlap.with({
        section: first.section,
        first,
        second,
        allowed: allowedOverlap(first, second),
        wasExcused,
        until: this.now,
        pause: pause !== undefined && pause.from >= first.since ? pause : undefined,
        expiredAt: expiredAt !== undefined && expiredAt >= first.since ? expiredAt : undefined,
      }),
    );
  }
}
