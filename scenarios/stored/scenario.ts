/** Brings a scenario file or a failure file to today's format. The loader then validates it with `scenarioSchema`. */
import { type Document, isMap, isScalar, isSeq } from 'yaml';
import { REPAIRED } from '../../protocol/release/release.ts';
import type { Expectation } from '../../sim/model/plan/plan.ts';
import { knewOnlyFirst, UNLIMITED } from './names.ts';

/** Changes the parsed file, whose other keys and values keep their places for messages. */
export function migrateScenario(file: Document): void {
  if (!isMap(file.contents)) return;
  // Zabsim 0.1.0 called the key `settling` `calm`.
  for (const { key } of file.has('settling') ? [] : file.contents.items)
    if (isScalar(key) && key.value === 'calm') key.value = 'settling';
  const version = String(file.getIn(['recorded', 'version']));
  if (knewOnlyFirst(version) && !file.has('roleInOn')) file.set('roleInOn', 'first');
  // Up to 0.7.0, a file that Zabsim wrote left out the release of the repaired model.
  const isWrittenByZabsim = file.get('generated') === true || file.has('recorded');
  if (isWrittenByZabsim && !file.has('release') && !file.hasIn(['ensemble', 'release']))
    file.set('release', REPAIRED);
  if (isWrittenByZabsim && !file.has('cpu')) file.set('cpu', UNLIMITED);
  if (isWrittenByZabsim) addStepTimes(file);
}

/**
 * Gives each step without `at` or `from` the start time of its client. Up to 0.8.0 such a step ran at that time,
 * whereas today it might wait for a session.
 */
function addStepTimes(file: Document): void {
  const clients = file.get('clients');
  for (const { value: client } of isMap(clients) ? clients.items : []) {
    if (!isMap(client)) continue;
    const steps = client.get('does');
    for (const step of isSeq(steps) ? steps.items : []) {
      if (!isMap(step)) continue;
      const key = step.has('every') || step.has('backToBack') ? 'from' : 'at';
      if (!step.has(key)) step.set(key, client.get('start', true) ?? '0s');
    }
  }
}

/**
 * Adds `heard: true` for files that are older than that key, so that only an expiry of which the client is told counts.
 * Such a file expects that the servers expire a session, and also that a client has no expiry in the same period. The
 * session must be that client's: there is no other client, or this one must get `Expired` afterwards.
 */
export function withHeardExpiries(expectations: readonly Expectation[], clients: number): Expectation[] {
  const required = expectations.filter((one) => 'min' in one).filter(({ min }) => min > 0);
  const events = required.filter((one) => one.kind === 'event' && one.event === 'sessionExpired');
  const news = required.filter((one) => one.kind === 'session').filter(({ state }) => state === 'Expired');
  return expectations.map((one) => {
    if (one.kind !== 'session' || one.state !== 'Expired') return one;
    if (one.max > 0 || one.heard !== undefined || one.client === undefined) return one;
    if (!events.some(({ fromMs, untilMs }) => fromMs >= one.fromMs && untilMs <= one.untilMs)) return one;
    const isHeardLater = news.some(({ client, fromMs }) => client === one.client && fromMs >= one.untilMs);
    return clients === 1 || isHeardLater ? { ...one, heard: true } : one;
  });
}
