/** What the selectors in this folder return, and how that becomes the chain of a failure. */
import { assert } from '../../../protocol/assert.ts';
import { fromMs, type Micros, micros, toMs } from '../../kernel/time.ts';
import type { Chain } from '../../model/trace/chain.ts';
import type { Outage } from '../../model/trace/result.ts';
import type { Wait } from '../../model/trace/wait.ts';
import { type Facts, faultFact } from '../facts/fact.ts';
import { linkOf, linksOf } from '../facts/links.ts';
import type { RunHistory } from '../history.ts';
import { suspectsOf } from './faults.ts';

/** The facts and spans that a selector has chosen for one subject, such as a znode or a session. */
export interface Selection {
  readonly facts?: Facts | undefined;
  readonly outage?: Outage | undefined;
  readonly wait?: Wait | undefined;
}

/** Joins selections, the most important first. A chain has one outage and one wait, so the first of each wins. */
export const joined = (...selections: readonly (Selection | undefined)[]): Selection => ({
  facts: selections.flatMap((one) => one?.facts ?? []),
  outage: selections.find((one) => one?.outage)?.outage,
  wait: selections.find((one) => one?.wait)?.wait,
});

/** A chain has at most this many links, so that a failure fits on one screen. */
const MAX_LINKS = 8;
/** This many faults get a link however many other facts there are. */
const MAX_FAULTS = 3;

/** Makes the chain of the failure at `at`. */
export function chainOf(history: RunHistory, at: Micros, { facts = [], outage, wait }: Selection): Chain {
  const faults = [...new Set(facts.flatMap((fact) => (fact?.kind === 'fault' ? fact.fault : [])))];
  const links = linksOf(
    history,
    [facts[0], ...faults.slice(0, MAX_FAULTS).map(faultFact), ...facts],
    MAX_LINKS,
  );
  const of = history.run.readOutages.some((one) => one === outage) ? 'readOutages' : 'outages';
  const index = history.run[of].findIndex((one) => one === outage);
  assert(outage === undefined || index >= 0, "the outage of a chain is one of the run's");
  const until = micros(Math.max(at, wait ? fromMs(wait.fromMs + wait.ms) : 0));
  const suspects = suspectsOf(history, links, until).map((fault) => ({
    ...fault.cause,
    link: linkOf(history, { kind: 'fault', index: fault.index, fault }),
  }));
  return {
    atMs: toMs(at),
    links,
    rules: [],
    remedies: [],
    ...(wait && { wait }),
    ...(suspects.length > 0 && { suspects }),
    ...(outage && { outage: { of, index } }),
  };
}
