/** The version in package.json, which is part of what determines a run. A test checks that the two are equal. */
export const VERSION = '0.8.0';

/** The oldest major version of Node that Zabsim runs on. A test checks it against `engines` in package.json. */
export const OLDEST_NODE = 26;
