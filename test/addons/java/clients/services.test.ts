/** Runs the commands of reports/manual/services.md. Maven gets the jars of Spring Boot and Kafka. */
import { spawnSync } from 'node:child_process';
import { mkdirSync, symlinkSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { beforeAll, describe, expect, it } from 'vitest';
import { defined } from '../../../../protocol/assert.ts';
import { blocksOf } from '../../../support/manual/examples.ts';
import { newFolder } from '../../../support/reports/real-command-line.ts';
import { seedCount } from '../../../support/nightly.ts';

const PROJECT = newFolder();

const block = (has: string): string =>
  defined(
    blocksOf('reports/manual/services.md').find(({ text }) => text.includes(has)),
    has,
  ).text.trim();

const message = (has: string): RegExp =>
  new RegExp(block(has).replaceAll('…', '\\d+').replaceAll(' ', '\\s+'));

function shell(command: string): { readonly status: number | null; readonly output: string } {
  const env = { ...process.env, npm_config_offline: 'true', ZABSIM_PROGRESS: '0' };
  const { status, stdout, stderr } = spawnSync(command, { cwd: PROJECT, env, shell: true, encoding: 'utf8' });
  return { status, output: stdout + stderr };
}

beforeAll(() => {
  mkdirSync(join(PROJECT, 'node_modules/.bin'), { recursive: true });
  symlinkSync(resolve('.'), join(PROJECT, 'node_modules/zabsim'));
  symlinkSync(resolve('dist/bin/zabsim.cjs'), join(PROJECT, 'node_modules/.bin/zabsim'));
});

describe('a Spring Boot service whose lock guards a database', () => {
  const unfenced = block('shop-unfenced.yaml');
  const fenced = unfenced.replace('unfenced', 'fenced');

  it('sends an invoice twice without fencing', () => {
    const { status, output } = shell(unfenced);
    expect(output).toMatch(message('sent twice'));
    expect(status).toBe(1);
  });

  it('passes with fencing, because the database refuses the former holder', () => {
    const { status, output } = shell(`${fenced} --strict --verbose`);
    expect(output).toContain('the database has refused invoice');
    expect(status).toBe(0);
  });

  it('passes with fencing under random faults', () => {
    const runs = seedCount({ always: 2, nightly: 5 });
    const { status, output } = shell(fenced.replace(' run ', ` fuzz --runs ${runs} --jobs 1 `));
    expect(output).toContain(`✔ Every promise was kept in all ${runs} runs`);
    expect(status).toBe(0);
  });
});

describe('three Kafka brokers whose leader is cut off', () => {
  const command = block('kafka-acks-1.yaml');

  it('lose acknowledged records with acks=1, in the same way in another JVM', () => {
    const { status, output } = shell(`${command} --json`);
    expect(output).toMatch(message('has lost'));
    expect(status).toBe(1);
    const { fingerprint } = JSON.parse(output) as { fingerprint: string };
    expect(JSON.parse(shell(`${command} --json`).output)).toMatchObject({
      fingerprint,
      maven: ['org.apache.kafka:kafka_2.13:3.9.1'],
    });
  });

  it('lose none with acks=all', () => {
    const { status, output } = shell(`${command.replace('acks-1', 'acks-all')} --strict --trace-only app`);
    expect(output).toMatch(/reports .*records read back.*\b500\b/);
    expect(status).toBe(0);
  });
});
