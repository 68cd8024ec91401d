import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { OTHER_PROJECTS } from './projects.ts';

it('the scripts that `.ci/run --all` calls run each project exactly once', () => {
  const { scripts } = JSON.parse(readFileSync('package.json', 'utf8')) as { scripts: Record<string, string> };
  const words = ['tests', 'test:core', 'test:others'].map((name) => scripts[name]).join(' ');
  const named = [...words.matchAll(/--project[ =](\S+)/g)].map(([, name = '']) => name);
  expect(named.toSorted()).toEqual(['node', ...OTHER_PROJECTS.map(({ name }) => name)].toSorted());
});
