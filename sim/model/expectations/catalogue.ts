import type { NameOf } from '../plan/text/names.ts';
import type { Definition } from './definition.ts';
import { answers } from './kinds/answers.ts';
import { event } from './kinds/event.ts';
import { latency } from './kinds/latency.ts';
import { leader } from './kinds/leader.ts';
import { live } from './kinds/live.ts';
import { outage } from './kinds/outage.ts';
import { promise } from './kinds/promise.ts';
import { read } from './kinds/read.ts';
import { session } from './kinds/session.ts';
import { splitBrain } from './kinds/split-brain.ts';
import { staleness } from './kinds/staleness.ts';
import { state } from './kinds/state.ts';
import { watch } from './kinds/watch.ts';
import { znode } from './kinds/znode.ts';

/** The catalogue of expectations. The types of plans, the file format, its JSON Schema and runs all use it. */
const KINDS = {
  leader,
  event,
  answers,
  watch,
  session,
  latency,
  znode,
  read,
  state,
  promise,
  live,
  splitBrain,
  outage,
  staleness,
};

export type ExpectationKind = keyof typeof KINDS;
export const EXPECTATION_KINDS = Object.keys(KINDS) as readonly ExpectationKind[];

/** An expectation without the fields `text` and `source`, which are added later. */
export type ExpectationPlan = {
  [Kind in ExpectationKind]: { readonly kind: Kind } & Parameters<(typeof KINDS)[Kind]['sentence']>[0];
}[ExpectationKind];

/** Returns the definition of a kind. The caller must pass only expectations of that kind to its functions. */
export const expectationKind = (kind: ExpectationKind): Definition<object> =>
  KINDS[kind] as unknown as Definition<object>;

export const expectationText = (expectation: ExpectationPlan, nameOf: NameOf): string =>
  expectationKind(expectation.kind).sentence(expectation, nameOf);
