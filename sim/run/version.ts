/** The version in package.json, which is part of what determines a run. A test checks that the two are equal. */
export const VERSION = '0.8.0';
