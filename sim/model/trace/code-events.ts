import { timeText } from '../../kernel/quantities.ts';
import type { Definitions } from './event-definition.ts';
import { derived, ifTrue, number, optional, text, uncaughtError, words } from './field-types.ts';
import { hangOf } from './hangs.ts';
import type { CodeEvent } from './trace-events.ts';

const FAKE_CALL = { method: text, args: text, place: optional(text) };

export const CODE_EVENTS: Definitions<CodeEvent> = {
  entered: {
    fields: { section: text, overlapMs: number, isOtherThread: ifTrue },
    kind: 'clients',
    mattersTo: 'process',
    isNarrated: true,
    sentence: ({ section }) => `entered \`${section}\``,
  },
  left: {
    fields: { section: text },
    kind: 'clients',
    mattersTo: 'process',
    isNarrated: true,
    sentence: ({ section }) => `left \`${section}\``,
  },
  stretched: {
    fields: { section: text, stage: words(['begins', 'ends', 'goesOn']), isExcused: ifTrue },
    kind: 'clients',
    mattersTo: 'process',
    isNarrated: true,
    sentence: ({ section, stage }) =>
      ({
        begins: `was held up in \`${section}\` by the \`stretch\` fault`,
        ends: `was no longer held up in \`${section}\``,
        goesOn: `took its next step in \`${section}\``,
      })[stage],
  },
  tokenUsed: {
    fields: { resource: text, token: number },
    kind: 'clients',
    isNarrated: true,
    sentence: ({ token, resource }) => `used fencing token ${token} for \`${resource}\``,
  },
  reported: {
    fields: { name: text, value: text, isOnce: ifTrue },
    kind: 'clients',
    isNarrated: true,
    sentence: ({ name, value }) => (value === 'null' ? `reported ${name}` : `reported ${name}: ${value}`),
  },
  expected: {
    fields: { name: text, withinMs: number, isShared: ifTrue, isFirm: ifTrue },
    kind: 'clients',
    mattersTo: 'process',
    isNarrated: true,
    sentence: ({ name, withinMs, isShared, isFirm }) =>
      `expected \`${name}\`${isShared ? ' from any client' : ''} within ${timeText(withinMs)}${isFirm ? ', even during faults' : ''}`,
  },
  stated: {
    fields: { word: text, names: text },
    kind: 'clients',
    sentence: ({ word, names }) => `stated \`${word}\` for \`${names}\``,
  },
  waitAllowed: {
    fields: { path: text },
    kind: 'clients',
    sentence: ({ path }) => `was allowed to wait forever at ${path}`,
  },
  rested: {
    fields: { rest: words(['works', 'awaits', 'stuck', 'listens']) },
    kind: 'clients',
    mattersTo: 'nothing',
    isFrequent: true,
    sentence: ({ rest }) =>
      ({
        works: 'continued its work',
        awaits: 'began to wait for a watch or a session event',
        stuck: 'began to wait without a watch, listener or timer',
        listens: 'was listening for callbacks',
      })[rest],
  },
  contradicted: {
    fields: { check: text, because: text },
    kind: 'clients',
    isNarrated: true,
    sentence: ({ check, because }) => `failed the check \`${check}\`: ${because}`,
  },
  codeEnded: {
    fields: { error: optional(uncaughtError), isExit: derived },
    kind: 'clients',
    mattersTo: 'process',
    // The event `crashed` follows an exit, and tells it.
    isNarrated: ({ isExit }) => isExit !== true,
    sentence({ error, isExit }) {
      if (error === undefined) return isExit ? 'began to exit' : 'finished its main function';
      return hangOf(error)?.replace('waits for ever', 'hung') ?? `failed with ${error}`;
    },
  },
  fakeCalling: {
    fields: FAKE_CALL,
    kind: 'clients',
    sentence: ({ method, args }) => `began to call ${method}(${args})`,
  },
  fakeCalled: {
    fields: { ...FAKE_CALL, result: optional(text), error: optional(text) },
    kind: 'clients',
    isNarrated: true,
    sentence: ({ method, args, result, error }) => {
      const call = `called ${method}(${args})`;
      if (error !== undefined) return `${call}, which threw ${error}`;
      return result === undefined ? call : `${call} → ${result}`;
    },
  },
};
