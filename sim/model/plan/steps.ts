/** What runs and reports both need to know about the steps of clients, such as their names in `outcomes`. */
import { definitionOf } from '../catalogues/operations.ts';
import { cutList } from '../../kernel/numbers.ts';
import { timeText } from '../../kernel/quantities.ts';
import type { Activity, ClientPlan, Repeat } from './client-plan.ts';
import { FOR_EVER } from './plan-defaults.ts';

export const isWriting = ({ operation }: Activity): boolean => definitionOf(operation.op).does === 'write';

/** Whether a step makes a fixed number of requests. Those that it loses before its first session aren't made up for. */
export const isLimited = (repeat: Repeat): boolean => repeat.kind === 'once' || repeat.times !== FOR_EVER;

/** The name of the outcome that says whether any write of a client has succeeded. */
export const ALL_WRITES = 'the writes of the clients';

/** The name of a step lists this many clients, and counts the others. */
const MAX_NAMED = 2;

/** Describes a step that does not repeat. Steps with the same description share one outcome. */
export function stepText({ operation, startMs, waitsForSession }: Activity): string {
  const words = `${definitionOf(operation.op).word}${'path' in operation ? ` ${operation.path}` : ''}`;
  return `the step \`${words}\`${waitsForSession === true ? '' : ` at ${timeText(startMs)}`}`;
}

/** The name of the outcome of a step that does not repeat. `text` is its `stepText`. */
export const singleStepName = (text: string, clients: readonly string[]): string =>
  `${text} of ${cutList([...new Set(clients)], MAX_NAMED)}`;

/** Names the outcome of a repeated step. Numbers in the path become `{n}`, as they vary by repetition and client. */
export const repeatedStepName = (word: string, path: string | undefined): string =>
  `the repeated \`${path === undefined ? word : `${word} ${path.replace(/\d+/g, '{n}')}`}\``;

/** Whether the client may write. The plan does not tell what user code or a real program does, so these always may. */
export const mayWrite = ({ code, external, activities }: ClientPlan): boolean =>
  code !== undefined || external === true || activities.some(isWriting);
