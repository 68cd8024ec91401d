import { tmpdir } from 'node:os';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { faultsAround, fc } from '../../../reports/api/fast-check.ts';
import { type ClientFunction, explain, simulate } from '../../../reports/api/index.ts';
import { planOf } from '../../support/scenarios/scenario-text.ts';
import { CALM_PLAN } from '../../support/reports/calm-plan.ts';
import { simulateOnce } from '../../support/reports/simulate-once.ts';

const PLAN = planOf('{ ensemble: { servers: 1 }, clients: { alice: {}, bob: {} }, duration: 3s }');
const half = (): string => (0.5).toLocaleString();

describe('the option `locale`', () => {
  it('holds for each call that names no locale, and only in its own run', async () => {
    const texts: string[][] = [];
    const alice = () =>
      void texts.push([
        half(),
        new Date().toLocaleString('default', { month: 'long' }),
        new Intl.NumberFormat('en-US').format(0.5),
      ]);
    for (const locale of ['de-DE', undefined]) await simulateOnce(PLAN, { clients: { alice }, locale });
    expect(texts).toEqual([
      ['0,5', 'Januar', '0.5'],
      ['0.5', 'January', '0.5'],
    ]);
  });

  it('holds in the runs of a property, and in its control runs', async () => {
    const texts: string[] = [];
    const alice: ClientFunction = async (zk, { enter }) => {
      texts.push(half());
      await zk.create('/lock', '', 1).then(() => enter('lock'), String);
    };
    const clients = { alice, bob: alice };
    const property = fc.property(faultsAround(CALM_PLAN, clients), async ({ plan, seed }) => {
      await simulate({ ...plan, timeline: CALM_PLAN.timeline }, { seed, clients, locale: 'de-DE' });
    });
    await fc.assert(property, { numRuns: 1 });
    expect(texts.length).toBeGreaterThan(2);
    expect(new Set(texts)).toEqual(new Set(['0,5']));
  });

  it.each(['de_DE.UTF-8', 'german', '', 7])('refuses %j', (locale) => {
    expect(() => simulateOnce(PLAN, { clients: {}, locale: locale as string })).toThrow(
      "locale: expected a language tag that Node knows, such as 'de-DE'",
    );
  });
});

describe('the report of a failure', () => {
  afterEach(() => void vi.restoreAllMocks());

  /** Node cannot change its locale, so the test changes what Node says about it. */
  function onMachine(locale: string): void {
    const options = { ...new Intl.NumberFormat().resolvedOptions(), locale };
    vi.spyOn(Intl.NumberFormat.prototype, 'resolvedOptions').mockReturnValue(options);
  }

  function failOn(machine: string, work: () => string, locale?: string) {
    onMachine(machine);
    const alice = () => Promise.reject(new Error(work()));
    return simulateOnce(PLAN, { clients: { alice }, locale });
  }

  it('names the option if the code has used the locale and the machine has another, in the same run', async () => {
    const result = await failOn('de-DE', half);
    expect(explain(result, { folder: tmpdir() })).toContain("locale: 'de-DE'");
    expect(result.fingerprint).toBe((await failOn('en-US', half)).fingerprint);
  });

  it('names the option if an assertion fails a property', async () => {
    onMachine('de-DE');
    const clients = { alice: () => void half() };
    const property = fc.property(faultsAround(PLAN, clients), ({ plan, seed }) =>
      simulateOnce(plan, { seed, clients }).then(() => false),
    );
    await expect(fc.assert(property, { endOnFailure: true })).rejects.toThrow("locale: 'de-DE'");
  });

  it.each([
    ['the machine has en-US', 'en-US', half, undefined],
    ['each call names its locale', 'de-DE', () => (0.5).toLocaleString('fr'), undefined],
    ['the test has chosen one', 'de-DE', half, 'en-US'],
  ])('does not name the option if %s', async (_, machine, work, locale) => {
    expect(explain(await failOn(machine, work, locale), { folder: tmpdir() })).not.toContain('locale:');
  });
});

it('a DateTimeFormat that gets no date reads the virtual clock, even if it is older than the run', async () => {
  const older = new Intl.DateTimeFormat('en-US', { year: 'numeric', timeZone: 'UTC' });
  let texts: unknown[] = [];
  const alice = () => {
    texts = [new Intl.DateTimeFormat().format(), older.formatToParts()[0]?.value, older.format(0)];
  };
  await simulateOnce(PLAN, { clients: { alice } });
  expect(texts).toEqual(['1/1/2026', '2026', '1970']);
});
