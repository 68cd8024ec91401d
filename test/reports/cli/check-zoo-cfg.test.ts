import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { overrideEdits } from '../../../scenarios/format/edits.ts';
import { loadScenario, loadZooCfg } from '../../../scenarios/format/loader.ts';
import { realCommandLine } from '../../support/reports/real-command-line.ts';
import { HEAD } from '../../support/scenarios/scenario-text.ts';
import { DISK } from '../../../scenarios/io/files.ts';

const OPERATORS = 'test/testdata/zoo-cfg/operators';
const SETTINGS = 'tickTime=2000\ninitLimit=10\nsyncLimit=5\ndataDir=/zk\nclientPort=2181\n';
const servers = (count: number): string =>
  Array.from({ length: count }, (_, i) => `server.${i + 1}=zk${i + 1}:2888:3888\n`).join('');
const THREE = SETTINGS + servers(3);
const utf16 = (text: string): Buffer => Buffer.from(`\ufeff${text}`, 'utf16le');

const folder = mkdtempSync(join(tmpdir(), 'zabsim-'));
afterAll(() => {
  rmSync(folder, { recursive: true });
});

function saved(name: string, content: string | Buffer): string {
  writeFileSync(join(folder, name), content);
  return join(folder, name);
}

async function check(...words: readonly string[]): Promise<{ status: number; text: string }> {
  const { status, stdout, stderr } = await realCommandLine(['check', ...words]);
  return { status, text: stderr + stdout };
}

const ending = (status: number, words: string): object => ({
  status,
  text: expect.stringContaining(words) as unknown,
});

describe('`zabsim check` with a zoo.cfg', () => {
  it('lets a standalone server listen on loopback, but not an ensemble of several machines', async () => {
    const statusOf = async (text: string): Promise<number> =>
      (await check(saved('loopback.cfg', `${text}clientPortAddress=127.0.0.1\n`))).status;
    expect([await statusOf(SETTINGS), await statusOf(THREE)]).toEqual([0, 1]);
  });

  it.each([3, 5])("doesn't count the voters if one of %i server lines is invalid", async (count) => {
    const { status, text } = await check(
      saved('comment.cfg', SETTINGS + servers(count).replace('\n', ' # one\n')),
    );
    expect([status, text]).toEqual([2, expect.not.stringContaining('tolerate')]);
  });

  it.each([
    ['one-address', 0, 'in its own file'],
    ['single-server', 1, 'starts a single server on port 2181'],
    ['servers-in-both-files', 2, 'must be in a separate dynamic config file'],
    ['key-in-other-case', 2, ':2:1: error: initLimit is not set: ZooKeeper does not know `initlimit`'],
    ['two-addresses', 1, 'needs -Dzookeeper.multiAddress.enabled=true, and then starts'],
    ['missing', 2, "can't read the zoo.cfg: no such file"],
  ])('judges %s.cfg as `run --config` does', async (name, status, words) => {
    const path = `${OPERATORS}/${name}.cfg`;
    expect(await check(path)).toEqual(ending(status, words));
    expect(loadScenario('first', DISK, overrideEdits({ config: path })).ok).toBe(status !== 2);
  });

  it.each([
    ['# {{ ansible_managed }}\ninitLimit=x', 2, 'error: initLimit is `x`'],
    ['{% for h in hosts %}\nserver.{{ i }}={{ h }}:2888:3888', 2, ':9:1: error: this is a template'],
    ['server.3={{ host }}:2888:3888', 1, 'will not resolve: this is a template'],
    ['dataLogDir=/log # fast disk', 0, 'a comment needs a line of its own'],
    ['dataLogDir=D:\\zk\\log', 0, 'a backslash in a path must be written twice'],
    ['\u00a0snapCount=5', 0, 'invisible character U+00A0'],
    ['forceSync=false', 0, 'forceSync=false has no effect'],
    ['skipACL="yes"', 0, 'the quotes are a part of the value'],
    ['server.1=zk1:2888:3888;2182', 1, 'server 1 does not start with this file'],
    ['multiAddress.enabled=true\nserver.3=a:1:2|b:x:3', 2, '`x` is not a valid quorum port'],
    ['tickTime=1\\u001b[2J', 2, 'tickTime is `1 [2J`'],
  ])('names the mistake in %j', async (lines, status, words) => {
    expect(await check(saved('zoo.cfg', THREE + lines))).toEqual(ending(status, words));
  });

  it.each([
    ['3.4.14', 'secureClientPortAddress=zk1', 0, 'ignores `secureClientPortAddress`'],
    ['3.4.14', 'dynamicConfigFile=/nowhere', 0, 'ignores `dynamicConfigFile`'],
    ['3.4.14', 'server.4=zk4:2888:3888;2181', 2, 'needs ZooKeeper 3.5.0'],
    ['3.5.10', 'server.4=zk4:2888:3888:observer ', 2, 'Unrecognised peertype'],
    ['3.6.4', 'standaloneEnabled=no', 2, 'Invalid option no for standalone mode'],
  ])('reads as %s does: %j', async (release, lines, status, words) => {
    expect(await check(saved('zoo.cfg', THREE + lines), '--release', release)).toEqual(ending(status, words));
  });

  it.each([
    [4, '', 'survives the failure of 1.'],
    [9, 'group.1=1:2:3\ngroup.2=4:5:6\ngroup.3=7:8:9', 'survives the failure of any 3.'],
    [3, 'group.1=1:2:3\nweight.1=2', 'The failure of one can stop it.'],
  ])('says how many of %i servers may fail with %j', async (count, lines, words) => {
    expect(await check(saved('zoo.cfg', SETTINGS + servers(count) + lines))).toEqual(ending(0, words));
  });

  it('fails for weights that allow no quorum', async () => {
    const text = `${SETTINGS}${servers(2)}group.1=1:2\nweight.1=0\nweight.2=0`;
    expect(await check(saved('zoo.cfg', text))).toEqual(ending(1, 'can never elect a leader'));
  });

  it('promises nothing of servers with the same address', async () => {
    const { status, text } = await check(saved('zoo.cfg', `${THREE}server.4=zk3:2888:3888`));
    expect(status).toBe(2);
    expect(text).not.toContain('survives');
  });

  it('compares the files of several servers', async () => {
    const paths = [saved('1.cfg', THREE), saved('2.cfg', THREE.replace('=10', '=20'))];
    expect(await check(paths.join())).toEqual(ending(0, 'initLimit is 20 here and 10 in'));
  });

  it('reads 64-bit and hexadecimal numbers where ZooKeeper does', () => {
    const path = saved('zoo.cfg', `${THREE}flushDelay=9999999999`);
    const read = loadZooCfg(path, { jvmFlags: '-Djute.maxbuffer=0x400000' }, DISK);
    expect(read?.config?.flushDelay).toBe(9_999_999_999);
    expect(read).toEqual(loadZooCfg(path, { jvmFlags: '-Djute.maxbuffer=4194304' }, DISK));
  });
});

