/** Lets the checkers see what a Java client and a real server say to each other in TLS. */
import { ByteQueue } from '../../../../protocol/wire/byte-queue.ts';
import { JuteWriter } from '../../../../protocol/wire/jute-writer.ts';

export const NO_BYTES: Uint8Array = new Uint8Array();

/** A frame of ZooKeeper with its length in front. */
export function framed(frame: Uint8Array): Uint8Array {
  const to = new JuteWriter();
  to.buffer(frame);
  return to.take();
}

/** RFC 8446, 5.1: a record begins with its type, two bytes of version, and two of length. */
const HEADER_BYTES = 5;
const TYPES = [0x14, 0x15, 0x16, 0x17];
/** Tls.java knows a record by so many of its last bytes, which no other record shares. */
const TAG_BYTES = 16;

export const isTls = (bytes: Uint8Array): boolean => TYPES.includes(bytes[0] ?? 0);

const keyOf = (tag: Uint8Array): string => tag.join();

/** What the SSLEngines of one process have encrypted. An engine does not know its socket, so the bytes tell. */
export class Sealed {
  readonly #plainOf = new Map<string, Uint8Array>();

  add({ tag, plain }: { readonly tag: string; readonly plain: string }): void {
    this.#plainOf.set(keyOf(Uint8Array.fromBase64(tag)), Uint8Array.fromBase64(plain));
  }

  /** Undefined for a record of TLS itself. */
  take(record: Uint8Array): Uint8Array | undefined {
    const key = keyOf(record.subarray(-TAG_BYTES));
    const plain = this.#plainOf.get(key);
    this.#plainOf.delete(key);
    return plain;
  }
}

/** One packet with its encrypted bytes. Those of TLS itself have no content. */
interface Opened<Content> {
  readonly content?: Content;
  readonly bytes: Uint8Array;
}

/** Divides what one side of a connection writes into packets. */
export class TlsRecords<Content> {
  readonly #sealed: Sealed;
  readonly #divide: (plain: Uint8Array) => readonly Content[];
  readonly #bytes = new ByteQueue();
  /** The length of the whole records that have completed no packet yet. */
  #held = 0;

  /** `divide` returns the packets that further plain bytes complete. */
  constructor(sealed: Sealed, divide: (plain: Uint8Array) => readonly Content[]) {
    this.#sealed = sealed;
    this.#divide = divide;
  }

  /** The last packet of a record carries all its bytes, so that no effect comes before its cause. */
  read(bytes: Uint8Array): readonly Opened<Content>[] {
    this.#bytes.push(bytes);
    const opened: Opened<Content>[] = [];
    for (let record; (record = this.#nextRecord()) !== undefined;) {
      const plain = this.#sealed.take(record);
      if (plain === undefined) {
        opened.push({ bytes: this.#takeHeld() });
        continue;
      }
      const contents = this.#divide(plain);
      for (const [index, content] of contents.entries())
        opened.push({ content, bytes: index === contents.length - 1 ? this.#takeHeld() : NO_BYTES });
    }
    return opened;
  }

  /** Bytes that are no TLS pass as they are, so that their receiver can refuse them. */
  #nextRecord(): Uint8Array | undefined {
    const rest = this.#bytes.unread.subarray(this.#held);
    const [, , , high = 0, low = 0] = rest;
    const length = isTls(rest) ? HEADER_BYTES + 256 * high + low : rest.length;
    if (length === 0 || rest.length < length) return undefined;
    this.#held += length;
    return rest.subarray(0, length);
  }

  #takeHeld(): Uint8Array {
    const held = this.#bytes.unread.subarray(0, this.#held);
    this.#bytes.skip(this.#held);
    this.#held = 0;
    return held;
  }
}
