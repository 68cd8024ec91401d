import { addTo, type Multimap, removeFrom } from '../../../protocol/multimap.ts';
import type { Party } from '../../model/trace/party.ts';
import { Link, type LinkContext } from './link.ts';

/** The links from each sender to each receiver, except from a party to itself. The lists must not change. */
export type LinkSet = readonly [senders: readonly Party[], receivers: readonly Party[]];

/** A change that is in force on some links. See `Links.affect`. */
export interface LinkEffect {
  /** Undoes the change on the links that pass this test, and keeps it from such links in the future. */
  endOn(test: (link: Link) => boolean): void;
  end(): void;
}

/** Tells what to do to the links of a set that are created later. */
interface Rule {
  /** A later rule has a higher number. */
  readonly number: number;
  readonly set: LinkSet;
  readonly apply: (link: Link) => void;
}

/**
 * The links of a network. A link is created, with its opposite, when it's first needed, and then gets the faults that
 * are in force. So isolating 3,000 clients touches the few thousand links that they use, and not all nine million.
 */
export class Links {
  readonly #context: LinkContext;
  readonly #bySender = new Map<Party, Map<Party, Link>>();
  /** Each rule is listed under the parties on the shorter side of its set. */
  readonly #rules: Multimap<Party, Rule> = new Map();
  #ruleCount = 0;

  constructor(context: LinkContext) {
    this.#context = context;
  }

  get(from: Party, to: Party): Link {
    return this.#bySender.get(from)?.get(to) ?? this.#addBoth(from, to);
  }

  /** The links of these sets that have been created, in the order of the sets, their senders and their receivers. */
  existingIn(sets: readonly LinkSet[]): readonly Link[] {
    return sets.flatMap((set) => {
      const senders = positionsIn(set[0]);
      const receivers = positionsIn(set[1]);
      const isBySender = shorterSide(set) === set[0];
      const position = ({ from, to }: Link): number =>
        (senders.get(from) ?? 0) * receivers.size + (receivers.get(to) ?? 0);
      return shorterSide(set)
        .flatMap((party) => [...(this.#bySender.get(party)?.values() ?? [])])
        .map((link) => (isBySender ? link : this.get(link.to, link.from)))
        .filter((link) => contains(set, link))
        .sort((a, b) => position(a) - position(b));
    });
  }

  /**
   * Calls `begin` for each link of the sets: now for those that exist, and for the others when they are created.
   * `begin` returns how to undo what it did. A link that is in two of the sets gets two calls.
   */
  affect(sets: readonly LinkSet[], begin: (link: Link) => () => void): LinkEffect {
    const undos = new Map<Link, (() => void)[]>();
    const exemptions: ((link: Link) => boolean)[] = [];
    const apply = (link: Link): void => {
      if (!exemptions.some((isExempt) => isExempt(link))) undos.getOrInsert(link, []).push(begin(link));
    };
    const undo = (links: readonly Link[]): void => {
      for (const link of links) undos.get(link)?.shift()?.();
    };
    const rules = sets.map((set): Rule => ({ number: this.#ruleCount++, set, apply }));
    for (const link of this.existingIn(sets)) apply(link);
    this.#index(rules, addTo);
    return {
      endOn: (test) => {
        exemptions.push(test);
        undo(this.existingIn(sets).filter(test));
      },
      end: () => {
        this.#index(rules, removeFrom);
        undo(this.existingIn(sets));
      },
    };
  }

  #index(rules: readonly Rule[], update: typeof addTo): void {
    for (const rule of rules) for (const party of shorterSide(rule.set)) update(this.#rules, party, rule);
  }

  #addBoth(from: Party, to: Party): Link {
    if (from !== to) this.#add(to, from);
    return this.#add(from, to);
  }

  #add(from: Party, to: Party): Link {
    const link = new Link(from, to, this.#context);
    this.#bySender.getOrInsertComputed(from, () => new Map<Party, Link>()).set(to, link);
    if (this.#rules.size === 0) return link;
    const rules = new Set([from, to].flatMap((party) => [...(this.#rules.get(party) ?? [])]));
    for (const { set, apply } of [...rules].sort((a, b) => a.number - b.number))
      if (contains(set, link)) apply(link);
    return link;
  }
}

const shorterSide = ([senders, receivers]: LinkSet): readonly Party[] =>
  senders.length <= receivers.length ? senders : receivers;

const contains = ([senders, receivers]: LinkSet, { from, to }: Link): boolean =>
  from !== to && positionsIn(senders).has(from) && positionsIn(receivers).has(to);

const POSITIONS = new WeakMap<readonly Party[], ReadonlyMap<Party, number>>();

const positionsIn = (parties: readonly Party[]): ReadonlyMap<Party, number> =>
  POSITIONS.getOrInsertComputed(parties, indexOf);

const indexOf = (parties: readonly Party[]): ReadonlyMap<Party, number> =>
  new Map(parties.map((party, index) => [party, index]));
