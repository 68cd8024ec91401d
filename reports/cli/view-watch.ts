/** `zabsim view FILE --watch`: serves the page on localhost, and notifies the page when the file has changed. */
import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { BadInput, UsageError } from '../../scenarios/io/errors.ts';
import { pageWith } from '../formats/page-file.ts';
import type { FileChange, RunRequest } from '../page/run-request.ts';
import { printable } from '../text/layout/display-width.ts';
import { problemsText } from '../text/commands/problem-text.ts';
import type { CommandLineDeps } from './deps.ts';
import { WatchedInputs } from './watch/watched-inputs.ts';

export interface WatchedFile {
  readonly scenario: string;
  /** Reads the files. Rejects with BadInput or UsageError if they have a mistake. */
  load(deps: CommandLineDeps): Promise<RunRequest>;
}

/** Returns when the user interrupts. `onStart` gets the address of the page. */
export async function watchFile(
  deps: CommandLineDeps,
  file: WatchedFile,
  onStart: (address: string) => Promise<void>,
): Promise<void> {
  const signal = deps.interruptSignal();
  let inputs = new WatchedInputs();
  const load = (): Promise<RunRequest> =>
    file.load({
      ...deps,
      withInputFiles: (loadFrom) => deps.withInputFiles((files) => loadFrom(inputs.following(files))),
    });
  const server = new PageServer(deps.pages.built(), await load());
  try {
    const address = await server.start();
    deps.stderr.write(`The page follows ${printable(file.scenario)}. Ctrl-C ends this.\n`);
    await onStart(address);
    while ((await inputs.nextChange(signal)).length > 0) {
      inputs = new WatchedInputs();
      const change = await changeOf(load);
      if ('problems' in change) deps.stderr.write(`${change.problems}\n`);
      server.tell(change);
    }
  } finally {
    server.close();
  }
}

async function changeOf(load: () => Promise<RunRequest>): Promise<FileChange> {
  try {
    return { request: await load() };
  } catch (error) {
    if (error instanceof BadInput) return { problems: problemsText(error.problems).trimEnd() };
    if (error instanceof UsageError) return { problems: `error: ${printable(error.message)}` };
    throw error;
  }
}

/**
 * Has two addresses: the page, and a stream of changes. No request can name a file. Both addresses begin with a random
 * word, so that other users of the machine and other pages in the browser cannot read the scenario.
 */
class PageServer {
  readonly #path = `/${randomUUID()}`;
  readonly #server = createServer((request, response) => this.#answer(request, response));
  readonly #streams = new Set<ServerResponse>();
  readonly #page: string;
  /** The run from the last version of the file that had no mistake. */
  #request: RunRequest;
  #lastChange: FileChange | undefined = undefined;

  constructor(page: string, request: RunRequest) {
    this.#page = page;
    this.#request = request;
  }

  async start(): Promise<string> {
    await once(this.#server.listen(0, '127.0.0.1'), 'listening');
    const { address, port } = this.#server.address() as AddressInfo;
    return `http://${address}:${port}${this.#path}`;
  }

  close(): void {
    this.#server.close();
    this.#server.closeAllConnections();
  }

  tell(change: FileChange): void {
    if ('request' in change) this.#request = change.request;
    this.#lastChange = change;
    for (const stream of this.#streams) stream.write(eventOf(change));
  }

  #answer({ url }: IncomingMessage, response: ServerResponse): void {
    if (url === this.#path) this.#sendPage(response);
    else if (url === `${this.#path}/changes`) this.#openStream(response);
    else response.writeHead(404).end();
  }

  #sendPage(response: ServerResponse): void {
    const source = `<meta name="changes" content="${this.#path}/changes" />`;
    const page = pageWith(this.#page.replace('<title>', `${source}<title>`), [this.#request]);
    response.writeHead(200, { 'content-type': 'text/html', 'cache-control': 'no-store' }).end(page);
  }

  /** The file may have changed since the page was sent, so a stream begins with the last change. */
  #openStream(response: ServerResponse): void {
    response.writeHead(200, { 'content-type': 'text/event-stream' }).flushHeaders();
    this.#streams.add(response);
    response.on('close', () => this.#streams.delete(response));
    if (this.#lastChange !== undefined) response.write(eventOf(this.#lastChange));
  }
}

/** A server-sent event ends at an empty line, and JSON has no line break. */
const eventOf = (change: FileChange): string => `data: ${JSON.stringify(change)}\n\n`;
