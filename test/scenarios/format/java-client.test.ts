import { posix } from 'node:path';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { writeScenario } from '../../../scenarios/format/scenario.ts';
import { HEAD, planOf, problemsOf } from '../../support/scenarios/scenario-text.ts';

const scenario = (keys: string): string => `${HEAD}clients: { shop: { count: 2, java: Shop, ${keys} } }`;
const named = (key: string, name: string): string => scenario(`${key}: { ${JSON.stringify(name)}: x }`);

describe('the settings of a Java client', () => {
  it.each([
    ['properties', 'zabsim.name', 'zabsim-name', 'Zabsim sets'],
    ['properties', 'user.dir', 'user.home', 'Zabsim sets'],
    ['properties', 'java.class.path', 'app.class.path', 'cannot add code'],
    ['properties', 'java.class.path=x', 'x', 'no name'],
    ['properties', '{name}.folder', 'shop.folder', 'only in the value'],
    ['env', 'CLASSPATH', 'PATH', 'cannot add code'],
    ['env', 'JAVA_TOOL_OPTIONS', 'OPTIONS', '`properties`'],
    ['files', '/etc/app', 'etc/app', 'relative path'],
    ['files', 'a/../../b', 'a/..b', 'relative path'],
    ['files', 'lib/a.JAR', 'lib/{n}.jar.txt', 'cannot add code'],
    ['files', 'a'.repeat(201), 'a'.repeat(200), 'too long'],
  ])('refuse in `%s` the name %s, but not %s', (key, wrong, right, words) => {
    expect(JSON.stringify(problemsOf(named(key, wrong)))).toContain(words);
    expect(problemsOf(named(key, right))).toEqual([]);
  });

  it('refuse a file below another file', () => {
    expect(problemsOf(scenario('files: { a: x, a/b: x, ab/c: x }'))).toHaveLength(1);
  });

  it('accept no path that leaves the working folder', async () => {
    const paths = fc.string({ unit: fc.constantFrom('a', '.', '..', '/'), maxLength: 6 });
    await fc.assert(
      fc.property(paths, (path) => {
        fc.pre(problemsOf(named('files', path)).length === 0);
        expect(posix.resolve('/work', path)).toBe(`/work/${path}`);
      }),
    );
  });

  it('are written back as they were read', async () => {
    const unit = fc.constantFrom('a', '1', ' ', '\n', '#', ': ', '"', "'", '\\', '{n}', 'é', '\t');
    await fc.assert(
      fc.property(fc.string({ unit }), (text) => {
        const all = JSON.stringify({ 'a.b': text });
        const plan = planOf(scenario(`folder: own, properties: ${all}, env: ${all}, files: ${all}`));
        expect(plan.clients[1]?.java).toMatchObject({ folder: 'own', files: { 'a.b': text } });
        expect(planOf(writeScenario(plan)).clients).toEqual(plan.clients);
      }),
    );
  });
});

it('limits the Java processes of all clients together, and counts no other client', () => {
  const beside = (other: string) =>
    problemsOf(`${HEAD}clients: { a: { count: 4000, java: A }, b: ${other} }`);
  expect(beside('{ count: 1 }')).toEqual([]);
  expect(JSON.stringify(beside('{ java: B }'))).toContain('there are 4001 Java processes');
});
