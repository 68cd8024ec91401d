import { execFileSync } from 'node:child_process';
import { expect, it } from 'vitest';

const PROBE = `() => {
  const day = new Date(1e12);
  const texts = ['2026-03-08', '2026-03-08T02:30', '2026-03-08 02:30:01.5', '2026-03-08T02:30+02:00', '2026-3-8',
    '2026-03-08T02:30Z', 'March 8, 2026', '3/8/2026 2:30 PM', '8 Mar 2026 02:30 EST', '8 Mar 2026 02:30 -0100', '', 'no'];
  const keys = [];
  for (const key in day) keys.push(key);
  return JSON.stringify([
    keys, texts.map(Date.parse), texts.map((text) => new Date(text)), new Date(2026, 2, 8, 2), new Date(String(day)),
    day.getHours(), day.getDay(), day.getTimezoneOffset(), new Date(day).setHours(0), String(day), String(new Date(NaN)),
    day.toDateString(), day.toTimeString(), day.toLocaleString(), day.toLocaleDateString('default', { month: 'long' }),
    day.toLocaleTimeString('de', { timeZone: 'Asia/Tokyo' }), Intl.DateTimeFormat().format(day),
    [1234.5, 1234n].toLocaleString(), 'I'.toLocaleLowerCase(), 'ça'.localeCompare('cz'),
    new Intl.Collator().compare('ça', 'cz'), new Intl.NumberFormat([]).format(0.5),
    new Date(2026, 0).getYear(), new Date(1767225600000).getYear(), new Date(day).setYear(99), navigator.language, navigator.languages,
    Temporal.Now.timeZoneId(), Temporal.Now.zonedDateTimeISO().timeZoneId, day.toTemporalInstant().toLocaleString(),
    new Temporal.PlainDateTime(2026, 3, 8, 2, 30).toLocaleString(), new Temporal.Duration(1, 2).toLocaleString(),
    new Temporal.ZonedDateTime(0n, 'Asia/Tokyo').toLocaleString(),
  ]);
}`;

const AROUND_A_RUN = `import { simulate } from 'zabsim';
if (process.env.HIDES_TZ) {
  // Node keeps the zone with which it has started, so this stands for a machine whose own zone is not UTC.
  process.env = {};
}
const print = () => console.log((${PROBE})());
print();
await simulate('test/reports/api/recipes/ensemble.yaml', { seed: 1, clients: { alice: (zk) => (print(), zk.sync('/')) } });
print();`;

const linesOf = (code: string, env: Readonly<Record<string, string>>): readonly string[] =>
  execFileSync(process.execPath, ['--no-warnings', '--input-type=module', '-e', code], {
    env,
    encoding: 'utf8',
  }).split('\n');

it.each([
  ['UTC', 'is not set', 'yes'],
  ['America/St_Johns', 'names that zone', ''],
])('code sees en-US and %s during a run if TZ %s, and its own machine afterwards', (TZ, _, HIDES_TZ) => {
  const [expected] = linesOf(`console.log((${PROBE})())`, { LC_ALL: 'en_US.UTF-8', TZ });
  const [before, during, after] = linesOf(AROUND_A_RUN, {
    LC_ALL: 'tr_TR.UTF-8',
    TZ: 'America/St_Johns',
    HIDES_TZ,
  });
  expect(before).not.toBe(expected);
  expect([during, after]).toEqual([expected, before]);
});
