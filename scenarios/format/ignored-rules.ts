import { z } from 'zod';
import { MAJORITY_RULES } from '../../sim/model/catalogues/majority-rules.ts';

/** The key `ignoredRules` of scenarios and profiles. */
export const ignoredRules = z
  .array(z.enum(MAJORITY_RULES), { error: 'a list of rules' })
  .min(1, { error: 'one rule or more' })
  .describe('For a changed protocol with other quorums: the rules about majorities that do not apply to it.');
