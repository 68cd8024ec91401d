import { timeText } from '../../kernel/quantities.ts';
import type { Definitions } from './event-definition.ts';
import { ifTrue, number, optional, text, uncaughtError, words } from './field-types.ts';
import { hangOf } from './hangs.ts';
import type { CodeEvent } from './trace-events.ts';

const FAKE_CALL = { method: text, args: text, place: optional(text) };

export const CODE_EVENTS: Definitions<CodeEvent> = {
  entered: {
    fields: { section: text, overlapMs: number, isOtherThread: ifTrue },
    kind: 'clients',
    mattersTo: 'process',
    isNarrated: true,
    sentence: ({ section }) => `enters \`${section}\``,
  },
  left: {
    fields: { section: text },
    kind: 'clients',
    mattersTo: 'process',
    isNarrated: true,
    sentence: ({ section }) => `leaves \`${section}\``,
  },
  stretched: {
    fields: { section: text, stage: words(['begins', 'ends', 'goesOn']), isExcused: ifTrue },
    kind: 'clients',
    mattersTo: 'process',
    isNarrated: true,
    sentence: ({ section, stage }) =>
      ({
        begins: `has its work in \`${section}\` stretched`,
        ends: `is no longer held up in \`${section}\``,
        goesOn: `goes on with the next step in \`${section}\``,
      })[stage],
  },
  tokenUsed: {
    fields: { resource: text, token: number },
    kind: 'clients',
    isNarrated: true,
    sentence: ({ token, resource }) => `uses the token ${token} for \`${resource}\``,
  },
  reported: {
    fields: { name: text, value: text, isOnce: ifTrue },
    kind: 'clients',
    isNarrated: true,
    sentence: ({ name, value }) => (value === 'null' ? `reports ${name}` : `reports ${name}: ${value}`),
  },
  expected: {
    fields: { name: text, withinMs: number, isShared: ifTrue, isFirm: ifTrue },
    kind: 'clients',
    mattersTo: 'process',
    isNarrated: true,
    sentence: ({ name, withinMs, isShared, isFirm }) =>
      `expects \`${name}\`${isShared ? ' of somebody' : ''} within ${timeText(withinMs)}${isFirm ? ', also during faults' : ''}`,
  },
  stated: {
    fields: { word: text, names: text },
    kind: 'clients',
    sentence: ({ word, names }) => `states \`${word}\` for \`${names}\``,
  },
  waitAllowed: {
    fields: { path: text },
    kind: 'clients',
    sentence: ({ path }) => `may wait for ever at ${path}`,
  },
  rested: {
    fields: { rest: words(['works', 'awaits', 'stuck', 'listens']) },
    kind: 'clients',
    mattersTo: 'nothing',
    isFrequent: true,
    sentence: ({ rest }) =>
      ({
        works: 'goes on with its work',
        awaits: 'awaits a watch or an event',
        stuck: 'waits, and nothing can wake it',
        listens: 'only listens',
      })[rest],
  },
  contradicted: {
    fields: { check: text, because: text },
    kind: 'clients',
    isNarrated: true,
    sentence: ({ check, because }) => `breaks \`${check}\`: ${because}`,
  },
  codeEnded: {
    fields: { error: optional(uncaughtError) },
    kind: 'clients',
    mattersTo: 'process',
    isNarrated: true,
    sentence: ({ error }) =>
      error === undefined ? 'has nothing more to do' : (hangOf(error) ?? `throws ${error}`),
  },
  fakeCalling: {
    fields: FAKE_CALL,
    kind: 'clients',
    sentence: ({ method, args }) => `begins to call ${method}(${args})`,
  },
  fakeCalled: {
    fields: { ...FAKE_CALL, result: optional(text), error: optional(text) },
    kind: 'clients',
    isNarrated: true,
    sentence: ({ method, args, result, error }) => {
      const call = `calls ${method}(${args})`;
      if (error !== undefined) return `${call}, which throws ${error}`;
      return result === undefined ? call : `${call} → ${result}`;
    },
  },
};
