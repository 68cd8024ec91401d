/** Plants a different password in each place of a scenario, and searches everything that each command produces. */
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { generateDigest } from '../../../protocol/auth/digest-authentication-provider.ts';
import { checkText } from '../../../reports/page/engine/scenario-text.ts';
import { expectNowhere } from '../../support/reports/leaks.ts';
import { commandInFolder, type EndedInFolder, filesIn } from '../../support/reports/real-command-line.ts';

const hashOf = (credentials: string): string => generateDigest(credentials).replace(/^.*:/, '');

/** Each password is named after its place, so a failure says which place leaks. */
const BODY = `description: The app logs in as app:pwOfTheAuthStep.
# An older login was app:pwOfAComment.
clients:
  app:
    does:
      - { auth: 'app:pwOfTheAuthStep', everySession: true }
      - { at: 1s, create: /vault, acl: ['digest:app:${hashOf('app:pwOfTheAuthStep')}:cdrwa'] }
      - { at: 1200ms, getAcl: /vault }
      - { at: 1300ms, whoAmI: true }
      - { every: 1s, from: 2s, set: /vault }
  admin: { does: [{ at: 1s, auth: 'super:pwOfTheSuperUser' }] }
  worker: { count: 2, does: [{ at: 1s, auth: '{client}:pwOfAGroup' }] }
  guesser: { does: [{ every: 1s, times: 2, auth: 'app:pwThatRepeats{n}' }, { at: 1s, auth: pwWithoutAUser }] }
  other: { does: [{ at: 1s, auth: 'pwOfAnother:Scheme', scheme: ip }] }
timeline:
  - { at: 2s, restart: zk1, settings: { otherLines: ssl.trustStore.password=pwOfARestart } }
  - { at: 3s, pause: leader, for: 3s }
duration: 7s
expect: [{ outage: { atMost: 1s } }]
`;
const SETTINGS = `superDigest: '${generateDigest('super:pwOfTheSuperUser')}', otherLines: ssl.keyStore.password=pwOfOtherLines/+`;
const FLAGS = '-Dzookeeper.ssl.keyStore.password=pwOfJvmFlags';
const DISK = {
  's.yaml': `ensemble: { servers: 3, ${SETTINGS} }\n${BODY}`,
  'file.yaml': `ensemble: { config: zoo.cfg, jvmFlags: ${FLAGS} }\n${BODY}`,
  'comment.yaml': "ensemble: { servers: 1 }\n# - { auth: 'app:pwOfAComment' }\nduration: 1s\n",
  'zoo.cfg': `tickTime=2000\ninitLimit=10\nsyncLimit=5\ndataDir=/d\nclientPort=2181
server.1=zk1:2888:3888\nserver.2=zk2:2888:3888\nserver.3=zk3:2888:3888
DigestAuthenticationProvider.superDigest=${generateDigest('super:pwOfTheSuperUser')}\n`,
};
const SECRETS = [
  ...new Set(JSON.stringify(DISK).match(/pw[A-Z]\w+/g)),
  ...['app:pwOfTheAuthStep', 'super:pwOfTheSuperUser', 'worker1:pwOfAGroup'].map(hashOf),
];

const TOKEN = /\S+:z[\w-]{24,}/;
const REPORTS = '--report html=page.html --junit junit.xml';
const RUN = `--seed 1 --no-causes --trace --report json=run.json ${REPORTS}`;
const COMPARE = `--seeds 1..1 --jobs 1 --report csv=a.csv ${REPORTS}`;
const FUZZ = `--runs 1 --seed 1 --jobs 1 --shrink-time 1ms --json ${REPORTS}`;

const run = (command: string, where: object = { disk: DISK }): Promise<EndedInFolder> =>
  commandInFolder(command.split(' '), where);

