import { execFileSync, spawn, spawnSync } from 'node:child_process';
import * as fs from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { text as textOf } from 'node:stream/consumers';
import { pathToFileURL } from 'node:url';
import { beforeEach, describe, expect, it } from 'vitest';
import { canonicalPath, OutputFile, writeWhole } from '../../../scenarios/io/whole-file.ts';

let folder = '';
beforeEach(() => void (folder = fs.mkdtempSync(join(tmpdir(), 'zabsim-'))));

const at = (name: string): string => join(folder, name);
const read = (name: string): string => fs.readFileSync(at(name), 'utf8');
const names = (): readonly string[] => fs.readdirSync(folder).sort();

const MODULE = pathToFileURL(resolve('scenarios/io/whole-file.ts')).href;

/** Runs code that uses the writer in a process of its own, and returns the message of its error. */
function errorOf(code: string, shell = 'exec "$@"'): string {
  const script = `import { OutputFile, writeWhole } from '${MODULE}';
    try { ${code} } catch (error) { console.error(error.message); }`;
  const words = ['-c', shell, 'sh', process.execPath, '--input-type=module', '-e', script];
  return spawnSync('sh', words, { cwd: folder, encoding: 'utf8' }).stderr;
}

describe('a file that Zabsim writes', () => {
  it('replaces the older one only when it is closed, and gets its permissions', () => {
    fs.writeFileSync(at('a'), 'old', { mode: 0o640 });
    const file = new OutputFile(at('a'));
    expect(names()).toEqual(['a']);
    file.write('new');
    expect(read('a')).toBe('old');
    file.close();
    expect([names(), read('a'), fs.statSync(at('a')).mode & 0o777]).toEqual([['a'], 'new', 0o640]);
  });

  it('leaves nothing if it is discarded', () => {
    const file = new OutputFile(at('a'));
    file.write('new');
    file.discard();
    file.close();
    expect(names()).toEqual([]);
  });

  it('can be read while it grows, once it is published', () => {
    const file = new OutputFile(at('new/folder/a'));
    file.write('1');
    file.publish();
    file.write('2');
    file.discard();
    expect(read('new/folder/a')).toBe('12');
  });

  it.each(['close', 'discard'] as const)('waits on the disk if it is large, until `%s`', (end) => {
    fs.writeFileSync(at('a'), 'old');
    const file = new OutputFile(at('a'));
    const parts = Array.from({ length: 20 }, (_, mib) => String(mib % 10).repeat(2 ** 20));
    for (const part of parts) file.write(part);
    expect([names().length, read('a')]).toEqual([2, 'old']);
    file[end]();
    expect([names(), read('a') === (end === 'close' ? parts.join('') : 'old')]).toEqual([['a'], true]);
  });

  it('leaves the older one if the disk takes only a part of it', () => {
    fs.writeFileSync(at('a'), 'old');
    expect(errorOf("writeWhole('a', 'x'.repeat(5000))", 'ulimit -f 1; exec "$@"')).toContain('no space left');
    expect([names(), read('a')]).toEqual([['a'], 'old']);
  });

  it('may have the longest name that the file system allows', () => {
    writeWhole(at('a'.repeat(255)), 'new');
    expect(read('a'.repeat(255))).toBe('new');
  });

  it('is written where symbolic links lead, also if nothing is there yet', () => {
    fs.mkdirSync(at('real/below'), { recursive: true });
    fs.symlinkSync('real/below', at('short'));
    fs.symlinkSync('../a', at('short/link'));
    expect(canonicalPath(at('short/link'))).toBe(canonicalPath(`${folder}/./real/a`));
    expect(canonicalPath(at('short/no/b'))).toBe(canonicalPath(at('real/below/no/b')));
    for (const text of ['first', 'second']) writeWhole(at('short/link'), text);
    expect([read('real/a'), fs.readlinkSync(at('short/link'))]).toEqual(['second', '../a']);
  });

  it('goes through a named pipe, which stays one', async () => {
    execFileSync('mkfifo', [at('pipe')]);
    const reader = spawn('cat', [at('pipe')]);
    writeWhole(at('pipe'), 'new');
    expect(await textOf(reader.stdout)).toBe('new');
    expect(fs.statSync(at('pipe')).isFIFO()).toBe(true);
  });

  it('stands among what the command prints if it is /dev/stdout, and that is a file', () => {
    const code = "console.log(1); writeWhole('/dev/stdout', '2\\n'); console.log(3)";
    expect(errorOf(code, 'exec "$@" > out')).toBe('');
    expect(read('out')).toBe('1\n2\n3\n');
  });

  it.each([
    ['it is a folder', ''],
    ['it is a folder', 'new/'],
    ['a part of the path is not a folder', 'file/a'],
    ['too many symbolic links', 'loop'],
    ['the name is too long', 'a'.repeat(256)],
  ])('is refused before anything is written if %s', (cause, name) => {
    fs.writeFileSync(at('file'), '');
    fs.symlinkSync('loop', at('loop'));
    expect(() => new OutputFile(at(name))).toThrow(`cannot write ${at(name)}: ${cause}`);
    expect(names()).toEqual(['file', 'loop']);
  });

  it('ends with its last whole part if the disk fills up while it grows', () => {
    const code =
      "const file = new OutputFile('a', 'append'); file.write('1\\n'); file.write('2'.repeat(5000))";
    expect(errorOf(code, 'ulimit -f 1; exec "$@"')).toContain('cannot write a: no space left on the device');
    expect(read('a')).toBe('1\n');
  });

  it('respects write protection, and needs no permission for the folder', () => {
    fs.writeFileSync(at('open'), 'old');
    fs.writeFileSync(at('protected'), 'old');
    fs.chmodSync(at('open'), 0o666);
    fs.chmodSync(at('protected'), 0o444);
    fs.chmodSync(folder, 0o555);
    // Permissions do not bind root.
    const code = `if (process.getuid() === 0) process.setuid(65534);
      writeWhole('open', 'new'); writeWhole('protected', 'new')`;
    const error = errorOf(code, 'TMPDIR=/tmp exec "$@"');
    fs.chmodSync(folder, 0o700);
    expect(error).toBe('cannot write protected: permission denied\n');
    expect([read('open'), read('protected')]).toEqual(['new', 'old']);
  });
});
