import { FOR_DEVELOPERS } from './examples-for-developers.ts';
import { FOR_GUIDES } from './examples-for-guides.ts';
import { FOR_OPERATORS } from './examples-for-operators.ts';
import { exampleCommands, USER_PAGES } from './examples.ts';
import type { CommandToRun, Expectations } from './expectations.ts';

const PARTS = [FOR_GUIDES, FOR_OPERATORS, FOR_DEVELOPERS];

export const EXPECTED: Expectations = {
  commands: Object.fromEntries(PARTS.flatMap(({ commands }) => Object.entries(commands))),
  blocks: PARTS.flatMap(({ blocks }) => blocks),
  longPages: PARTS.flatMap(({ longPages }) => longPages),
};

/** The commands that the documents for users show, in the order of their pages. */
export const documentedCommands = (): readonly string[] => [...new Set(USER_PAGES.flatMap(exampleCommands))];

/** The commands that are run in a project with the installed package, with what they have to print. */
export const commandsToRun = (): readonly (readonly [string, CommandToRun])[] =>
  documentedCommands().flatMap((command) => {
    const expected = EXPECTED.commands[command];
    return expected !== undefined && 'prints' in expected ? [[command, expected] as const] : [];
  });
