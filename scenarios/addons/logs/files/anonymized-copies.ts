/** Writes anonymized copies of logs, which can be attached to a public bug report (`zabsim logs --neutral`). */
import { existsSync, lstatSync, rmSync, utimesSync } from 'node:fs';
import { basename, join } from 'node:path';
import { bareLineOf } from '../clients/reader.ts';
import type { Analysis } from '../incident.ts';
import { dateInName, FileReader } from '../read/file-reader.ts';
import { FormReader } from '../read/form.ts';
import { letters, Anonymizer } from '../read/anonymizer.ts';
import { Streams } from '../read/stream.ts';
import { nameOf, numberInName } from '../read/writers.ts';
import { writing, OutputFile } from '../../../io/whole-file.ts';
import { UsageError } from '../../../io/errors.ts';
import { STANDARD_INPUT } from '../../../io/files.ts';
import { isFile, readText } from './file-text.ts';
import { modifiedAt, nameOfSource, type Sources, totalSize } from './sources.ts';

interface CopyControl {
  readonly signal: AbortSignal;
  /** Gets the share of the work that is done, from 0 to 1. */
  readonly onProgress?: (share: number) => void;
}

/**
 * Copies the logs of servers, the lines of clients and the zoo.cfg files, and returns the new paths, or undefined if
 * the signal aborts. Other files are left out, because nobody knows what they reveal. Throws UsageError before anything
 * is written if one of the paths exists. Either all copies remain or none, because a part of the logs would give a
 * wrong diagnosis.
 */
export async function writeAnonymizedCopies(
  sources: Sources,
  folder: string,
  { signal, onProgress }: CopyControl,
): Promise<string[] | undefined> {
  const pipe = sources.logs.find((path) => path === STANDARD_INPUT || (existsSync(path) && !isFile(path)));
  if (pipe !== undefined)
    throw new UsageError(
      `--neutral reads each log twice, which ${nameOfSource(pipe)} does not allow; save it as a file first`,
    );
  const total = 2 * totalSize(sources.logs) + totalSize(sources.configs);
  let bytes = 0;
  const copier = new Copier((count) => onProgress?.((bytes += count) / total), signal);
  const logs: string[] = [];
  for (const path of sources.logs) if (await copier.isLog(path)) logs.push(path);
  if (signal.aborted) return undefined;
  const configNames = sources.configs.map(
    (path, index) => [path, index === 0 ? 'zoo.cfg' : `zoo_${letters(index + 1)}.cfg`] as const,
  );
  const copies = [...anonymizedNames(logs), ...configNames].map(([from, name]) => ({
    from,
    to: join(folder, name),
  }));
  const taken = copies.find(({ to }) => writing(to, () => lstatSync(to, { throwIfNoEntry: false })));
  if (taken !== undefined)
    throw new UsageError(`--neutral: ${taken.to} exists and is not replaced; give the name of a new folder`);
  const made: string[] = [];
  try {
    for (const { from, to } of copies) {
      if (!(await copier.copy(from, to))) return undefined;
      made.push(to);
      // The copy keeps the modification time, because lines without a date get their date from it.
      writing(to, () => utimesSync(to, new Date(), new Date(modifiedAt(from))));
    }
    return made;
  } finally {
    if (made.length < copies.length) for (const path of made) rmSync(path, { force: true });
  }
}

/** The part of a diagnosis that the copies must share with the logs. Names and quotations differ. */
export function gistOf(analysis: Analysis | undefined): string {
  const { verdict, outages = [], faults = [], symptoms = [], sessions = [] } = analysis?.incident ?? {};
  return [
    verdict,
    ...outages.map(({ from, to, causes, servers }) => [from, to, causes, servers].join(' ')),
    ...faults.map(({ kind, sid, from }) => `${kind} ${sid} ${from}`),
    ...symptoms.map(({ id, sid, severity }) => `${id} ${sid} ${severity}`).sort(),
    ...sessions.map(({ fate, cause }) => `${fate} ${cause}`),
  ].join('\n');
}

/** The new names keep only what the reader uses: which files belong together, the server's number, and the date. */
function anonymizedNames(paths: readonly string[]): [path: string, name: string][] {
  const stems = new Map<string, string>();
  const counts = new Map<string, number>();
  const unique = (name: string, suffix: (count: number) => string): string => {
    const count = counts.get(name) ?? 0;
    counts.set(name, count + 1);
    return count === 0 ? name : name + suffix(count);
  };
  return paths.map((path) => {
    const family = nameOf({ path, name: '' });
    const stem = stems.getOrInsertComputed(family, () =>
      unique(`zk${numberInName(family) ?? ''}`, (count) => `_${letters(count + 1)}`),
    );
    const date = dateInName(path);
    const day = date === undefined ? '' : `.${new Date(date).toISOString().slice(0, 10)}`;
    return [path, unique(`${stem}.log${day}`, (count) => `.${count}`)];
  });
}

class Copier {
  readonly #anonymizer = new Anonymizer();
  readonly #onBytes: (count: number) => void;
  readonly #signal: AbortSignal;
  /** Of these files only the messages of clients are copied, because the lines of an application may say anything. */
  readonly #ofApplications = new Set<string>();

  constructor(onBytes: (count: number) => void, signal: AbortSignal) {
    this.#signal = signal;
    this.#onBytes = onBytes;
  }

  /** Whether the file is the log of a server or a client. */
  async isLog(path: string): Promise<boolean> {
    const file = new FileReader(path, modifiedAt(path), new Streams());
    await readText(path, this.#onBytes, (text) => file.write(text) && !this.#signal.aborted);
    file.end();
    const hasServer = file.streams.some(({ isOfServer }) => isOfServer);
    if (file.hasClient && !hasServer) this.#ofApplications.add(path);
    return hasServer || file.hasClient || file.isTimeless || file.problem === undefined;
  }

  /** Returns false if the signal aborts. */
  async copy(from: string, to: string): Promise<boolean> {
    const output = new OutputFile(to);
    const isConfig = basename(to).endsWith('.cfg');
    const pending: string[] = [];
    const onLine = (line: string): void => {
      if (!isConfig) pending.push(this.#anonymizer.anonymize(line), '\n');
      // The comments of a zoo.cfg are left out, because they may say anything.
      else if (!/^\s*[#!]/.test(line)) pending.push(this.#anonymizer.replaceNames(line), '\n');
    };
    const store = new Streams();
    store.clients.onStep = (step) => onLine(bareLineOf(step));
    const lines = this.#ofApplications.has(from)
      ? new FileReader(from, modifiedAt(from), store)
      : new FormReader(({ text }) => onLine(text), true);
    const flush = (): void => output.write(pending.splice(0).join(''));
    try {
      await readText(from, this.#onBytes, (text) => {
        lines.write(text);
        flush();
        return !this.#signal.aborted;
      });
      if (this.#signal.aborted) return false;
      lines.end();
      flush();
      output.close();
      return true;
    } finally {
      output.discard();
    }
  }
}
