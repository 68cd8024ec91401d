import type { Objection } from '../../../scenarios/compare/cell.ts';
import { cutList } from '../../../sim/kernel/numbers.ts';
import type { Finding } from '../findings/finding.ts';

/** Why a configuration doesn't pass, as a finding. `what` names the configuration, such as `zoo.cfg`. */
export function objectionFinding(what: string, { outcome, names }: Objection): Finding {
  const subject = 'the configuration';
  const list = cutList(names, 5);
  return outcome === 'failed'
    ? { kind: 'failed', subject, what: `${what} fails: ${list}.` }
    : { kind: 'notShown', subject, what: `${what} isn't fully tested, because the runs leave out ${list}.` };
}
