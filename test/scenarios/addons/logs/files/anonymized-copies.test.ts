import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { analyzeLogs } from '../../../../../scenarios/addons/logs/analysis.ts';
import { incidentOf } from '../../../../../scenarios/addons/logs/diagnose/diagnose.ts';
import {
  gistOf,
  writeAnonymizedCopies,
} from '../../../../../scenarios/addons/logs/files/anonymized-copies.ts';
import { findSources, readLogs } from '../../../../../scenarios/addons/logs/files/sources.ts';
import { folderWith, line, ZK1, ZK2, ZK3 } from '../read/samples.ts';
import { EXAMPLES } from '../symptoms/examples.ts';

const NEVER_ABORTED = { signal: new AbortController().signal };

describe('anonymized copies', () => {
  const atSite = (log: string, host: string) =>
    log
      .replaceAll('/127.0.0.1', 'zk.acme.xyz/172.16.5.4')
      .replaceAll('/data', '/acme')
      .replace(/^/gm, `Dec 24 02:00:00 ${host} java[7]: `);
  const site = () =>
    folderWith({
      'acme-1.log': atSite(ZK1, 'acmeone'),
      'acme-2.log': atSite(ZK2, 'acmetwo'),
      'acme-3.log': atSite(ZK3, 'acmethree'),
      'acme.cfg': '# Of acme\ndataDir=acme\nserver.1=acmeone:2888:3888',
      'notes.txt': 'acme',
    });

  it('name nothing of the site, and give the same incident', async () => {
    const [sources, folder] = [findSources([site()]), folderWith({})];
    const written = await writeAnonymizedCopies(sources, folder, NEVER_ABORTED);
    expect(written).toHaveLength(4);
    expect(readdirSync(folder)).toEqual(['zk1.log', 'zk2.log', 'zk3.log', 'zoo.cfg']);
    for (const path of written ?? []) expect(readFileSync(path, 'utf8')).not.toMatch(/acme|172\.16/);
    const incident = incidentOf(await readLogs({ ...sources, logs: sources.logs.slice(0, 3) }));
    expect(incident.outages).toHaveLength(1);
    // Only the quotations and places of symptoms may differ.
    const symptoms = incident.symptoms.map(({ id, sid, count, advice }): unknown =>
      expect.objectContaining({ id, sid, count, advice }),
    );
    expect(incidentOf(await readLogs(findSources([folder])))).toEqual({ ...incident, symptoms });
  });

  const below = (folder: string): string[] =>
    readdirSync(`test/testdata/logs/${folder}`)
      .filter((name) => name !== 'README.md')
      .map((name) => `test/testdata/logs/${folder}/${name}`);

  async function expectSameDiagnosis(path: string): Promise<void> {
    const { sources, analysis } = await analyzeLogs({ paths: [path] });
    const paths = (await writeAnonymizedCopies(sources, folderWith({}), NEVER_ABORTED)) ?? [];
    expect(gistOf((await analyzeLogs({ paths })).analysis)).toBe(gistOf(analysis));
  }

  it.each(['recorded', 'standstills', 'clients'].flatMap(below))(
    'of %s give its diagnosis',
    expectSameDiagnosis,
  );

  it.each(Object.entries(EXAMPLES))('show the symptom %s', (_, entry) =>
    expectSameDiagnosis(folderWith({ 'zk1.log': line(0, entry) })),
  );

  it.each([
    'Unable to start AdminServer, exiting abnormally',
    'java.io.IOException: Packet len1213486160 is out of range!',
  ])('of the excerpt %j give its diagnosis', (text) => expectSameDiagnosis(folderWith({ 'a.log': text })));

  it('are not written at all if one would replace a file', async () => {
    const folder = folderWith({ 'zk3.log': 'mine' });
    await expect(writeAnonymizedCopies(findSources([site()]), folder, NEVER_ABORTED)).rejects.toThrow(
      'is not replaced',
    );
    expect(readdirSync(folder).map((name) => readFileSync(join(folder, name), 'utf8'))).toEqual(['mine']);
  });

  it('are removed again if the signal aborts after the first one', async () => {
    const [folder, controller] = [folderWith({}), new AbortController()];
    const onProgress = (): void => {
      if (readdirSync(folder).includes('zk1.log')) controller.abort();
    };
    const control = { signal: controller.signal, onProgress };
    expect(await writeAnonymizedCopies(findSources([site()]), folder, control)).toBeUndefined();
    expect(readdirSync(folder)).toEqual([]);
  });
});
