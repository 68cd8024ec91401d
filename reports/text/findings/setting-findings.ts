/** What reports say of the TLS and SASL handshakes that servers have refused. */
import { type HandshakeRefusal, REFUSALS } from '../../../sim/model/catalogues/refusals.ts';
import { duration, listed } from '../../../sim/kernel/numbers.ts';
import type { RunResult } from '../../../sim/model/trace/result.ts';

export const latestRefusals = ({ refusals = [] }: RunResult): readonly HandshakeRefusal[] =>
  refusals.toSorted((a, b) => b.lastMs - a.lastMs);

/** One sentence for each reason for which a handshake was refused, the latest first. */
export const refusalTexts = (result: RunResult): string[] =>
  latestRefusals(result).map(
    ({ servers, reason, firstMs }) =>
      `${listed(servers)} refused ${REFUSALS[reason].what}, first at ${duration(firstMs)}.`,
  );
