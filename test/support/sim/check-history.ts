import { bestSteps, SHOWN_STEPS, stepText } from '../../../sim/explain/code/history-steps.ts';
import type { PromiseResult } from '../../../sim/model/trace/result.ts';

/** The steps that the report of a failed check shows, on one line: `alice#2 created /a | bob deleted /a`. */
export const shownSteps = (promise: PromiseResult | undefined): string =>
  bestSteps(promise?.story?.steps ?? [], SHOWN_STEPS)
    .map((step) => {
      const { who, sessionNumber } = step;
      const name =
        who === undefined ? '' : `${who}${sessionNumber === undefined ? '' : `#${sessionNumber}`} `;
      return name + stepText(step);
    })
    .join(' | ');
