/** Holds the tables of the reference pages to the types behind them. */
import { resolve } from 'node:path';
import { expect, it } from 'vitest';
import { withTables } from '../../support/manual/readme-table.ts';
import { type TypeTable, typeTable } from '../../support/manual/type-table.ts';

const UPDATE = 'npm run tool -- renew tables';

/** The tables of api.md, by the names in their marks. */
const API_TABLES: Readonly<Record<string, TypeTable>> = {
  'options of check': {
    type: 'CheckOptions',
    head: 'option',
    without: [
      'checks',
      'endChecks',
      'mayBreak',
      'release',
      'strict',
      'busyLimit',
      'controls',
      'testsProgress',
      'beforeEach',
      'locale',
    ],
    links: { znodes: 'properties.md#test-data' },
  },
  'options of simulate': {
    type: 'SimulateOptions',
    head: 'option',
    without: ['clients'],
    links: {
      explain: 'causes.md',
      strict: '#doubts-and-advice',
      mayBreak: '#failures-that-you-expect',
    },
  },
  'options for client code': {
    type: 'SimulateCodeOptions',
    head: 'option',
    without: ['seed', 'release', 'config', 'signal', 'strict', 'mayBreak'],
    links: {
      clients: '#the-code-of-clients',
      checks: '#checks-of-your-own',
      endChecks: '#checks-at-the-end',
      busyLimit: '#endless-loops',
      controls: 'properties.md#control-runs',
      testsProgress: '#sabotages',
      locale: '#locale-and-time-zone',
    },
  },
  'options of explain': { type: 'ExplainOptions', head: 'option' },
  'options of runSimulation': {
    type: 'SimulationOptions',
    head: 'option',
    without: ['asked', 'checkEnd', 'code', 'codeView', 'places', 'usedPromises'],
  },
  'members of the context': {
    type: 'SimulatedContext',
    head: 'member',
    shortensLinked: true,
    links: {
      enter: '#mutual-exclusion',
      leave: '#mutual-exclusion',
      useToken: '#fencing-tokens',
      report: '#checks-of-your-own',
      within: '#deadlines',
      somebodyWithin: '#deadlines',
      alwaysWithin: '#timeouts',
      once: '#each-value-only-once',
      mayWait: '#code-that-hangs',
      group: '#names-and-subjects',
      needsNoRival: '#names-and-subjects',
      mayBeShort: '#names-and-subjects',
      mayCatch: '#code-that-dies',
    },
  },
  'members of a process': { type: 'ProcessContext', head: 'member', beyond: 'SimulatedContext' },
  'options of startEnsemble': {
    type: 'StartOptions',
    head: 'option',
    links: { checks: '#checks-of-your-own' },
  },
  'members of a running ensemble': {
    type: 'RunningEnsemble',
    head: 'member',
    links: { strike: 'faults.md' },
  },
  'fields of a problem': {
    type: 'Problem',
    head: 'field',
    without: [
      'isAssumption',
      'isOfOtherLines',
      'isOfUnequalServers',
      'setting',
      'unreadKind',
      'exceedsJvm',
      'lacks',
    ],
    links: {
      cause: 'causes.md#all-causes',
      objection: 'your-ensemble.md#accept-a-warning',
      unread: 'your-ensemble.md#what-is-not-read',
    },
  },
};

/** Only the API has this field of a result, so it is not in the schema of `--json`. */
const RESULT_TABLES: Readonly<Record<string, TypeTable>> = {
  'fields of a waiting client': {
    type: 'WaitingClient',
    head: 'field of `waiting`',
    links: { suspicion: 'api.md#code-that-hangs' },
    marksOptional: true,
  },
};

async function expectTables(page: string, types: Readonly<Record<string, TypeTable>>): Promise<void> {
  const tables = Object.entries(types).map(([name, one]) => ({
    name,
    update: UPDATE,
    rows: [typeTable(one)],
  }));
  await expect(await withTables(page, tables)).toMatchFileSnapshot(page);
}

it(`the API reference has the doc comments of the exported types (otherwise run: ${UPDATE})`, async () => {
  await expectTables(resolve('reports/manual/api.md'), API_TABLES);
});

it(`the table of waiting clients has the doc comments of its type (otherwise run: ${UPDATE})`, async () => {
  await expectTables(resolve('reports/manual/output-formats.md'), RESULT_TABLES);
});
