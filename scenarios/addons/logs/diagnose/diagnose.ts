/** Concludes the incident from the facts in the logs. Each step uses only the results of the steps before it. */
import type { EnsembleConfig } from '../../../../protocol/config.ts';
import { isUnknownRelease } from '../../../../protocol/release/unknown-releases.ts';
import { sessionsOf } from '../clients/explain.ts';
import { countOf, type Logs } from '../facts.ts';
import type { Incident, LogFinding } from '../incident.ts';
import { crashesOf, dropsOf } from './crashes.ts';
import { defectsOf } from './defects.ts';
import { ensembleOf } from './ensemble.ts';
import { FactIndex, named } from './fact-index.ts';
import { type Diagnosis, faultsOf } from './faults.ts';
import { expiriesOf, findingsOf } from './findings.ts';
import { leaderlessOf } from './leaderless.ts';
import { outagesOf } from './outages.ts';
import { serviceChangesOf } from './service.ts';
import { type LoggedStandstill, standstillsOf } from './standstills.ts';
import { takesPart } from './term-index.ts';
import { termsOf } from './terms.ts';
import { SAME_EVENT_MS } from './thresholds.ts';
import { isSecondStart, verdictOf } from './verdict.ts';
import { grouped } from '../../../../sim/kernel/numbers.ts';
import { fitted } from '../symptoms/advice.ts';
import type { Symptom } from '../symptoms/symptom.ts';
import { sentence, server } from './words.ts';

/** `givenRelease` overrides the release that the logs name. */
export function incidentOf(logs: Logs, config?: EnsembleConfig, givenRelease?: string): Incident {
  const facts = new FactIndex(logs);
  const ensemble = ensembleOf(facts, config);
  const observed = { facts, ensemble };
  const drops = dropsOf(observed);
  const crashes = crashesOf(observed, drops);
  const service = facts.sids.flatMap((sid) => serviceChangesOf(observed, sid));
  const history = { ...observed, drops, crashes, terms: termsOf(observed, service, crashes, drops) };
  const diagnosis = { ...history, faults: faultsOf(history), standstills: standstillsOf(history) };
  const outages = outagesOf(diagnosis).filter((outage) => !isSecondStart(logs, outage));
  const faults = diagnosis.faults.all.filter(({ sid }) => sid >= 0);
  // The incident may begin before the first line, because a timeout is logged only when it is over.
  const span = {
    from: Math.min(facts.span.from, outages[0]?.from ?? Infinity, faults[0]?.from ?? Infinity),
    to: facts.span.to,
  };
  // If the logs cover an upgrade, the release at the time of the last outage counts.
  const release =
    givenRelease ??
    (facts.of('release').last(-Infinity, outages.at(-1)?.from) ?? facts.of('release').first())?.version;
  const leaderless = leaderlessOf(diagnosis, service);
  const symptoms = symptomsOf(diagnosis, givenRelease);
  return {
    ...verdictOf(diagnosis, outages, leaderless, release),
    span,
    release,
    servers: ensemble.members
      .filter((sid) => sid >= 0)
      .map((sid) => ({ sid, isObserver: ensemble.observers.has(sid), hasLog: facts.hasLog(sid) })),
    settings: ensemble.settings,
    isStandalone: diagnosis.ensemble.isStandalone,
    leaders: diagnosis.terms.all.map(({ at, to, leader, epoch }) => ({
      from: Math.max(span.from, at),
      to: Math.max(span.from, Math.min(span.to, to)),
      sid: named(leader),
      epoch,
    })),
    splitBrains: diagnosis.terms.splits.map(([older, newer]) => ({
      from: newer.at,
      to: Math.min(span.to, older.to, newer.to),
      sides: [
        {
          leader: named(older.leader),
          followers: [...older.followers].filter((sid) => !takesPart(newer, sid)),
        },
        { leader: named(newer.leader), followers: [...newer.followers] },
      ],
    })),
    leaderless,
    outages,
    faults,
    sessionsExpired: countOf(expiriesOf(diagnosis)),
    sessions: sessionsOf(logs, expiriesOf(diagnosis), outages),
    symptoms,
    findings: [
      ...symptomFindings(symptoms),
      ...findingsOf(diagnosis, outages, leaderless),
      ...defectsOf(diagnosis, outages, givenRelease),
    ].sort((a, b) => a.at - b.at),
  };
}

// Fits the advice of symptoms to their servers, and makes findings of them.

/** No higher initLimit helps against a leader that never answers, so the usual advice would mislead. */
const isEffectOf = ({ stopsAll, from, to }: LoggedStandstill, { cause, firstAt, lastAt }: Symptom): boolean =>
  stopsAll &&
  cause === 'initLimit' &&
  (firstAt ?? -Infinity) >= from &&
  (lastAt ?? Infinity) <= to + SAME_EVENT_MS;

/** Only the release of the same server counts, because releases differ during an upgrade. */
const symptomsOf = ({ facts, ensemble, standstills }: Diagnosis, givenRelease?: string): Symptom[] =>
  facts.logs.symptoms.map((symptom) => {
    const sid = symptom.sid ?? (facts.sids.length === 1 ? facts.sids[0] : undefined);
    const own = sid === undefined ? undefined : facts.of('release', sid).last(-Infinity, symptom.lastAt);
    const release = givenRelease ?? own?.version;
    const kinds = [symptom.isStandalone || ensemble.isStandalone ? 'standalone' : 'ensemble'];
    const fit = (text: string): string => fitted(text, { release, kinds }).trim();
    const standstill = standstills.find((one) => isEffectOf(one, symptom));
    const advice = fit(
      `${symptom.warning} ${standstill === undefined ? symptom.advice : `This follows from ${standstill.issue}.`}`,
    );
    return {
      ...symptom,
      advice,
      warning: release === undefined || isUnknownRelease(release) ? '' : fit(symptom.warning),
    };
  });

/** A finding needs a time. What is harmless, or only the effect of something else, is none. */
const symptomFindings = (symptoms: readonly Symptom[]): LogFinding[] =>
  symptoms.flatMap(({ id, subject, severity, firstAt, sid, predicate, count, error, advice }) => {
    if (subject === undefined || firstAt === undefined || severity === 'effect' || severity === 'harmless')
      return [];
    const details = [...(error === '' ? [] : [error]), ...(count > 1 ? [`${grouped(count)} entries`] : [])];
    const text = `${server(sid)} ${predicate}${details.length === 0 ? '' : ` (${details.join('; ')})`}`;
    return [{ subject, at: firstAt, sid, text: sentence(text), advice, symptom: id }];
  });
