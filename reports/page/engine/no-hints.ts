import type * as hints from '../../../scenarios/format/hints/all-mistakes.ts';

/** Stands in for the hints in the page, which loads only the library and scenarios that Zabsim has written. */
export const allMistakes: (typeof hints)['allMistakes'] = (_, found) => found;
