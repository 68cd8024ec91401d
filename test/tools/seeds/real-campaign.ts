import { spawnSync } from 'node:child_process';
import { mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { assert } from '../../../protocol/assert.ts';
import type { RealFuzzJson } from '../../../reports/addons/java/campaign-parts.ts';
import { SHORT_PROFILE } from './tuned.ts';

/** Runs `zabsim fuzz --real` beside `short.yaml`, on Debian's ZooKeeper with these changes of Plant.java. */
export async function realCampaign(words: string, ...changes: readonly string[]): Promise<RealFuzzJson> {
  // This module throws without a JDK 25, which the other rows do not need.
  const { DEBIANS_JAR, JAVA_25, planted } = await import('../../addons/java/rounds/java-25.ts');
  const jars = changes.length === 0 ? DEBIANS_JAR : planted(...changes);
  const cwd = mkdtempSync(join(tmpdir(), 'campaign-'));
  writeFileSync(join(cwd, 'short.yaml'), SHORT_PROFILE);
  const command = `fuzz --real --jobs 1 --shrink-time 1ms --json ${words}`.split(' ');
  const { stdout, stderr } = spawnSync(
    process.execPath,
    [resolve('dist/bin/zabsim.cjs'), ...command, '--zookeeper', jars],
    { cwd, env: { ...process.env, JAVA_HOME: JAVA_25 }, encoding: 'utf8' },
  );
  assert(stdout !== '', stderr);
  return JSON.parse(stdout) as RealFuzzJson;
}
