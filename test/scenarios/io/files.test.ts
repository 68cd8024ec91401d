import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync, truncateSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { loadScenario, loadZooCfg } from '../../../scenarios/format/loader.ts';
import { loadProfile } from '../../../scenarios/fuzz/profile-file.ts';
import { HEAD } from '../../support/scenarios/scenario-text.ts';
import { DISK } from '../../../scenarios/io/files.ts';

const folder = mkdtempSync(join(tmpdir(), 'zabsim-'));
afterAll(() => {
  rmSync(folder, { recursive: true });
});

function saved(content: string | Buffer): string {
  writeFileSync(join(folder, 'story.yaml'), content);
  return join(folder, 'story.yaml');
}

const STORY = `${HEAD}clients:
  alice: { does: [{ at: 1s, create: /app, data: Müller }] }
expect:
  - { znode: /app, data: Möller }
`;

const utf16 = (text: string): Buffer => Buffer.from(text, 'utf16le');

describe('a scenario', () => {
  it.each([
    ['UTF-8 with a mark', `\ufeff${STORY}`],
    ['UTF-16 with CRLF', utf16(`\ufeff${STORY.replaceAll('\n', '\r\n')}`)],
    ['big-endian UTF-16', utf16(`\ufeff${STORY}`).swap16()],
    [
      'UTF-8, with a comment in Windows-1252,',
      Buffer.concat([Buffer.from(STORY), Buffer.from('# M\xfcller', 'latin1')]),
    ],
    ['lines that end with CR', STORY.replaceAll('\n', '\r')],
  ])('in %s gives the same plan as in UTF-8', (_, content) => {
    const clean = loadScenario(saved(STORY), DISK);
    expect(clean.ok).toBe(true);
    expect(loadScenario(saved(content), DISK)).toEqual(clean);
  });

  it('in Windows-1252 is refused at its first value that is not UTF-8, with a way to convert it', () => {
    const { problems } = loadScenario(saved(Buffer.from(`${STORY}# M\xfcller`, 'latin1')), DISK) as {
      problems: unknown;
    };
    const expected = expect.stringContaining('iconv -f WINDOWS-1252 -t UTF-8') as string;
    expect(problems).toMatchObject([
      { line: 7, column: 50, message: 'this byte is not valid UTF-8', expected },
    ]);
  });

  it.each([
    ['UTF-16LE without a mark', utf16(STORY)],
    ['UTF-16BE without a mark', utf16(STORY).swap16()],
    ['UTF-32LE', Buffer.from(`\xff\xfe\0\0${STORY.replace(/[^]/g, '$&\0\0\0')}`, 'latin1')],
    ['UTF-32BE', Buffer.from(`\0\0\xfe\xff${STORY.replace(/[^]/g, '\0\0\0$&')}`, 'latin1')],
  ])('in %s is refused with the cause', (_, content) => {
    expect(loadScenario(saved(content), DISK)).toMatchObject({
      problems: [{ message: expect.stringContaining('as in UTF-32, or in UTF-16 without') as string }],
    });
  });

  it('is refused by the size of its file, even if no string could hold it', () => {
    truncateSync(saved(''), 3 * 2 ** 30);
    expect(loadScenario(join(folder, 'story.yaml'), DISK)).toMatchObject({
      problems: [{ message: 'the file is too large: 3072 MiB', expected: 'a file of at most 1 MiB' }],
    });
  });

  it('is refused if it comes from a device that never ends', () => {
    expect(loadScenario('/dev/zero', DISK)).toMatchObject({
      problems: [{ message: 'the file is too large: more than 4 MiB' }],
    });
  });

  it('may come from a pipe, although `check` looks at it twice', async () => {
    const pipe = join(folder, 'pipe');
    spawnSync('mkfifo', [pipe]);
    const writer = spawn('cp', [saved(STORY), pipe]);
    expect(loadZooCfg(pipe, {}, DISK)).toBe(undefined);
    expect(loadScenario(pipe, DISK)).toMatchObject({ ok: true });
    await once(writer, 'exit');
  });
});

describe('other files', () => {
  it('a tape may be larger than a scenario', () => {
    const [head, ...lines] = readFileSync('test/testdata/version-1/served.tape', 'utf8').split('\n');
    const text = [head, ' '.repeat(5 * 2 ** 20), ...lines].join('\n');
    expect(loadScenario(saved(text), DISK)).toMatchObject({ ok: true });
  });

  it('a profile may be in UTF-16', () => {
    expect(loadProfile(saved(utf16('\ufeffextends: default\r\n')))).toMatchObject({ ok: true });
  });
});
