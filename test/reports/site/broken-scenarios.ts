import { problemsText } from '../../../reports/text/commands/problem-text.ts';
import { loadText } from '../../../scenarios/format/loader.ts';

/** The first error of a scenario with three servers and these lines, as a search box has it after a paste. */
export function errorOf(lines: string): string {
  const loaded = loadText('tests/leader-crash.yaml', `ensemble: { servers: 3 }\nduration: 20s\n${lines}`);
  if (loaded.ok) throw new Error(`this scenario has no mistake: ${lines}`);
  return problemsText(loaded.problems.slice(0, 1)).replaceAll('\n', ' ');
}

/** The section of scenario-errors.md that helps, and the lines with the mistake. */
export const BROKEN_SCENARIOS: readonly (readonly [section: string, lines: string])[] = [
  ['unknown-key', 'clients: { ann: { sessionTimeout: 4s } }'],
  ['misplaced-keys', 'syncLimit: 5'],
  ['invalid-values', 'timeline: [{ at: 5, crash: leader }]'],
  ['invalid-values', 'name: My Test'],
  ['missing-values', 'history: { issue: ZABSIM-1 }'],
  ['missing-values', 'timeline: [{ crash: leader }]'],
  ['conflicting-keys', 'timeline: [{ at: 5s, pause: leader, for: 2s, until: 9s }]'],
  ['unknown-names', 'timeline: [{ at: 5s, crash: zk4 }]'],
  ['names-that-clash', 'clients: { leader: {} }'],
  ['times-that-do-not-fit', 'timeline: [{ at: 5s, pause: leader, until: 2s }]'],
  ['pointless-faults', 'timeline: [{ at: 5s, crash: zk1 }, { at: 6s, crash: zk1 }]'],
  ['paths-of-znodes', 'clients: { ann: { does: [{ at: 2s, create: /a/ }] } }'],
  ['broken-yaml', 'clients:\n\tann: {}'],
  ['files-that-cannot-be-read', 'timeline: [{ at: 5s, restart: zk1, config: new.cfg }]'],
];
