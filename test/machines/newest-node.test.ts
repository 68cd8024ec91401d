import { execFileSync } from 'node:child_process';
import { expect, it } from 'vitest';

const fingerprintsOn = (node: string): string =>
  execFileSync(node, ['test/tools/fingerprints.ts', 'few'], { encoding: 'utf8', stdio: 'pipe' });

it('the newest Node makes the same runs as this one, also with JavaScript clients', () => {
  const { NEWEST_NODE } = process.env;
  if (NEWEST_NODE === undefined)
    throw new Error('Set NEWEST_NODE to the newest program node, as .ci/run does.');
  const expected = fingerprintsOn(process.execPath);
  expect(expected).toMatch(/^random 1 \w{16}$[^]*^service \S+ \w{16}$/m);
  expect(fingerprintsOn(NEWEST_NODE)).toBe(expected);
});
