/** A user's test file that takes `fc` from various places, and the outcomes of its tests under each runner. */

/** The first lines of the file, which define `test`, `fc`, `simulate`, `faultsAround` and `scenarios`. */
export function headOf(format: 'cjs' | 'mjs', fcFrom: string, runner = ''): string {
  const load = (names: string, from: string): string =>
    format === 'cjs'
      ? `const ${names.replace('* as ', '')} = require('${from}');`
      : `import ${names} from '${from}';`;
  return [
    runner && load('{ test }', runner),
    load('{ simulate }', 'zabsim'),
    load('{ faultsAround, scenarios }', 'zabsim/fast-check'),
    load(fcFrom === 'zabsim/fast-check' ? '{ fc }' : '* as fc', fcFrom),
  ].join('\n');
}

/** The tests. `arbitrary` is the code of the arbitrary in the tests that forget `await`. They need `ann.yaml`. */
export const testsWith = (arbitrary: string): string => `
const holds = fc.property(${arbitrary}, ({ plan, seed }) => !plan || simulate(plan, { seed }).verdict === 'kept');
const options = { numRuns: 1, seed: 1 };
test('awaits', async () => { await fc.assert(holds, options); });
test('returns', () => fc.assert(holds, options));
test('forgets', () => { fc.assert(holds, options); });
(test.concurrent ?? test)('concurrent', () => fc.assert(holds, options));
(test.concurrent ?? test)('concurrent and quick', () => {});
test('samples', async () => { await fc.sample(fc.tuple(faultsAround('first', { ann() {} })), options); });
test('counts', async () => { await fc.statistics(faultsAround('first', { ann() {} }), () => 'any', options); });
test('shrinks', () => fc.assert(fc.property(faultsAround('first', { ann() {} }), ({ plan }) =>
  plan.timeline.every(({ fault }) => fault.kind !== 'expire')), { seed: 1 }));
const clients = { ann: (zk) => zk.create('/own', '', 0).catch(() => {}) };
const withCode = fc.property(faultsAround('ann.yaml', clients), async ({ plan, seed }) => {
  void (await simulate(plan, { seed, clients })).verdict;
});
test('forgets one with client code', () => { fc.assert(withCode, { numRuns: 50, seed: 1 }); });
test('follows that one', async () => {
  for (const seed of [1, 2, 3]) void (await simulate('ann.yaml', { seed, clients })).verdict;
});
test('forgets a false one', () => { fc.assert(fc.property(${arbitrary}, () => false), { endOnFailure: true }); });
`;

interface JsonReport {
  readonly testResults: readonly {
    readonly assertionResults: readonly { readonly title: string; readonly failureMessages: string[] }[];
  }[];
}

/** The error of each test in the JSON report of Jest or Vitest. It is empty for a test that has passed. */
export const errorsInJson = (report: string): Record<string, string> =>
  Object.fromEntries(
    (JSON.parse(report) as JsonReport).testResults
      .flatMap(({ assertionResults }) => assertionResults)
      .map(({ title, failureMessages }) => [title, failureMessages.join('\n')]),
  );

/** The same for the TAP report of `node --test`. */
export const errorsInTap = (report: string): Record<string, string> =>
  Object.fromEntries(
    report
      .matchAll(/^(not )?ok \d+ - (.*)\n((?: .*\n)*)/gm)
      .map(([, failed, title = '', details = '']) => [title, failed ? details : '']),
  );
