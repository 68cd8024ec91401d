import { execFileSync } from 'node:child_process';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import {
  option,
  otherCommand,
  typedWords,
  zabsimCommand,
} from '../../../../reports/text/layout/shell-words.ts';

const SPECIAL = Array.from(' \'"“`$%!&|<>^#\\,;@*~(){}-=.\n\u001bué😀a0');
const words = fc.oneof(fc.string({ unit: fc.constantFrom(...SPECIAL) }), fc.string({ unit: 'binary' }));

describe('a printed command', () => {
  it.each([
    ['1', 'npx zabsim run --seed 1'],
    ["it's", `npx zabsim run --seed "it's"`],
    ['a,b', 'npx zabsim run --seed "a,b"'],
    ['C:\\my files\\a.yaml', 'npx zabsim run --seed "C:\\my files\\a.yaml"'],
    ['-a b', 'npx zabsim run "--seed=-a b"'],
    ['', 'npx zabsim run --seed='],
    ['%PATH%', 'npx zabsim --escaped run --seed "\\u0025PATH\\u0025"'],
    ['a\u001b[31m', 'npx zabsim --escaped run --seed "a\\u001b[31m"'],
  ])('has the seed %j in a form that sh, PowerShell and cmd.exe share', (seed, command) => {
    expect(zabsimCommand(['run', ...option('--seed', seed)])).toBe(command);
  });

  it('gives Zabsim the same words again through a real shell', async () => {
    const commands = (await fc.sample(fc.array(words), { numRuns: 300 })).map((some) => ['run', ...some]);
    const script = commands.map((command) => zabsimCommand(command)).join('\n');
    expect(script).not.toMatch(/[$`!%&|<>^#“\u001b]/);
    const input = `npx() { shift; printf '%s\\t' "$@"; echo; }\n${script}\n`;
    const printed = execFileSync('sh', { input, encoding: 'utf8' }).split('\n').slice(0, -1);
    expect(printed.map((line) => typedWords(line.split('\t').slice(0, -1)))).toEqual(commands);
  });

  it('of another program has single quotes only where double ones do not protect', () => {
    expect(otherCommand(['node', 'my test.js', '$id.js'])).toBe(`node "my test.js" '$id.js'`);
  });
});

describe('a comment that the shell has passed on', () => {
  it.each([
    ['run first --seed 1 # fingerprint 0123', 'run first --seed 1'],
    ['run first --seed # --json', 'run first --seed # --json'],
    ['hunt -- grep # file', 'hunt -- grep # file'],
  ])('is left out, but a value is not: %s', (given, meant) => {
    expect(typedWords(given.split(' '))).toEqual(meant.split(' '));
  });
});
