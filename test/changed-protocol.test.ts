import { execFileSync } from 'node:child_process';
import { cpSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { beforeAll, describe, expect, it } from 'vitest';
import { MAJORITY_RULES } from '../sim/model/catalogues/majority-rules.ts';
import { nodeIn } from './support/manual/example-project.ts';
import { newFolder } from './support/reports/real-command-line.ts';
import { MADE_FOR_THE_SITE } from './support/repository-files.ts';

const PROFILE = 'extends: quick\nparticipants: 5\ngroups: 0%\n';
const IGNORED = `ignoredRules: [${MAJORITY_RULES.join(', ')}]\n`;

describe('a clone in which two of five voters commit, and four elect', () => {
  const clone = newFolder();
  const write = (path: string, text: string): void => writeFileSync(join(clone, path), text);
  const git = (...words: readonly string[]): unknown =>
    execFileSync('git', ['-c', 'user.name=A', '-c', 'user.email=a@example.org', ...words], { cwd: clone });
  const build = (): unknown => expect(nodeIn(clone, 'build.mjs')).toEqual({ status: 0, output: '' });
  const change = (path: string, from: string, to: string): void =>
    write(path, readFileSync(join(clone, path), 'utf8').replace(from, to));
  const zabsim = (...words: readonly string[]) => {
    const { status, output } = nodeIn(clone, 'dist/bin/zabsim.cjs', ...words);
    return { status, output: output.replaceAll(/\s+/g, ' ') };
  };
  const fuzz = (profile: string, runs: number) => {
    write('profile.yaml', profile);
    const words = `--runs ${runs} --seed 1 --jobs 1 --bail --shrink-time 1ms --failures ${profile.length}-${runs}`;
    return zabsim('fuzz', '--profile', 'profile.yaml', ...words.split(' '));
  };

  beforeAll(() => {
    const filter = (path: string): boolean =>
      !/^(\.git|\.zabsim|node_modules|test|dist)$/.test(path) && !MADE_FOR_THE_SITE.test(path);
    cpSync('.', clone, { recursive: true, filter });
    symlinkSync(resolve('node_modules'), join(clone, 'node_modules'), 'junction');
    git('init', '--quiet');
    git('add', 'protocol');
    git('commit', '--quiet', '--message', 'as released');
    git('update-ref', 'refs/remotes/origin/HEAD', 'HEAD');
    git('apply', resolve('test/testdata/flexible-quorums.diff'));
    git('commit', '--quiet', '--all', '--message', 'other quorums');
    change('protocol/quorum.ts', 'for (const { votingMembers }', 'if (sid > 255)\nthrow new Error();\n$&');
    build();
  });

  it('fails a campaign for a rule about majorities', () => {
    const { status, output } = fuzz(PROFILE, 5);
    expect([status, output]).toEqual([1, expect.stringContaining('quorum-commits')]);
  });

  it('passes one without these rules, which says what it has tested and what not', () => {
    const { status, output } = fuzz(PROFILE + IGNORED, 30);
    expect(status, output).toBe(0);
    expect(output).toContain('Tested on your changed protocol/ (--release).');
    expect(output).toMatch(/No run has executed 1 of 10 changed lines: protocol\/quorum\.ts:\d+\./);
    expect(output).toContain('Zabsim did not check too-few-acks, too-few-disks');
  });

  it('passes a scenario without these rules', () => {
    write(
      'five.yaml',
      `${IGNORED}ensemble: { servers: 5 }\nclients: { ann: { does: [{ at: 2s, create: /a }] } }\nduration: 5s`,
    );
    const { status, output } = zabsim('run', 'five.yaml', '--seed', '1');
    expect([status, output]).toEqual([0, expect.stringContaining('Zabsim did not check too-few-acks')]);
  });

  it('refuses to ignore a rule about what clients see', () => {
    expect(fuzz(`${PROFILE}ignoredRules: [uncommitted-read]`, 1).status).toBe(2);
  });

  it('still fails without these rules if three voters elect, because the quorums then need not overlap', () => {
    change('protocol/quorum.ts', ' + (this.votingMembers.size === 5 ? 1 : 0)', '');
    build();
    const { status, output } = fuzz(PROFILE + IGNORED, 300);
    expect([status, output]).toEqual([
      1,
      expect.stringMatching(/nothing-committed-lost|committed-logs-agree/),
    ]);
  });
});
