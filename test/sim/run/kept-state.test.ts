import { expect, it } from 'vitest';
import { ServerContext } from '../../../protocol/server-context.ts';
import { EMPTY_DISK } from '../../../protocol/storage/durable-state.ts';
import { EffectRecorder } from '../../../sim/world/process/effects.ts';
import { readFileSync } from 'node:fs';
import { defined } from '../../../protocol/assert.ts';
import { planOf } from '../../support/scenarios/scenario-text.ts';

it('the README of the checkers says what checks each field that outlives a role', () => {
  const { ensemble: config } = planOf('ensemble: { servers: 3 }\nduration: 1s');
  const { sid } = defined(config.servers[0], 'a server');
  const init = { sid, config, durable: EMPTY_DISK, host: new EffectRecorder(), random: { int: () => 0 } };
  const [, section = ''] = readFileSync('sim/judge/checkers/README.md', 'utf8').split(
    '### At each change of role',
  );
  const table = section.split('\n## ')[0] ?? '';

  expect(Object.keys(new ServerContext(init)).filter((field) => !table.includes(`\`${field}\``))).toEqual([]);
});
