import { spawnSync } from 'node:child_process';
import { readdirSync } from 'node:fs';
import { resolve } from 'node:path';
import { expect, it } from 'vitest';
import { newFolder } from '../../../support/reports/real-command-line.ts';
import { JAVA_25 } from './java-25.ts';

const FOLDER = 'test/testdata/disks';

it('the simulator agrees with 3.9.4 on bad disks and on drawn files, but not on a defect that it lacks', () => {
  const agreeing = readdirSync(FOLDER).map((file) => resolve(FOLDER, file));
  const files = [...agreeing, '1..2', resolve('scenarios/history/real/ZABSIM-42.yaml')];
  const { status, stdout } = spawnSync(
    process.execPath,
    [resolve('test/tools/operators/main.ts'), ...files, '--zookeeper', '3.9.4', '--most', '0'],
    { cwd: newFolder({}), env: { ...process.env, JAVA_HOME: JAVA_25 }, encoding: 'utf8' },
  );
  expect(stdout).toMatch(/ZABSIM-42.yaml .*promise committed-logs-agree: real broken, simulated kept/);
  expect(stdout).toContain(`\n1 of ${agreeing.length + 3} files differ, and 0 have no answer.`);
  expect(status).toBe(1);
});
