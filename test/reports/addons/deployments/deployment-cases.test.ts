import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { realCommandLine } from '../../../support/reports/real-command-line.ts';

interface Case {
  readonly file: string;
  readonly args: readonly string[];
  readonly status?: number;
  readonly mustSay: readonly string[];
  readonly mustNotSay: readonly string[];
}

const FOLDER = 'test/testdata/cases/operators';
const CASES = JSON.parse(readFileSync(`${FOLDER}/expected.json`, 'utf8')) as Case[];

/** These do not start, can lose writes, or have a part that is not read. */
const RED = new Set([
  'alternatives.yaml',
  'confluent-port.yaml',
  'copies.yaml',
  'in-ram.yaml',
  'not-started.yaml',
  'other-config.yaml',
  'pod-domain.yaml',
  'second-file/compose.yaml',
  'two-spaces.yaml',
]);

describe('`zabsim check` with the deployments of operators', () => {
  it.each(CASES.filter(({ args, file }) => args[0] === 'check' && file !== 'volume-remedy.yaml'))(
    'gives the right result for $file',
    async ({ file, status, mustSay, mustNotSay }) => {
      const path = `${FOLDER}/${file}`;
      const ended = await realCommandLine(['check', path]);
      // The path of the clone may have words that the cases look for, such as "shared".
      const text = (ended.stderr + ended.stdout).replace(/\S*\/operators\//g, '').replace(/\s+/g, ' ');
      expect(RED.has(file) ? [1] : status === undefined ? [0, 2] : [status]).toContain(ended.status);
      for (const words of mustSay) expect(text).toMatch(new RegExp(words, 'i'));
      for (const words of mustNotSay) expect(text).not.toMatch(new RegExp(words, 'i'));
    },
  );
});
