import { HARMS, type Meaning } from '../../../sim/model/catalogues/harm.ts';
import { printable } from '../layout/display-width.ts';

/** `data lost`, for a table or the middle of a sentence. */
export const harmWords = (harm: Meaning['harm']): string =>
  harm === 'unknown' ? 'harm unknown' : HARMS[harm];

/**
 * The sentences of a harm, after `Data lost.` if that's its kind. The other kinds only rank failures: a session that
 * expired too early counts as `serviceDown`, although the service is up.
 */
export const meaningText = (harm: Meaning['harm'], meaning: string): string =>
  harm === 'dataLost' ? `Data lost. ${meaning}` : meaning;

/**
 * `Data lost. The servers went on without 40 writes …`. There is no text if the harm was not judged, as in older files.
 */
export function meaningTexts({ harm, meaning, message }: Partial<Meaning>): string[] {
  if (message !== undefined) return [printable(message)];
  return harm === undefined || meaning === undefined ? [] : [meaningText(harm, meaning)];
}

/** The user's own message, or else the harm, for a table or the middle of a sentence. */
export const findingWords = ({ harm, message }: Pick<Meaning, 'harm' | 'message'>): string =>
  message === undefined ? harmWords(harm) : printable(message);
