/** What a failure means for the users of an ensemble, from the worst to the mildest. */
export const HARMS = {
  dataLost: 'data lost',
  wrongAnswer: 'a wrong answer',
  serviceDown: 'service down',
  none: 'no harm to clients',
} as const;

export type Harm = keyof typeof HARMS;

/** What a broken promise meant in one run. `unknown`: the run does not show whether clients were harmed. */
export interface Meaning {
  /** The kind of harm. */
  readonly harm: Harm | 'unknown';
  /** The harm in whole sentences, with what the run shows. */
  readonly meaning: string;
  /** What a check of user code has found, in one line. Reports show it instead of the harm, which is a guess. */
  readonly message?: string | undefined;
}

/** From the worst to the mildest. A harm that is unknown may be worse than none. */
export const SEVERITIES = ['dataLost', 'wrongAnswer', 'serviceDown', 'unknown', 'none'] as const;

export const bySeverity = (a: Partial<Meaning>, b: Partial<Meaning>): number =>
  SEVERITIES.indexOf(a.harm ?? 'unknown') - SEVERITIES.indexOf(b.harm ?? 'unknown');

/** The first item that has the worst harm. */
export const worstOf = <Item extends Partial<Meaning>>(items: readonly Item[]): Item | undefined =>
  items.toSorted(bySeverity)[0];
