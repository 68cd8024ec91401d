import type { EventType } from '../../../../protocol/client-packets.ts';
import { formatZxid, type Zxid } from '../../../../protocol/zxid.ts';
import { counted } from '../../../kernel/numbers.ts';
import type { Party } from '../../../model/trace/party.ts';
import { rule } from '../rule.ts';

interface OfPath {
  readonly client: Party;
  readonly path: string;
}

export const tooManyWatchesFired = rule<OfPath & { eventType: EventType; fired: number; most: number }>(
  'too-many-watches-fired',
  ({ client, path, eventType, fired, most }, { who, when }) => [
    `${who(client)} passed ${eventType} of ${path} on to ${counted(fired, 'watcher')} ${when()}`,
    `but it had set at most ${most} for such an event`,
  ],
);

export const wrongRelativeZxid = rule<{ client: Party; zxid: Zxid }>(
  'wrong-relative-zxid',
  ({ client, zxid }, { who, when }) => [
    `${who(client)} set its watches again ${when()}, as if it had seen all changes up to ${formatZxid(zxid)}`,
    'but no reply that it had read had so high a zxid',
  ],
);
