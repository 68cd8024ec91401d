import { clockTime, fromMs, type Micros, micros } from '../../../kernel/time.ts';
import type { Lack, SubjectOutcome } from '../../../model/trace/outcome.ts';
import { type Party, processOf } from '../../../model/trace/party.ts';
import { leastTested } from '../../../model/trace/subjects.ts';
import type { EventOf } from '../../../model/trace/trace-events.ts';
import type { EventHandlers } from '../checker.ts';
import { type Disruption, DISRUPTION_KINDS, Disruptions } from './disruptions.ts';
import { Rivals, type Stay } from './rivals.ts';
import { sectionOverlap } from './rules.ts';
import { decideSections, type LongestOverlap, Section, witnessOf } from './sections.ts';
import { StatedNames } from './stated-names.ts';
import { UnnoticedCloses } from './unnoticed-closes.ts';
import { CodeChecker } from './waits.ts';

interface Visit extends Stay {
  /** How long this client allows another client to be in the section with it. */
  overlap: Micros;
  /** How often the holder has entered again, and not left. */
  reentries: number;
  /** How long this client has shared the section after it may have lost its lock. Several overlaps add up. */
  excused: Micros;
  /** The length of the visit, once it has ended. */
  length?: Micros;
  /** When the fault `stretch` began to hold up its work. */
  stretchedAt?: Micros;
  /** Set while it may finish a stretched step. These overlaps were too long, and count if it makes another step. */
  forgiven?: Overlap[] | undefined;
}

/** An event that may explain why two clients share a section, and the visit (`late`) of the client that it has hit. */
interface Excuse {
  readonly late: Visit;
  readonly disruption: Disruption;
}

/** Two visits to one section at the same time. `late` and `disruption` are copied from the best of its `excuses`. */
interface Overlap extends Excuse {
  readonly first: Visit;
  readonly second: Visit;
  readonly excuses: readonly Excuse[];
}

/** The trace in the evidence starts this long before the first entry, because the fault often comes before it. */
const EVIDENCE_LEAD: Micros = fromMs(1000);

const allowedOverlap = (first: Visit, second: Visit): Micros =>
  micros(Math.max(first.overlap, second.overlap));

/**
 * Promise: the code of at most one client is in a section at a time.
 * Source: the purpose of a lock or an election.
 * Reads: when clients enter and leave sections; their requests, sessions, crashes and pauses; the committed txns.
 * Cost: a pass over the clients for each txn and each visit.
 * Allowed: a holder with a disruption shares the section for the `overlap` that one of the two has named. The time in
 * which either client is paused does not count, nor that in which the holder cannot tell that the fault `expire` has
 * closed its session. A crash ends a visit. A holder may enter again. One whose work has several steps may finish the
 * step that the fault `stretch` has lengthened, because it may check its lock before each step.
 * Planted defects: the wrong recipes in test/reports/api/recipes.
 */
