import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { afterAll, describe, expect, it } from 'vitest';
import { readText } from '../../../../../scenarios/addons/logs/files/file-text.ts';

const folder = mkdtempSync(join(tmpdir(), 'zabsim-'));
afterAll(() => {
  rmSync(folder, { recursive: true });
});

async function read(path: string): Promise<{ text: string; problem: string | undefined }> {
  const pieces: string[] = [];
  const problem = await readText(
    path,
    () => undefined,
    (piece) => pieces.push(piece) > 0,
  );
  return { text: pieces.join(''), problem };
}

function saved(content: Buffer): string {
  writeFileSync(join(folder, 'zk1.log'), content);
  return join(folder, 'zk1.log');
}

describe('the text of a log', () => {
  it('keeps all around an invalid byte', async () => {
    expect(await read(saved(Buffer.from('/müller\n/café', 'latin1')))).toEqual({
      text: '/m\ufffdller\n/caf\ufffd',
    });
  });

  it('is not read from a small gzip file that holds a large one', async () => {
    const member = gzipSync('\n'.repeat(2 ** 20));
    const inner = Buffer.concat(Array.from({ length: 1000 }, () => member));
    expect(await read(saved(gzipSync(inner)))).toEqual({
      text: '',
      problem: expect.stringContaining('holds another gzip file of more than 10 times its size') as unknown,
    });
  });

  it('is not read from four layers of gzip', async () => {
    const { problem } = await read(saved(gzipSync(gzipSync(gzipSync(gzipSync('text'))))));
    expect(problem).toContain('is compressed with gzip more than 3 times');
  });

  it('is not waited for on a device that has only zeros', async () => {
    expect(await read('/dev/zero')).toEqual({ text: '', problem: 'has only zeros in its first 256 MiB' });
  });
});
