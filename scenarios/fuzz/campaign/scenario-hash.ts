/** The hash that identifies the scenario of a campaign, and names the folder of its failures. */
import { createHash } from 'node:crypto';
import { REPAIRED } from '../../../protocol/release/release.ts';

/** The line with which `writeScenario` names the release. */
export const RELEASE_LINE = /^release: (.*)\n/m;

const hashOf = (text: string): string => createHash('sha256').update(text).digest('hex').slice(0, 8);

/** The hash on the repaired model. Up to Zabsim 0.7.0 that had no line, and its journals and folders must still fit. */
export const repairedHashOf = (text: string): string => hashOf(text.replace(RELEASE_LINE, ''));

export const scenarioHashOf = (text: string): string =>
  RELEASE_LINE.exec(text)?.[1] === REPAIRED ? repairedHashOf(text) : hashOf(text);
