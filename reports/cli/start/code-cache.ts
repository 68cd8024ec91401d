/**
 * Caches the V8 bytecode of scripts in the user's cache folder. A broken cache only makes the start slower.
 * With `module.enableCompileCache` instead, a short `run` takes about a tenth more CPU time (Node 26).
 */
import * as fs from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { cachedDataVersionTag, setFlagsFromString } from 'node:v8';
import { Script } from 'node:vm';
import { crc32 } from 'node:zlib';
import { cacheFolder } from '../../../sim/io/cache-folder.ts';

/** How many folders stay, the newest first. There is one for each install, version of Node and set of V8 flags. */
const KEPT_FOLDERS = 16;
/** A cache file begins with the hash of its source and of the bytecode that follows. */
const HASH_LENGTH = 8;

/** Only the user can write the folder, so a checksum is enough. SHA-256 would take 50 ms at each start. */
const hashOf = (data: string | Buffer, before = 0): string =>
  crc32(data, before).toString(16).padStart(HASH_LENGTH, '0');

let caches: string | undefined;

/** Compiles a file as the body of a function with these parameters. */
export function cachedScript(filename: string, parameters: readonly string[]): Script {
  const body = fs.readFileSync(filename);
  const source = `(function (${parameters.join()}) {${body.toString()}\n})`;
  try {
    caches ??= cacheFolder('zabsim-bytecode');
    const key = [process.version, process.arch, cachedDataVersionTag(), dirname(filename)].join();
    const path = join(caches, hashOf(key), basename(filename));
    const file = fs.existsSync(path) ? fs.readFileSync(path) : Buffer.alloc(0);
    const cachedData = file.subarray(HASH_LENGTH);
    // V8 checks only the length of the source. It does not detect damaged bytecode, and may crash on it.
    const checksumOf = (bytecode: Buffer): string => hashOf(bytecode, crc32(body));
    if (checksumOf(cachedData) === file.toString('latin1', 0, HASH_LENGTH)) {
      const script = new Script(source, { filename, cachedData });
      if (script.cachedDataRejected !== true) return script;
    }
    makeFolder(dirname(path));
    const script = compiledWhole(source, filename);
    const bytecode = script.createCachedData();
    fs.writeFileSync(path, Buffer.concat([Buffer.from(checksumOf(bytecode)), bytecode]));
    return script;
  } catch {
    return new Script(source, { filename });
  }
}

/** Leaves no function lazy, so that the bytecode serves every command. */
function compiledWhole(source: string, filename: string): Script {
  setFlagsFromString('--no-lazy');
  try {
    return new Script(source, { filename });
  } finally {
    setFlagsFromString('--lazy');
  }
}

/** Throws if the folder cannot be written. A new folder takes the place of the oldest one. */
function makeFolder(folder: string): void {
  if (fs.existsSync(folder)) return fs.accessSync(folder, fs.constants.W_OK);
  fs.mkdirSync(folder, { recursive: true });
  const folders = fs.readdirSync(dirname(folder)).map((name) => join(dirname(folder), name));
  folders.sort((a, b) => fs.statSync(b).mtimeMs - fs.statSync(a).mtimeMs);
  for (const old of folders.slice(KEPT_FOLDERS)) fs.rmSync(old, { recursive: true });
}
