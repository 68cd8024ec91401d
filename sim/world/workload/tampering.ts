import { requestPacket } from '../../../protocol/wire/client-codec.ts';
import { JuteReader } from '../../../protocol/wire/jute-reader.ts';
import { JuteWriter } from '../../../protocol/wire/jute-writer.ts';
import type { ReceivedRequest } from '../../../protocol/wire/requests.ts';
import { WireError } from '../../../protocol/wire/wire-error.ts';
import type { News } from '../../model/plan/client-code.ts';
import type { CodeAction } from '../../model/plan/client-plan.ts';

/**
 * Changes what passes between a client's code and its connection, in the extra runs that verify that the user's test
 * can fail. The servers need no change.
 */
export interface Tampering {
  outgoing(action: CodeAction): CodeAction;
  /** Changes an answer or event on its way to the user's code. Returns undefined to drop it. */
  incoming(news: News): News | undefined;
  /** Returns the events that the code gets once more, after it has got this news. */
  repeatedAfter?(news: News): readonly News[];
}

/** Changes the requests in the frames of a client library. */
export class FrameEditor {
  /** The connections whose next frame is their connect request. */
  readonly #newConnections = new Set<number>();

  onConnect(connection: number): void {
    this.#newConnections.add(connection);
  }

  /** A connect request stays as it is. */
  edited({ connection, frame }: Extract<CodeAction, { do: 'send' }>, edit: Edit): Uint8Array {
    return this.#newConnections.delete(connection) ? frame : editedFrame(frame, edit);
  }
}

type Edit = (body: ReceivedRequest, xid: number) => ReceivedRequest;

/** Returns the same frame if `edit` returns the same body. A frame that isn't a request stays as it is. */
export function editedFrame(frame: Uint8Array, edit: Edit): Uint8Array {
  try {
    const packet = requestPacket.read(new JuteReader(frame));
    const body = edit(packet.body, packet.xid);
    if (body === packet.body) return frame;
    const writer = new JuteWriter();
    requestPacket.write(writer, { ...packet, body });
    return writer.take();
  } catch (error) {
    if (error instanceof WireError) return frame;
    throw error;
  }
}
