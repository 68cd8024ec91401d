import { expect, it } from 'vitest';
import { exampleFiles } from '../../support/manual/examples.ts';
import { newFolder, realCommandLine } from '../../support/reports/real-command-line.ts';

const SCENARIO = 'ensemble: { servers: 1 }\nduration: 2s\n';
const folder = newFolder({
  'a (1)/x.yaml': SCENARIO,
  'a (1)/y.yaml': SCENARIO,
  'a (1)/.hidden.yaml': SCENARIO,
  'b/?.yaml': SCENARIO,
  'b/z.yaml': 'ensemble: { config: ..\\conf\\zoo.cfg }\nduration: 2s\n',
  'conf/zoo.cfg': exampleFiles('reports/manual/your-ensemble.md').get('three-servers.cfg') ?? '',
});

it.each([
  ['a (?)\\*.yaml', ['a (1)/x.yaml', 'a (1)/y.yaml']],
  ['*/y.yaml', ['a (1)/y.yaml']],
  ['b/?.yaml', ['b/?.yaml']],
  ['b\\z.yaml', ['b/z.yaml']],
])('the word %s names %j', async (word, files) => {
  const { stdout } = await realCommandLine(['run', `${folder}/${word}`, '--json']);
  expect(stdout.match(/(?<="scenario":")[^"]+/g)).toEqual(files.map((file) => `${folder}/${file}`));
});

it.each([
  [['replay'], 'a*/*.yaml', 'matches 2 files; name one of them'],
  [['run', 'first', '--config'], 'a*/*.yaml', 'matches 2 files; name one of them'],
  [['merge'], 'conf/*', 'conf/zoo.cfg'],
  [['logs'], '*.gz', '*.gz: no such file'],
])('%j refuses %s', async (words, pattern, message) => {
  const { status, stderr } = await realCommandLine([...words, `${folder}/${pattern}`]);
  expect([status, stderr]).toEqual([2, expect.stringContaining(message)]);
});