export class MutualExclusion extends CodeChecker {
  readonly name = 'mutual-exclusion';
  readonly #disruptions = new Disruptions(this.context);
  readonly #rivals = new Rivals(this.context);
  readonly #unnoticed = new UnnoticedCloses(this.context);
  readonly #names = new StatedNames('needsNoRival', 'group');
  readonly handlers: EventHandlers = {
    parts: [
      this.#disruptions.handlers,
      this.#rivals.handlers,
      this.#unnoticed.handlers,
      this.#names.handlers,
    ],
    entered: (party, event) => this.#enter(party, event),
    left: (party, { section }) => this.#leave(party, section),
    stretched: (party, event) => this.#onStretched(party, event),
    crashed: (party) => {
      for (const visit of this.#allVisits) if (visit.party === party) this.#end(visit);
      this.#pauses.delete(party);
    },
    settlingBegan: () => {
      for (const open of this.#overlaps.filter((overlap) => this.#isCounted(overlap)))
        this.#section(open.late.section).whyUntested ??=
          `two clients were still in \`${open.late.section}\` when the run ended; make the run longer`;
      for (const visit of this.#allVisits) this.#end(visit);
    },
    paused: (party) => {
      this.#countTime();
      this.#pauses.set(party, { from: this.now, to: micros(Infinity) });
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
  #countedUntil = micros(0);
  /** For each section, the longest time for which two clients shared it as the option `overlap` allows. */
  readonly #longest = new Map<string, Overlap>();
  /** The last pause of each client. */
  readonly #pauses = new Map<Party, { readonly from: Micros; readonly to: Micros }>();
  /** For each client, when the servers last expired one of its sessions. */
  readonly #expired = new Map<Party, Micros>();

  get subjects(): readonly SubjectOutcome[] {
    return this.#names.subjectsOf([...this.#sections.values()], (sections) =>
      decideSections(sections, this.#longestIn(sections), this.#rivals.hasAnyWaited),
    );
  }

  get notTested(): string | undefined {
    return leastTested(this.subjects)?.why;
  }

  get lacks(): Lack | undefined {
    return leastTested(this.subjects)?.lacks;
  }

  get witness(): string | undefined {
    const sections = [...this.#sections.values()];
    return witnessOf(sections, this.#longestIn(sections));
  }

  #longestIn(sections: readonly Section[]): LongestOverlap | undefined {
    const [longest] = sections
      .flatMap(({ name }) => this.#longest.get(name) ?? [])
      .sort((a, b) => b.late.excused - a.late.excused);
    if (longest === undefined) return undefined;
    const { late, disruption } = longest;
    return {
      section: late.section,
      text: `${clockTime(late.excused)}, of ${this.context.plainNameOf(late.party)} after ${disruption.what}`,
      coversAllWork: this.#coversAllWork(longest),
    };
  }

  #coversAllWork({ first, second, late }: Overlap): boolean {
    const { longestStay } = this.#section(late.section);
    if (late.length !== longestStay) return false;
    return longestStay <= allowedOverlap(first, second);
  }

  get #allVisits(): readonly Visit[] {
    return [...this.#visits.values()].flat();
  }

  #section(name: string): Section {
    return this.#sections.getOrInsertComputed(name, () => new Section(name));
  }

  #enter(party: Party, { section: name, overlapMs, isOtherThread }: EventOf<'entered'>): void {
    this.#countTime();
    const paths = this.#rivals.pathsOf(party);
    const visit = {
      party,
      section: name,
      since: this.now,
      paths,
      overlap: fromMs(overlapMs),
      excused: micros(0),
      reentries: 0,
    };
    const holders = this.#visits.get(name) ?? [];
    const section = this.#section(name);
    section.clients.add(party);
    section.entries++;
    section.hasUnseenClient ||= !this.context.hasCode(party);
    const hasWaited = this.#rivals.onEntered(visit, holders);
    if (hasWaited) section.handovers++;
    // The duration of the run is not known in advance for a program that reports over HTTP.
    if (this.context.hasCode(party) && overlapMs >= this.context.plan.durationMs)
      section.whyUntested = `the overlap of \`${name}\` lasts for the whole run; shorten it, or make the run longer`;
    const own = isOtherThread ? undefined : holders.findLast((holder) => holder.party === party);
    if (own !== undefined) return this.#reenter(own, visit, hasWaited && holders.length === 1);
    this.#visits.set(name, [...holders, visit]);
    if (holders.length === 0) this.pass();
    for (const holder of holders) this.#meet(holder, visit);
  }

  /**
   * Handles a holder that enters again. Its visit goes on, so it gains no more time for an overlap. Only a holder that
   * has won the section back from another client begins a new visit, whose overlap is counted from zero.
   */
  #reenter(own: Visit, again: Visit, hasWonBack: boolean): void {
    own.reentries++;
    own.overlap = micros(Math.max(own.overlap, again.overlap));
    if (!hasWonBack) return;
    this.#end(own);
    this.#visits.set(own.section, [{ ...again, overlap: own.overlap, reentries: own.reentries }]);
  }

  #leave(party: Party, section: string): void {
    const visit = this.#visits.get(section)?.find((open) => open.party === party);
    if (visit === undefined) return;
    if (visit.reentries > 0) visit.reentries--;
    else this.#end(visit);
  }

  #onStretched(party: Party, { section, stage, isExcused }: EventOf<'stretched'>): void {
    const visit = this.#visits.get(section)?.find((open) => open.party === party);
    if (visit === undefined || stage === 'ends') return;
    const { forgiven = [] } = visit;
    visit.stretchedAt ??= this.now;
    visit.forgiven = isExcused ? forgiven : undefined;
    if (!isExcused) for (const overlap of forgiven) this.#judge(overlap);
  }

  /** Handles the start of an overlap. Either client may be the disrupted one: a lock can be lost before entering. */
  #meet(first: Visit, second: Visit): void {
    const allowed = allowedOverlap(first, second);
    if (allowed === 0) return this.#accuse(first, second);
    const excuses = [first, second].flatMap((late) =>
      this.#disruptions.excusing(late, allowed).map((disruption) => ({ late, disruption })),
    );
    const [best] = DISRUPTION_KINDS.flatMap((kind) =>
      excuses.filter(({ disruption }) => disruption.kind === kind),
    );
    if (best === undefined) this.#accuse(first, second);
    else this.#overlaps = [...this.#overlaps, { ...best, first, second, excuses }];
  }

