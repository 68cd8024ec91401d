import { counted } from '../../../kernel/numbers.ts';
import type { Lack } from '../../../model/trace/outcome.ts';
import type { EventHandlers } from '../checker.ts';
import { type ValueUse, valueRepeated } from './rules.ts';
import { CodeChecker } from './waits.ts';

/**
 * Promise: all clients together call `once` with the same name and value at most once.
 * Source: the code itself.
 * Reads: the reports that `once` makes.
 * Cost: one entry of a map per value.
 * Allowed: nothing. A crash does not undo what its process has done, so its values stay used.
 * Planted defects: test/sim/judge/checkers/user-code/only-once.test.ts.
 */
export class OnlyOnce extends CodeChecker {
  readonly name = 'only-once';
  readonly handlers: EventHandlers = {
    reported: (party, { name, value, isOnce }) => {
      if (isOnce === true) this.#use(name, withoutQuotes(value), { party, at: this.now });
    },
  };
  /** The first use of each value, by the name and the text of the value. */
  readonly #uses = new Map<string, Map<string, ValueUse>>();

  get notTested(): string | undefined {
    if (this.lacks === undefined) return undefined;
    const [name] = this.#uses.keys();
    return `\`${name}\` got only one value, so nothing was compared; let the clients do more of that work`;
  }

  /**
   * Is `rival` (no second client competed) if each name got only one value, as in some correct code. An extra run with
   * locks disabled can then show that another client would repeat the value.
   */
  get lacks(): Lack | undefined {
    if (this.checked !== this.#uses.size) return undefined;
    return this.checked === 0 ? undefined : 'rival';
  }

  get witness(): string | undefined {
    const compared = [...this.#uses].find(([, uses]) => uses.size > 1);
    if (compared === undefined) return undefined;
    const [name, uses] = compared;
    const clients = new Set([...uses.values()].map(({ party }) => party));
    return `\`${name}\` got ${counted(uses.size, 'different value')} from ${counted(clients.size, 'client')}`;
  }

  #use(name: string, value: string, second: ValueUse): void {
    const uses = this.#uses.getOrInsertComputed(name, () => new Map<string, ValueUse>());
    const first = uses.getOrInsertComputed(value, () => second);
    if (first === second) return this.pass();
    this.fail(
      { from: first.at, parties: [...new Set([second.party, first.party])] },
      valueRepeated.with({ name, value, first, second }),
    );
  }
}

/** 27 and "27" are the same value, because one client may have read it from a znode. */
const withoutQuotes = (json: string): string => (json.startsWith('"') ? json.slice(1, -1) : json);
