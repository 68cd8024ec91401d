/** What a rehearsal doesn't test whatever the files' differences are. A statement accepts each reason by its name. */
import { unsimulatedLimits } from '../simulated-limits.ts';
import type { Change } from './change.ts';
import { hasOneFile } from './platform/stops.ts';

export interface Untested {
  /** The name for the statement's `accepts`. */
  readonly name: string;
  readonly text: string;
}

export const untestedIn = (change: Change): readonly Untested[] =>
  [...noChange(change), ...limitsOf(change)].filter(({ name }) => !change.statement.accepts?.includes(name));

/** One file on both sides is usually a typo, which would let every change through a CI gate. */
const noChange = (change: Change): readonly Untested[] =>
  hasOneFile(change) && change.before.release === change.after.release
    ? [
        {
          name: 'plainRestart',
          text: 'any change: both sides are the same file, so the runs only restart the servers',
        },
      ]
    : [];

const limitsOf = ({ after: { deployment, setup } }: Change): readonly Untested[] =>
  (deployment ? unsimulatedLimits(deployment, setup.plan.data?.bytes) : []).map(({ objection, message }) => ({
    name: objection?.name ?? '',
    text: `a limit of the containers: ${message}`,
  }));
