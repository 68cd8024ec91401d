/** Users meet only the words of the table "Results" in output-formats.md. Names in JSON and YAML are set as code. */
import { readFileSync } from 'node:fs';
import { Command } from 'commander';
import { expect, it } from 'vitest';
import { COMMAND_GROUPS } from '../../../reports/cli/commands.ts';
import { MANUAL_PAGES } from '../../support/manual/examples.ts';

/** A request without a reply still has an "unknown outcome", as is usual for distributed systems. */
const RETIRED = /\b(?:verdicts?|(?<!unknown\s)outcomes?|standings?|void(?:s|ed)?|undecided|untested)\b/gi;
const CODE = /^```[^]*?^```$|`[^`]*`/gm;

const retiredIn = (text: string): readonly string[] => text.replaceAll(CODE, '').match(RETIRED) ?? [];

it('a retired word counts in prose, but not as code', () => {
  expect(retiredIn('Outcomes: avoid a void `verdict`, or an unknown outcome.')).toEqual(['Outcomes', 'void']);
});

it.each(['README.md', ...MANUAL_PAGES])('%s has no retired word', (page) => {
  expect(retiredIn(readFileSync(page, 'utf8'))).toEqual([]);
});

it.each(COMMAND_GROUPS.flatMap(({ commands }) => commands))(
  'the help of $name has no retired word',
  (command) => {
    const options = command.addOptions(new Command()).helpInformation();
    expect(retiredIn([command.summary, command.description, options].join('\n'))).toEqual([]);
  },
);