  #isCounted({ first, second }: Overlap): boolean {
    return [first, second].every(({ party }) => this.#pauses.get(party)?.to !== Infinity);
  }

  /** Adds the elapsed time to `excused` of the disrupted visits. Call it before an overlap or pause begins or ends. */
  #countTime(): void {
    const running = this.#overlaps.filter((overlap) => this.#isCounted(overlap));
    for (const visit of new Set(running.map(({ late }) => late)))
      visit.excused = micros(
        visit.excused +
          (this.now - this.#countedUntil - this.#unnoticed.timeOf(visit.party, this.#countedUntil)),
      );
    this.#countedUntil = this.now;
  }

  #end(visit: Visit): void {
    this.#countTime();
    const ended = this.#overlaps.filter(({ first, second }) => first === visit || second === visit);
    for (const overlap of ended) this.#judge(overlap);
    this.#overlaps = this.#overlaps.filter((overlap) => !ended.includes(overlap));
    this.#visits.set(visit.section, this.#visits.get(visit.section)?.filter((open) => open !== visit) ?? []);
    const section = this.#section(visit.section);
    visit.length = micros(this.now - visit.since);
    section.longestStay = micros(Math.max(section.longestStay, visit.length));
    this.#rivals.onLeft(visit);
  }

  #judge(overlap: Overlap): void {
    const { first, second, late } = overlap;
    const isTooLong = late.excused > allowedOverlap(first, second);
    if (isTooLong && late.forgiven !== undefined) late.forgiven.push(overlap);
    else if (isTooLong) this.#accuse(first, second, { wasExcused: true });
    else if (this.#isIgnored(overlap)) this.#accuse(first, second, { wasBypassed: true });
    else if (late.excused > (this.#longest.get(late.section)?.late.excused ?? 0))
      this.#longest.set(late.section, overlap);
  }

  #isIgnored({ first, second, excuses }: Overlap): boolean {
    return excuses.every(({ late, disruption }) =>
      this.#disruptions.isIgnored(disruption, late, (late === first ? second : first).party),
    );
  }

  #accuse(first: Visit, second: Visit, { wasExcused = false, wasBypassed = false } = {}): void {
    this.#section(first.section).isBroken = true;
    const expiredAt = this.#expired.get(first.party);
    const pause = this.#pauses.get(first.party);
    this.fail(
      { from: micros(first.since - EVIDENCE_LEAD), parties: [...new Set([first.party, second.party])] },
      sectionOverlap.with({
        section: first.section,
        first,
        second,
        allowed: allowedOverlap(first, second),
        wasExcused,
        wasBypassed,
        until: this.now,
        stretchedAt: first.stretchedAt,
        pause: pause !== undefined && pause.from >= first.since ? pause : undefined,
        expiredAt: expiredAt !== undefined && expiredAt >= first.since ? expiredAt : undefined,
      }),
    );
  }
}