describe('the passwords of a scenario', () => {
  it.each([
    [`run s.yaml ${RUN}`, TOKEN],
    [`run file.yaml ${RUN}`, TOKEN],
    [`run s.yaml --config zoo.cfg ${RUN}`, TOKEN],
    ['run s.yaml --seed 1 --no-causes --json', /"fingerprint"/],
    [
      `run s.yaml --vary ensemble.syncLimit=2,5 --seeds 1..1 --jobs 1 --report csv=a.csv ${REPORTS}`,
      /syncLimit/,
    ],
    [`run file.yaml --vary ensemble.jvmFlags=${FLAGS},-Xmx1g ${COMPARE}`, /password=\?/],
    [
      `run s.yaml --vary clients.guesser.does.1.auth=app:pwWithoutAUser,app:pwOfAComment ${COMPARE}`,
      /app:stand-in/,
    ],
    [`fuzz s.yaml ${FUZZ}`, /stand-in/],
    ['check s.yaml file.yaml --json', /s\.yaml/],
    [`check zoo.cfg --jvm-flags ${FLAGS}`, /zoo\.cfg/],
  ])("aren't in anything that `%s` prints or writes", async (command, printed) => {
    const ended = await run(command);
    expect(ended.stdout, ended.stderr).toMatch(printed);
    expectNowhere(SECRETS, ended, DISK);
  });

  it.each(['s.yaml', 'file.yaml', 'comment.yaml'])("aren't in the page of `view %s`", async (file) => {
    const ended = await run(`view ${file} --no-open`);
    const page = readFileSync(ended.stdout.trim(), 'utf8');
    expect(page).toContain('duration: ');
    expectNowhere(SECRETS, { ...ended, files: new Map([['page', page]]) }, {});
  });

  it("aren't in the link to a scenario that was typed into the page", () => {
    const { shared } = checkText('s.yaml', DISK['s.yaml']);
    expect(shared).toContain('app:stand-in-');
    expect(SECRETS.filter((secret) => shared?.includes(secret))).toEqual([]);
  });

  it("aren't needed to reproduce a variant that sets one", async () => {
    const { folder, stdout } = await run(
      `run s.yaml@clients.app.does.0.auth=app:pwOfTheAuthStep --seed 1 --no-causes --json`,
    );
    const { scenario, fingerprint } = JSON.parse(stdout) as { scenario: string; fingerprint: string };
    expect(scenario).toContain('app:stand-in-');
    expect((await run(`run ${scenario} --seed 1 --no-causes --json`, { folder })).stdout).toContain(
      fingerprint,
    );
    expect(stdout).not.toContain('NOAUTH');
  });

  it.each([
    ['s.yaml@ensemble.superDigest=DIGEST'],
    ['plain.yaml@ensemble.jvmFlags=-Dzookeeper.DigestAuthenticationProvider.superDigest=DIGEST'],
  ])("aren't in the name of the variant %s, which still gives the same run", async (variant) => {
    const disk = {
      ...DISK,
      'plain.yaml': `ensemble: { config: plain.cfg }\n${BODY}`,
      'plain.cfg': DISK['zoo.cfg'].replace(/^Digest.*/m, ''),
    };
    const digest = JSON.stringify(
      variant.replace(/^.*?=/, '').replace('DIGEST', generateDigest('super:pwOfTheSuperUser')),
    );
    const first = await run(`run ${variant.replace(/=.*/, '')}=${digest} --seed 1 --no-causes --json`, {
      disk,
    });
    const { scenario, fingerprint } = JSON.parse(first.stdout) as { scenario: string; fingerprint: string };
    expectNowhere(SECRETS, first, disk);
    expect((await run(`run ${scenario} --seed 1 --no-causes --json`, { disk })).stdout).toContain(
      fingerprint,
    );
  });

  it.each([
    '{ does: [{ at: 1s, auth: 20252026 }] }',
    '{ does: [{ at: 1s, auth:app:pwOfAComment }] }',
    '{ does: [auth app:pwOfAComment] }',
    "{ does: { at: 1s, auth: 'app:pwOfAComment' } }",
    '{ does: { at: 1s, auth: { user: app, password: pwOfAComment } } }',
    "{ java: App, args: 'app:pwOfAComment' }",
    '{ java: App, arguments: [--password, pwOfAComment] }',
  ])("aren't quoted in the error about the client %s", async (client) => {
    const disk = { 'bad.yaml': `ensemble: { servers: 1 }\nclients: { app: ${client} }\nduration: 2s\n` };
    const ended = await run('run bad.yaml --json --junit junit.xml', { disk });
    expect(ended.stdout + ended.stderr).toMatch(/bad\.yaml:2:\d+/);
    expectNowhere([...SECRETS, '20252026'], ended, disk);
  });

  it("aren't needed to reproduce a failure from a saved file", async () => {
    const { folder, stdout } = await run('run s.yaml --seed 1 --no-causes');
    const saved = await run(`replay ${TOKEN.exec(stdout)?.[0]} --no-causes --save saved.yaml`, { folder });
    expectNowhere(SECRETS, saved, DISK);
    const disk = { 'saved.yaml': saved.files.get('saved.yaml') };
    expect((await run('replay saved.yaml --no-causes', { disk })).stdout).toContain('bit for bit');
  });
});

describe('a failure that 0.8.0 recorded with a password', () => {
  const disk = Object.fromEntries(filesIn('test/testdata/version-1/passwords'));

  it.each([
    ['file', 'failure.yaml'],
    ['token', disk['token.txt']?.trim()],
  ])('reproduces from its %s, and the new reports have no password', async (_, word) => {
    const ended = await run(`replay ${word} --no-causes --trace ${REPORTS}`, { disk });
    expect(ended.stdout, ended.stderr).toContain('the same failure');
    expectNowhere(['pwOfAnOldFile'], ended, disk);
  });
});
