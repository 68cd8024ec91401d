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
import { state } from './kinds/state.ts';
import { watch } from './kinds/watch.ts';
import { znode } from './kinds/znode.ts';

/** The catalogue of expectations. Plans, scenario files, the JSON Schema and runs follow from it. */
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
  outage,
};

export type ExpectationKind = keyof typeof KINDS;
export const EXPECTATION_KINDS = Object.keys(KINDS) as readonly ExpectationKind[];

/** An expectation before it has its text and source. */
export type ExpectationPlan = {
  [Kind in ExpectationKind]: { readonly kind: Kind } & Parameters<(typeof KINDS)[Kind]['sentence']>[0];
}[ExpectationKind];

/** The functions of the result must get only expectations of this kind. */
export const expectationKind = (kind: ExpectationKind): Definition<object> =>
  KINDS[kind] as unknown as Definition<object>;

export const expectationText = (expectation: ExpectationPlan, nameOf: NameOf): string =>
  expectationKind(expectation.kind).sentence(expectation, nameOf);
