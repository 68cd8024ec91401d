import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, afterEach, beforeAll, describe, expect, it, vi } from 'vitest';
import { withCode } from '../../../../../sim/user-code/code-plan.ts';
import { runCode } from '../../../../../sim/user-code/code-run.ts';
import { realSources } from '../../../../../sim/user-code/runtime/real-sources.ts';
import type { ClientFunction } from '../../../../../sim/user-code/client-function.ts';
import { brokenIn } from '../../plans.ts';
import { ONE_CLIENT } from '../in-client.ts';
import { HARMLESS } from './harmless.ts';
import { ownersOf, pathsIn } from './names.ts';
import { opened, server, STOPS, UNANSWERED, UNNOTICED, WARNS } from './refused.ts';
import { CLOCKS, FIXED, JOBS, LOCALIZED, RANDOMS, WAITS } from './virtual.ts';

const PROBED = [
  ...[CLOCKS, WAITS, RANDOMS, JOBS, LOCALIZED, FIXED, STOPS, UNANSWERED, WARNS].flatMap((table) =>
    Object.keys(table),
  ),
  ...UNNOTICED.map(({ names }) => names),
].flatMap(pathsIn);
const HARMLESS_PATHS = Object.values(HARMLESS).flatMap(pathsIn);
const CLASSIFIED = new Set([...PROBED, ...HARMLESS_PATHS]);

/** If the catalogue names one member of an object, it has to name all of them. */
const OPENED = new Set([...CLASSIFIED].flatMap(ownersOf));

function listNode(flags: readonly string[] = []): readonly string[] {
  const words = ['--no-warnings', ...flags, join(import.meta.dirname, 'list-node.ts'), ...OPENED];
  const env = { ...process.env, NODE_OPTIONS: '' };
  return JSON.parse(execFileSync(process.execPath, words, { encoding: 'utf8', env })) as string[];
}

const IN_NODE = listNode();
const unclassified = (paths: readonly string[]): readonly string[] =>
  paths.filter((path) => !CLASSIFIED.has(path));

/** One case for each path in the table. Another release or platform may lack a path, which is then left out. */
const casesOf = <Probe>(table: Readonly<Record<string, Probe>>): (readonly [string, Probe])[] =>
  Object.entries(table).flatMap(([names, probe]) =>
    pathsIn(names)
      .filter((path) => IN_NODE.includes(path) || OPENED.has(path))
      .map((path) => [path, probe] as const),
  );

interface Outcome {
  readonly value: unknown;
  /** The virtual time that the probe took. */
  readonly ms: number;
  /** The calls that the run has warned about. */
  readonly warned: readonly string[];
}

async function run(probe: ClientFunction, seed = '1', locale?: string): Promise<Outcome> {
  const [warnings, returned] = [new Array<string>(), new Array<readonly [unknown, number]>()];
  const alice: ClientFunction = async (zk, context) => {
    const startMs = performance.now();
    const value: unknown = await probe(zk, context);
    returned.push([value, performance.now() - startMs]);
  };
  const code = { clients: { alice }, checks: {}, onWarning: (message: string) => warnings.push(message) };
  const { result } = await runCode({
    ...code,
    plan: withCode(ONE_CLIENT, code),
    seed,
    locale,
    busyLimitMs: Infinity,
  });
  if (returned[0] === undefined)
    throw new Error(`the probe has not returned. ${brokenIn(result).join('\n')}`);
  const warned = warnings.map(
    (text) => /`(.*?)`, at .*node-catalogue.*may not repeat/.exec(text)?.[1] ?? text,
  );
  return { value: returned[0][0], ms: returned[0][1], warned };
}

/** Runs the probe twice with one seed, and expects the same outcome without a warning. */
async function repeatable(probe: ClientFunction, locale?: string): Promise<Outcome> {
  const first = await run(probe, '1', locale);
  expect(await run(probe, '1', locale)).toEqual({ ...first, warned: [] });
  return first;
}

