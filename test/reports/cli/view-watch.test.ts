import { renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import type { FileChange } from '../../../reports/page/run-request.ts';
import { newFolder } from '../../support/reports/real-command-line.ts';
import { QUIET, zabsim } from '../../support/reports/small-scenarios.ts';
import { whileWatching } from '../../support/reports/watched-file.ts';

/** Opens the stream of changes. Each call of the result waits for the next one. */
async function changesAt(address: string): Promise<() => Promise<FileChange>> {
  const { body } = await fetch(`${address}/changes`);
  const reader = body?.pipeThrough(new TextDecoderStream()).getReader();
  let text = '';
  return async () => {
    while (!text.includes('\n\n')) {
      const part = await reader?.read();
      if (part?.value === undefined) throw new Error('the stream has ended');
      text += part.value;
    }
    const event = text.slice('data: '.length, text.indexOf('\n\n'));
    text = text.slice(text.indexOf('\n\n') + 2);
    return JSON.parse(event) as FileChange;
  };
}

/** Saves as many editors do: into another file, which then gets the name. */
function save(path: string, text: string): void {
  writeFileSync(`${path}~`, text);
  renameSync(`${path}~`, path);
}

describe('zabsim view --watch', () => {
  it('tells the page of each saved text, of a mistake, and of its repair', async () => {
    const path = join(newFolder({ 'a.yaml': QUIET }), 'a.yaml');
    const ended = await whileWatching([path, '--seed', '7'], async (address) => {
      const next = await changesAt(address);
      save(path, `# mine\n${QUIET}`);
      expect(await next()).toMatchObject({ request: { seed: '7', text: `# mine\n${QUIET}` } });
      save(path, `nam: a\n${QUIET}`);
      expect(await next()).toEqual({ problems: expect.stringContaining('a.yaml:1:1: error') as string });
      save(path, `# again\n${QUIET}`);
      expect(await next()).toMatchObject({ request: { text: `# again\n${QUIET}` } });
      expect(await (await fetch(address)).text()).toContain('# again');
    });
    expect(ended).toMatchObject({
      status: 0,
      stderr: expect.stringContaining('a.yaml:1:1: error') as string,
    });
  });

  it('follows the zoo.cfg that the scenario names', async () => {
    const config = (tickTime: number): string => `tickTime=${tickTime}\ndataDir=/data\nclientPort=2181\n`;
    const folder = newFolder({
      'a.yaml': 'ensemble: { config: zoo.cfg }\nduration: 2s\n',
      'zoo.cfg': config(500),
    });
    await whileWatching([join(folder, 'a.yaml')], async (address) => {
      const next = await changesAt(address);
      save(join(folder, 'zoo.cfg'), config(777));
      expect(await next()).toMatchObject({ request: { text: expect.stringContaining('777ms') as string } });
    });
  });

  it('follows the base that the scenario extends', async () => {
    const folder = newFolder({ 'a.yaml': 'extends: base.yaml\n', 'base.yaml': QUIET });
    await whileWatching([join(folder, 'a.yaml')], async (address) => {
      const next = await changesAt(address);
      save(join(folder, 'base.yaml'), QUIET.replace('500ms', '777ms'));
      expect(await next()).toMatchObject({ request: { text: expect.stringContaining('777ms') as string } });
    });
  });

  it('listens on loopback, and answers only at the address that it has printed', async () => {
    const path = join(newFolder({ 'a.yaml': QUIET }), 'a.yaml');
    await whileWatching([path], async (address) => {
      const { hostname, origin } = new URL(address);
      const others = [origin, `${origin}/changes`, `${origin}/a.yaml`, `${address}/a.yaml`];
      const answers = await Promise.all([address, ...others].map((one) => fetch(one)));
      expect([hostname, ...answers.map(({ status }) => status)]).toEqual([
        '127.0.0.1',
        200,
        404,
        404,
        404,
        404,
      ]);
    });
  });

  it.each([
    ['view --watch', 'needs a scenario file of your own'],
    ['view first --watch', 'needs a scenario file of your own'],
    ['view missing.yaml --watch', 'no such file'],
    ['view quiet.yaml --watch --real', 'runs the simulator only'],
  ])('refuses `%s`', async (command, reason) => {
    expect(await zabsim(command)).toMatchObject({
      status: 2,
      stderr: expect.stringContaining(reason) as string,
    });
  });
});
