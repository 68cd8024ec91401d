/** Installs Zabsim's plugins in Zabsim's copy of fast-check, and in the test's own copy if that is another one. */
import { createRequire } from 'node:module';
import { resolve } from 'node:path';
import { getCallSites } from 'node:util';
import * as fc from 'fast-check';
import { orElse } from '../../../sim/kernel/errors.ts';
import { runningTest } from '../runners/running-test.ts';
import { awaitPlugin } from './awaited.ts';
import { plugin } from './plugin.ts';
import { reportPlugin } from './report-plugin.ts';
import { searchPlugin } from './search-plugin.ts';

/** The `installGlobalPlugin` of each copy that has the plugins. */
const installed = new Set<typeof fc.installGlobalPlugin>();

export function installPlugins(): void {
  for (const { installGlobalPlugin: install } of [fc, copyOfTest() ?? fc]) {
    if (installed.has(install)) continue;
    installed.add(install);
    for (const first of [awaitPlugin, searchPlugin, plugin]) install(exceptInSamples(first));
    // The first plugin that throws decides the error of `assert`, so a reporter of the test's own takes precedence.
    install(reportPlugin, 'post');
  }
}

/**
 * What the running test file gets if it imports `fast-check`. Undefined if that is older than version 5, isn't
 * installed, or can't be loaded, as an ES module under plain Jest.
 */
function copyOfTest(): typeof fc | undefined {
  const file = resolve(runningTest().testPath ?? process.argv[1] ?? 'test.js');
  const copy = orElse(undefined, () => createRequire(file)('fast-check') as typeof fc);
  return copy !== undefined && Number.parseInt(copy.__version) >= 5 ? copy : undefined;
}

/** Enough frames to get from a plugin through fast-check's `assert` to the function that has called it. */
const FRAMES = 5;

/**
 * `fc.sample` and `fc.statistics` call `assert` with a predicate that does nothing, which the plugins would judge as a
 * test that never simulates its runs. Only the stack tells a plugin who has called `assert`.
 */
const exceptInSamples =
  (create: () => fc.PluginInstance<unknown>): fc.Plugin<unknown> =>
  () => {
    const [, caller, ...outer] = getCallSites(FRAMES, { sourceMap: false });
    const isSample = outer.some(
      ({ scriptName, functionName }) =>
        scriptName === caller?.scriptName && /sample|statistics/.test(functionName),
    );
    return isSample ? {} : create();
  };