describe('the catalogue of Node', () => {
  it('classifies each global, built-in module and member that this Node has', () => {
    const advice = `Node ${process.version} has parts that aren't classified. Read their source, which process.binding('natives') has, and add each to a file in ${import.meta.dirname}: to harmless.ts if it reads no clock and no randomness, to virtual.ts once sim/user-code/runtime replaces it, or else to refused.ts`;
    expect(unclassified(IN_NODE), advice).toEqual([]);
  });

  it('notices a new global, and a new member of a module, of a global and of a prototype', () => {
    const adds = `import util from 'node:util'; import events from 'node:events';
      globalThis.NEW = util.jitter = events.delay = Temporal.Now.tick = Date.prototype.age = () => 0;`;
    const found = unclassified(listNode(['--import', `data:text/javascript,${encodeURIComponent(adds)}`]));
    const added = ['Date.prototype.age', 'Temporal.Now.tick', 'NEW', 'node:events.delay', 'node:util.jitter'];
    expect(found).toEqual(expect.arrayContaining(added));
  });

  it('accepts a Node that lacks some of its entries', () => {
    const fewer = listNode(['--no-experimental-global-navigator', '--no-experimental-sqlite']);
    expect(fewer).not.toContain('node:sqlite');
    expect(unclassified(fewer)).toEqual(unclassified(IN_NODE));
  });

  it('calls nothing harmless that is also virtual or refused', () => {
    expect(HARMLESS_PATHS.filter((path) => PROBED.includes(path))).toEqual([]);
  });

  it('has a probe for each call that the runtime warns about', () => {
    const calls = realSources().flatMap(({ owner, names }) => names.map((name) => `${owner}.${name}()`));
    expect(Object.values(WARNS).flatMap(([probed]) => probed.split(' '))).toEqual(
      expect.arrayContaining(calls),
    );
  });
});

describe('in client code', () => {
  // Node keeps the zone that it last saw in the real `process.env`, so this stands for a machine that isn't in UTC.
  beforeAll(() => {
    const { env } = process;
    vi.stubEnv('TZ', 'America/St_Johns');
    process.env = { ...env, TZ: '' };
    return () => {
      process.env = env;
      vi.unstubAllEnvs();
    };
  });

  it("the machine's time zone has no effect", async () => {
    const offset = (): number => new Date(0).getTimezoneOffset();
    expect([offset(), (await run(offset)).value]).toEqual([210, 0]);
  });

  it.each(casesOf(CLOCKS))('%s advances with virtual time', async (path, read) => {
    const { value } = await repeatable(async (_zk, { sleep }) => {
      const before = await read(path);
      await sleep('6s');
      return [before, await read(path)];
    });
    const [before, after] = value as [number, number];
    expect(after - before).toBeCloseTo(6000);
  });

  it.each(casesOf(WAITS))('%s waits in virtual time', async (path, wait) => {
    expect((await repeatable(() => wait(path).then(() => 0))).ms).toBeCloseTo(1000, 0);
  });

  it.each(casesOf(RANDOMS))('%s follows the seed', async (path, draw) => {
    const { value } = await repeatable(() => draw(path));
    expect((await run(() => draw(path), '2')).value).not.toEqual(value);
  });

  it.each(casesOf(JOBS))("%s gives Node's result after a virtual delay", async (path, job) => {
    const { value, ms } = await repeatable(() => job(path));
    expect(value).toEqual(await job(path));
    expect(ms).toBeGreaterThan(0);
  });

  it.each(casesOf(LOCALIZED))('%s uses the locale of the run', async (path, format) => {
    expect((await repeatable(() => format(path), 'tr')).value).toEqual(format(path, 'tr'));
    expect(format(path, 'tr')).not.toEqual(format(path, 'en-US'));
  });

  it.each(casesOf(FIXED))('%s gives the same value in every run', async (path, [value, read]) => {
    expect((await repeatable(() => read(path))).value).toEqual(value);
  });

  it.each(casesOf(WARNS))('%s works, but makes the run warn', async (path, [calls, probe]) => {
    expect((await run(() => probe(path))).warned.toSorted()).toEqual(calls.split(' ').toSorted());
  });

  it.each(UNNOTICED)('what the manual calls "$manual" stays real', async ({ manual, probe }) => {
    expect(await run(probe)).toMatchObject({ value: true, warned: [] });
    const [, section = ''] = readFileSync('reports/manual/api.md', 'utf8').split(
      /^### (?:What is not virtual|Locale and)/m,
    );
    expect(section.replaceAll(/\s+/g, ' ')).toContain(manual);
  });
});

describe('client code that waits', () => {
  beforeAll(() => once(server.listen(0, '127.0.0.1'), 'listening'));
  afterEach(() => opened.splice(0).forEach((close) => close()));
  afterAll(() => server[Symbol.asyncDispose]());

  it.each(casesOf(UNANSWERED))(
    'for %s gets no answer from a server that would give one',
    async (path, wait) => {
      await expect(run(() => wait(path))).rejects.toThrow(
        /outside of the simulation|came to an end at 11\.\d+ s/,
      );
    },
  );

  it.each(casesOf(STOPS))('for %s stops the run with an error', async (path, wait) => {
    await expect(run(() => wait(path))).rejects.toThrow(
      /the code of alice has waited .* outside of the simulation/,
    );
  });
});
