/**
 * Gives drawn changes to the real platforms, and compares the servers that they replace with Zabsim's answer.
 *
 * `[compose|kubernetes…]` by default takes both. Each gets `--changes 100` that follow from `--seed 1`. `--record`
 * writes the reactions to test/testdata/platforms, whose README says which programs this needs.
 */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { isDeepStrictEqual, parseArgs } from 'node:util';
import { defined } from '../../../protocol/assert.ts';
import { print } from '../print.ts';
import { drawChange, type DrawnChange, plainManifest, type Platform } from './changes.ts';
import { Cluster } from './cluster.ts';
import { reactionOfCompose } from './compose.ts';
import { reactionOfKubernetes } from './kubernetes.ts';
import { type Reaction, reactionOfZabsim, type Recording } from './recording.ts';

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    seed: { type: 'string', default: '1' },
    changes: { type: 'string', default: '100' },
    record: { type: 'boolean', default: false },
  },
});

const FOLDER = 'test/testdata/platforms';
/** A change mostly waits for the controller, so several are applied side by side. */
const SIDE_BY_SIDE = 10;

/** The manual's pipeline gives Zabsim this output in place of the files. */
async function recordDryRuns(cluster: Cluster): Promise<void> {
  const old = plainManifest();
  await reactionOfKubernetes({ old, next: old, edits: [] }, cluster, 'dry');
  for (const [name, text] of Object.entries({ old, new: old.replace(':3.9.3', ':3.9.4') })) {
    const output = await cluster.apply('dry', text, '--dry-run=server', '-o', 'yaml');
    writeFileSync(`${FOLDER}/dry-run.${name}.yaml`, defined(output, 'the output of a dry run'));
  }
}

async function inCluster(changes: readonly DrawnChange[], folder: string): Promise<readonly Reaction[]> {
  const cluster = new Cluster(process.env.KUBERNETES_BIN ?? '', folder);
  const reactions: Reaction[] = [];
  try {
    await cluster.start();
    while (reactions.length < changes.length) {
      const first = reactions.length;
      const some = changes.slice(first, first + SIDE_BY_SIDE);
      reactions.push(
        ...(await Promise.all(
          some.map((one, index) => reactionOfKubernetes(one, cluster, `c${first + index}`)),
        )),
      );
    }
    if (values.record) await recordDryRuns(cluster);
    return reactions;
  } finally {
    cluster.stop();
  }
}

async function compare(platform: Platform, folder: string): Promise<void> {
  const { seed } = values;
  const drawn = Array.from({ length: Number(values.changes) }, (_, index) =>
    drawChange(platform, seed, index),
  );
  const reactions =
    platform === 'compose'
      ? drawn.map((one) => reactionOfCompose(one, folder))
      : await inCluster(drawn, folder);
  const changes = drawn.map(({ edits }, index) => ({ edits, reaction: reactions[index] ?? [] }));
  if (values.record) {
    const recording: Recording = { seed, changes };
    writeFileSync(`${FOLDER}/${platform}.json`, `${JSON.stringify(recording)}\n`);
  }
  const wrong = drawn.flatMap((one, index) => {
    const [real, ours] = [reactions[index], reactionOfZabsim(one)];
    return isDeepStrictEqual(real, ours)
      ? []
      : `${one.edits.join('; ')}\n  real [${String(real)}], Zabsim [${String(ours)}]`;
  });
  for (const text of wrong) print(text);
  const idle = reactions.filter(({ length }) => length === 0).length;
  print(
    `${platform}: agreed on ${drawn.length - wrong.length} of ${drawn.length} changes; ${idle} replace no server.`,
  );
  if (wrong.length > 0) process.exitCode = 1;
}

for (const platform of ['compose', 'kubernetes'] as const) {
  if (positionals.length > 0 && !positionals.includes(platform)) continue;
  const folder = mkdtempSync(join(tmpdir(), 'zabsim-platform-'));
  await compare(platform, folder).finally(() =>
    rmSync(folder, { recursive: true, force: true, maxRetries: 5 }),
  );
}
