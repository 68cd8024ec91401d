/** The findings that follow from symptoms. */
import { grouped } from '../../../sim/kernel/numbers.ts';
import type { Logs } from '../facts.ts';
import type { LogFinding } from '../incident.ts';
import { sentence, server } from './words.ts';

/** A finding needs a time. What is harmless, or only the effect of something else, is none. */
export const symptomFindings = ({ symptoms }: Logs): LogFinding[] =>
  symptoms.flatMap(({ id, subject, severity, firstAt, sid, predicate, count, error, advice }) => {
    if (subject === undefined || firstAt === undefined || severity === 'effect' || severity === 'harmless')
      return [];
    const details = [...(error === '' ? [] : [error]), ...(count > 1 ? [`${grouped(count)} entries`] : [])];
    const text = `${server(sid)} ${predicate}${details.length === 0 ? '' : ` (${details.join('; ')})`}`;
    return [{ subject, at: firstAt, sid, text: sentence(text), advice, symptom: id }];
  });
