/** Today's forms of the names that stored data may have. */
import { REPAIRED } from '../../protocol/release/release.ts';

/** Up to Zabsim 0.7.0, the repaired model was called `default`, or had no name. */
export const currentRelease = (name = REPAIRED): string =>
  name.replace(/(?<=^|,)\s*default\s*(?=,|$)/g, REPAIRED);

/** Zabsim 0.1.0 called the settling phase `calm`. */
export const currentEvent = (name: string): string => name.replace(/^calm(?=(Began|Reached)$)/, 'settling');

/** Up to Zabsim 0.5.0, a role in `on` always had the meaning that `roleInOn: first` gives it today. */
export const knewOnlyFirst = (version: string): boolean => /^0\.[1-5]\./.test(version);

/** The value of `cpu` with which work takes no time, as in every run up to Zabsim 0.7.0. */
export const UNLIMITED = 'unlimited';