describe('files as people save them', () => {
  const latin1 = (text: string): Buffer => Buffer.from(text, 'latin1');

  it.each([
    ['UTF-16', utf16(THREE), 2, 'the file is in UTF-16, which ZooKeeper does not read'],
    ['UTF-16 without a mark', utf16(THREE).subarray(2), 2, 'in UTF-16 without a byte order mark'],
    ['carriage returns', THREE.replaceAll('\n', '\r'), 0, '3 participants'],
    [
      'a path in UTF-8',
      `${THREE}dataLogDir=/müller`,
      0,
      'takes `ü` for `Ã¼`\n  expected: the escape `\\u00fc`',
    ],
    ['a wrong number in UTF-8', `${THREE}maxClientCnxns=zwölf`, 2, 'input string: "zwÃ¶lf"'],
    ['a wrong number in ISO-8859-1', latin1(`${THREE}maxClientCnxns=zwölf`), 2, 'input string: "zwölf"'],
  ])('a zoo.cfg with %s is read as ZooKeeper does', async (_, content, status, words) => {
    expect(await check(saved('zoo.cfg', content))).toEqual(ending(status, words));
  });

  it.each([
    ['CRLF', servers(3).replaceAll('\n', '\r\n'), 0, '3 participants'],
    ['a byte order mark', `\ufeff${servers(3)}`, 2, 'begins with a byte order mark'],
    ['UTF-16', utf16(servers(3)), 2, 'the file is in UTF-16'],
  ])('a dynamic file from Windows with %s is read as ZooKeeper does', async (_, content, status, words) => {
    saved('members', content);
    const path = saved('zoo.cfg', `${SETTINGS}dynamicConfigFile=C:\\\\conf\\\\members`);
    expect(await check(path)).toEqual(ending(status, words));
  });

  it.each([
    ['a byte order mark', '\ufeff1\n'],
    ['UTF-16', utf16('1\r\n')],
    ['the quotes', '"1"'],
  ])('the message about a myid file names %s', async (cause, content) => {
    saved('myid', content);
    saved('zoo.cfg', SETTINGS + servers(1));
    const text = HEAD.replace(/servers: .*/, 'config: zoo.cfg\n  myid: { zk1: myid }');
    expect(await check(saved('mine.yaml', text))).toEqual(ending(2, cause));
  });

  it.each([
    ['carriage returns', HEAD.replaceAll('\n', '\r'), 0, 'valid, 3 servers'],
    ['a non-breaking blank in a text', HEAD.replace('A test', 'A\u00a0test'), 0, 'valid, 3 servers'],
    ['a non-breaking blank after a key', `${HEAD}  initLimit:\u00a010`, 2, ':6:13: error: this is no blank'],
    ['non-breaking indentation', HEAD.replace('  ', '\u00a0\u00a0'), 2, ':5:1: error: this is no blank'],
    ['a Markdown fence', ['```yaml', HEAD, '```'].join('\n'), 2, 'the fence of a Markdown block'],
    ['a placeholder', `${HEAD}  initLimit: {{ limit }}`, 2, 'this is a template'],
  ])('a scenario with %s is read, or the cause is named', async (_, text, status, words) => {
    expect(await check(saved('mine.yaml', text))).toEqual(ending(status, words));
  });

  it('empty lines do not change a tape', () => {
    const text = readFileSync('test/testdata/version-1/served.tape', 'utf8');
    const clean = loadScenario(saved('served.tape', text), DISK);
    expect(clean.ok).toBe(true);
    expect(loadScenario(saved('served.tape', `\n${text.replaceAll('\n', '\n\n')}`), DISK)).toEqual(clean);
  });
});
