/** `npm run tool -- NAME [ARGUMENT…]`: starts a tool that measures Zabsim or writes generated files. */
import { spawnSync } from 'node:child_process';
import { tableLines } from '../../reports/text/layout/table.ts';
import { nearestWord } from '../../sim/kernel/nearest-word.ts';
import { print } from './print.ts';
import { TOOLS } from './catalogue.ts';

const overview = (): readonly string[] => [
  'Usage: npm run tool -- NAME [ARGUMENT…]',
  '',
  ...tableLines(
    Object.entries(TOOLS).map(([name, { usage = '', does }]) => [`${name} ${usage}`, does]),
    process.stdout.isTTY ? process.stdout.columns : Infinity,
  ),
];

function main([name = '--help', ...words]: readonly string[]): number {
  if (name === '--help') {
    print(overview().join('\n'));
    return 0;
  }
  const tool = Object.hasOwn(TOOLS, name) ? TOOLS[name] : undefined;
  // A search that first replays a saved failure would seem to find its bug in the first run.
  const env = { ...process.env, ZABSIM_REGRESSIONS: '0' };
  if (tool !== undefined)
    return spawnSync(process.execPath, tool.command(words), { stdio: 'inherit', env }).status ?? 130;
  const nearest = nearestWord(name, Object.keys(TOOLS));
  const hint = nearest === undefined ? '`npm run tool` lists them' : `did you mean ${nearest}?`;
  process.stderr.write(`error: there is no tool ${name}; ${hint}\n`);
  return 2;
}

process.exitCode = main(process.argv.slice(2));
