import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { fuzzJson } from '../../../../reports/formats/fuzz-formats.ts';
import { BUILD_ID } from '../../../../scenarios/io/build-id.ts';
import { commandInFolder, newFolder } from '../../../support/reports/real-command-line.ts';
import { brokenRuns, campaign, FAILING, savedRuns } from '../../../support/scenarios/campaigns.ts';

const errors = new Map([[1, { kind: 'hung', error: 'stopped after 60 s' }]] as const);

const shard = (part: number, of: number) => campaign({ ...FAILING, shard: { part, of } }, { errors });
const shardJson = async (part: number, of: number): Promise<string> =>
  JSON.stringify(fuzzJson((await shard(part, of)).report));

const merge = (disk: Readonly<Record<string, string>>, ...words: string[]) =>
  commandInFolder(['merge', ...Object.keys(disk), ...words], { disk });

describe('zabsim merge', () => {
  it('reads or refuses a report, whatever takes the place of one of its values', async () => {
    const json = await shardJson(1, 1);
    const report: unknown = JSON.parse(json);
    const names = json.match(/(?<=")[a-z]\w*(?=":)/g) ?? [];
    const folder = newFolder();
    const isAnswered = fc.property(
      fc.constantFrom(...names),
      fc.jsonValue({ maxDepth: 1 }),
      async (name, other) => {
        const disk = {
          'a.json': JSON.stringify(report, (key, value: unknown) => (key === name ? other : value)),
        };
        const { stdout, stderr } = await commandInFolder(['merge', 'a.json', '--junit', 'j.xml'], {
          folder,
          disk,
        });
        expect(stderr).toMatch(stdout === '' ? /^error: / : /^$/);
      },
    );
    await fc.assert(isAnswered, { numRuns: 150 });
  });

  it('prints the text of a campaign, writes its JUnit report, and ends with its status', async () => {
    const merged = await merge(
      { 'a.json': await shardJson(1, 2), 'b.json': await shardJson(2, 2) },
      '--junit',
      'all.xml',
    );
    expect(merged.stdout).toMatch(
      /^12 runs from the seed \d+ .*[^]*\n✘ 1 failure, 1 run with an error: legal-packets .*\n$/m,
    );
    expect(merged.files.get('all.xml')).toContain('failures="1" errors="1"');
    expect(merged.status).toBe(70);
  });

  it('prints a whole campaign with --json as that campaign did', async () => {
    const json = JSON.stringify(
      fuzzJson({ ...(await campaign(FAILING)).report, seconds: 2, runsPerSecond: 6, totals: undefined }),
    );
    expect((await merge({ 'a.json': json }, '--json')).stdout).toBe(`${json}\n`);
  });

  it('writes a page with the failures, whose files are beside the reports of the shards', async () => {
    const files = [...savedRuns(await shard(1, 1)), ['a.json', await shardJson(1, 1)] as const];
    const disk = Object.fromEntries(files.map(([path, text]) => [`shards/${path}`, text]));
    const merged = await commandInFolder(['merge', 'shards/a.json', '--report', 'html=all.html'], { disk });
    expect(merged.files.get('all.html')).toContain(`"seed":"${FAILING.seed}/${brokenRuns()[0]}"`);
  });

  it('says so if its shards come from different builds', async () => {
    const disk = {
      '1.json': await shardJson(1, 2),
      '2.json': (await shardJson(2, 2)).replace(BUILD_ID, 'deadbeef'),
    };
    const says = `different builds of Zabsim (${BUILD_ID} and deadbeef)`;
    expect((await merge(disk)).stdout).toContain(says);
    const { stdout, stderr } = await merge(disk, '--json');
    expect(stderr).toContain(says);
    expect(JSON.parse(stdout)).toMatchObject({ builds: [BUILD_ID, 'deadbeef'], runs: 12 });
  });

  it('refuses a file that is not a report, and a missing shard', async () => {
    expect((await merge({ 'a.json': '{"runs": 3}' })).stderr).toContain(
      'a.json is not the output of `zabsim fuzz --json`',
    );
    expect((await commandInFolder(['merge', 'none.json'])).stderr).toContain('there is no file none.json');
    expect(await merge({ 'a.json': await shardJson(1, 2) })).toMatchObject({
      status: 2,
      stderr: 'error: missing: shard 2/2\n',
    });
  });
});
