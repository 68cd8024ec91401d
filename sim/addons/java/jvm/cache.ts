import { createHash } from 'node:crypto';
import * as fs from 'node:fs';
import { join } from 'node:path';
import { cacheFolder } from '../../../io/cache-folder.ts';
import { ifPossible, orElse } from '../../../kernel/errors.ts';

const KEPT_IN_CACHE = 48;
/** A folder stays for a week after its use, because a long campaign starts new JVMs from it. */
const IN_USE_MS = 7 * 24 * 3_600_000;
const CHECKSUM = 'checksum';
/** A folder may have this file, with a path in each line. It is built again when one of those changes. */
export const INPUTS = 'inputs';
/** Loader.java adds classes to this subfolder later, each with a checksum of its own. */
export const REWRITTEN = 'rewritten';

/** These change when the file does, or a file below the folder that ClassPathHash.java reads. */
export function stampsOf(path: string): readonly string[] {
  const own = stampOf(path);
  if (own !== path) return [own];
  const ending = join(process.cwd(), '/').startsWith(join(fs.realpathSync(path), '/')) ? '.class' : '';
  const names = fs
    .readdirSync(path, { recursive: true, encoding: 'utf8' })
    .filter((name) => name.endsWith(ending));
  return [path, ...names.sort().map((name) => stampOf(join(path, name)))];
}

/** That of a folder is its path. */
function stampOf(path: string): string {
  const stats = fs.statSync(path, { throwIfNoEntry: false });
  return stats?.isDirectory() === true ? path : [path, stats?.size, stats?.mtimeMs, stats?.ctimeMs].join();
}

function checksumOf(folder: string): string {
  const hash = createHash('sha256');
  for (const entry of fs.readdirSync(folder, { withFileTypes: true })) {
    const path = join(folder, entry.name);
    if (entry.name === CHECKSUM) continue;
    hash.update(entry.name);
    if (entry.name !== REWRITTEN) hash.update(entry.isDirectory() ? checksumOf(path) : fs.readFileSync(path));
    if (entry.name === INPUTS)
      hash.update(fs.readFileSync(path, 'utf8').split('\n').flatMap(stampsOf).join());
  }
  return hash.digest('hex');
}

function isWhole(folder: string): boolean {
  return orElse(false, () => fs.readFileSync(join(folder, CHECKSUM), 'utf8') === checksumOf(folder));
}

/** Folders that are built again if they are damaged. Only those that were used last stay. */
export class Cache {
  readonly #path: string;

  /** `temporary` stands in for a cache that cannot be used. */
  constructor(temporary: string) {
    try {
      this.#path = cacheFolder('zabsim-java');
      fs.accessSync(this.#path, fs.constants.W_OK);
    } catch {
      this.#path = temporary;
    }
  }

  async folder(key: readonly string[], fill: (folder: string) => Promise<void>): Promise<string> {
    const folder = join(this.#path, createHash('sha256').update(key.join('\0')).digest('hex').slice(0, 32));
    if (!isWhole(folder)) await this.#add(folder, fill);
    fs.utimesSync(folder, new Date(), new Date());
    return folder;
  }

  async #add(folder: string, fill: (folder: string) => Promise<void>): Promise<void> {
    const draft = fs.mkdtempSync(`${folder}-`);
    try {
      await fill(draft);
      fs.mkdirSync(join(draft, REWRITTEN));
      fs.writeFileSync(join(draft, CHECKSUM), checksumOf(draft));
      if (fs.existsSync(folder) && !isWhole(folder)) fs.rmSync(folder, { recursive: true, force: true });
      fs.renameSync(draft, folder);
    } catch (error) {
      // Another process may have been faster.
      if (!isWhole(folder)) throw error;
    } finally {
      // An interrupted compiler may still be writing into the draft, which then goes with the other old folders.
      ifPossible(() => fs.rmSync(draft, { recursive: true, force: true }));
    }
    this.#dropOld();
  }

  #dropOld(): void {
    const usedAt = (path: string): number => fs.statSync(path, { throwIfNoEntry: false })?.mtimeMs ?? 0;
    const all = fs.readdirSync(this.#path).map((name) => join(this.#path, name));
    for (const old of all.sort((a, b) => usedAt(b) - usedAt(a)).slice(KEPT_IN_CACHE))
      if (Date.now() - usedAt(old) > IN_USE_MS) fs.rmSync(old, { recursive: true, force: true });
  }
}
