import type { Sid } from '../../../protocol/ids.ts';
import type { Micros } from '../../kernel/time.ts';
import type { Party } from '../../trace/party.ts';
import { rule } from '../rule.ts';
import { setText } from '../words.ts';

export const syncWithoutProof = rule<{ server: Party; askedAt: Micros; confirmed: readonly Sid[] }>(
  'sync-without-proof',
  ({ server, askedAt, confirmed }, { who, when }) => [
    `${who(server)} got a sync ${when(askedAt)}, and answered it ${when()}`,
    `but only ${setText(confirmed)} had confirmed since then that it still leads, which is no quorum`,
  ],
);
