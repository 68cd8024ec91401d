/** Packs a text for a URL or for the HTML file of the page: deflate, then Base64 with the alphabet for URLs. */

export async function pack(text: string): Promise<string> {
  const stream = new Blob([text]).stream().pipeThrough(new CompressionStream('deflate-raw'));
  return (await new Response(stream).bytes()).toBase64({ alphabet: 'base64url', omitPadding: true });
}

/** A short packed text can unpack to a thousand times its size, and a link may come from anybody. */
const MAX_MIB = 64;

/** Rejects if the text is damaged or too large. */
export async function unpack(packed: string): Promise<string> {
  const reader = inflated(packed).getReader();
  const decoder = new TextDecoder();
  let text = '';
  for (let part = await reader.read(); !part.done; part = await reader.read()) {
    text += decoder.decode(part.value, { stream: true });
    if (text.length > MAX_MIB * 2 ** 20) throw new TooLarge(`it has more than ${MAX_MIB} MiB`);
  }
  return text + decoder.decode();
}

export class TooLarge extends Error {}

/** Unpacks a script of the page. The first frame waits for it, so no time is spent on decoding the bytes to a text. */
export const unpackScript = (packed: string): Promise<Blob> =>
  new Response(inflated(packed), { headers: { 'content-type': 'text/javascript' } }).blob();

const inflated = (packed: string): ReadableStream<Uint8Array> =>
  new Blob([Uint8Array.fromBase64(packed, { alphabet: 'base64url' })])
    .stream()
    .pipeThrough<Uint8Array>(new DecompressionStream('deflate-raw'));
