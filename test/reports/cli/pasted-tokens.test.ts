import { describe, expect, it } from 'vitest';
import { commandInFolder } from '../../support/reports/real-command-line.ts';

const disk = {
  'a.yaml': 'ensemble: { servers: 1 }\nduration: 3s\nexpect: [{ znode: /a, exists: true, at: 3s }]\n',
};
const zabsim = (...words: readonly string[]) => commandInFolder([...words, '--no-causes'], { disk });

const [, T = ''] = /zabsim replay (\S+)/.exec((await zabsim('run', 'a.yaml', '--seed', '1')).stdout) ?? [];
const [A, B] = [T.slice(0, 50), T.slice(50)];
const STAMP = '2027-01-05T12:00:00.1234567Z';

describe('a token', () => {
  it.each<[string, readonly string[]]>([
    ['with a line break in it', [`${A}\n${B}`]],
    ['in two words', [A, B]],
    ['with a carriage return', [`${T}\r`]],
    ['with blanks', [` ${T} `]],
    ['with a full stop', [`${T}.`]],
    ['in colours', [`\x1b[1m${T}\x1b[0m`]],
    ['in quotes', [`'${T}'`]],
    ['in backticks', [`\`${T}\``]],
    ['after a time stamp', [STAMP, T]],
    ['with its whole line', [`${STAMP} npx zabsim replay ${T}`]],
    ['wrapped around a time stamp', [`${A}\n${STAMP} ${B}`]],
  ])('repeats its run %s', async (_, words) => {
    const { status, stdout, stderr } = await zabsim('replay', ...words);
    expect([status, stdout], stderr).toEqual([1, expect.stringContaining('the same failure')]);
  });

  it.each([
    ['cut off', A],
    ['shortened with an ellipsis', 'a.yaml:1:z…'],
    ['shortened with dots', `${A}...`],
    ['without its seed', T.slice('a.yaml:1:'.length).padEnd(90, 'A')],
    ['of another format', T.replace(':z', ':y').padEnd(100, 'A')],
  ])('is called a token if it is %s', async (_, word) => {
    const { status, stderr } = await zabsim('replay', word);
    expect([status, stderr]).toEqual([2, expect.stringContaining('the token is incomplete or changed')]);
  });
});
