import { firstLeader, withFirstLeader } from './first-leader.ts';
import { extendsKey } from './bases.ts';
import { vary } from './variants.ts';
import { ignoredRules } from './ignored-rules.ts';
import { z } from 'zod';
import type { EnsembleConfig } from '../../protocol/config.ts';
import { ISSUES, versionIn, REPAIRED } from '../../protocol/release/release.ts';
import { UNSIMULATED_DEFECTS } from '../../protocol/release/unsimulated-defects.ts';
import { DEFAULT_VERSION, VERSIONS } from '../../protocol/release/versions.ts';
import { EXPECTABLE_PROMISES } from '../../sim/judge/checkers/promise-names.ts';
import type { ClientPlan } from '../../sim/model/plan/client-plan.ts';
import { MAX_INSPECTIONS, type RunPlan, UNNAMED } from '../../sim/model/plan/plan.ts';
import { USUAL_CPU } from '../../sim/model/plan/plan-defaults.ts';
import { partyNamesOf } from '../../sim/model/plan/text/names.ts';
import { timeText } from '../../sim/kernel/quantities.ts';
import { type Harm, HARMS } from '../../sim/model/catalogues/harm.ts';
import { recordedRun } from '../stored/recorded.ts';
import { withHeardExpiries } from '../stored/scenario.ts';
import { parseTurn } from './tape/turn-lines.ts';
import { tapeText } from './tape/tape-lines.ts';
import { caption, captionLines, readCaptions } from './captions.ts';
import {
  client,
  checkClientCount,
  clientGroups,
  clientLines,
  clientName,
  library,
  readClients,
} from './clients.ts';
import { launchOf, readEnsemble, ensemble, ensembleLines } from './ensemble.ts';
import { expectation, expectationLines, readExpectations } from './expectations.ts';
import { block, item, type Lines, pair, pairs } from './lines.ts';
import { listOf, Names } from './names.ts';
import type { SourceLocation } from './source-location.ts';
import { time, wholeMs } from './yaml/quantities.ts';
import { impliedRelease, release, releaseNamedIn } from './release.ts';
import { readZnodes, znodeLines, znodes } from './test-data.ts';
import { readTimeline, timelineEntry, timelineLines } from './timeline.ts';
import { readEnvironment, environmentKeys, environmentLines } from './environment.ts';
import { checkDowngrades } from './downgrades.ts';
import { readRestartFiles } from './restart-files.ts';
import type { NamedFiles } from './zoo-cfg-files.ts';
import { codeTapeText, writtenCode } from './tape/code-tape.ts';
import { MAX_CHARACTERS } from '../io/text-file.ts';
import { sum } from '../../sim/kernel/numbers.ts';
import { type Layout, phaseLines, settlingOf } from './phases.ts';
import { withKeysOfFiles } from './keys-of-files.ts';

/**
 * The definition of a scenario file. It validates files, gives the types of what was written, and is printed as the
 * JSON Schema that editors complete from (scenario.schema.json).
 */
export const scenarioSchema = z
  .strictObject({
    name: z
      .string({ error: 'a name' })
      .regex(/^[a-z0-9]+(-[a-z0-9]+)*$/, {
        error: 'lower-case letters and digits, joined by hyphens: my-scenario',
      })
      .optional()
      .describe('The name in reports: lower-case letters, digits and hyphens.'),
    description: z
      .string({ error: 'a sentence or more that says what happens' })
      .optional()
      .describe('A text that reports print.'),
    extends: extendsKey,
    ensemble,
    release: release
      .optional()
      .describe(
        `The version of ZooKeeper that servers and clients run, single defects to simulate, or \`repaired\`. The default is ${DEFAULT_VERSION}.`,
      ),
    firstLeader,
    ...environmentKeys,
    znodes: znodes.optional(),
    library: library.optional().describe('The library of all clients that name no other, such as `kazoo`.'),
    clients: z
      .record(clientName, client, { error: 'a mapping from names to clients' })
      .optional()
      .describe('The clients and their operations, by name.'),
    timeline: z
      .array(timelineEntry, { error: 'a list of faults' })
      .optional()
      .describe('The faults, and when each fault begins and ends.'),
    roleInOn: z
      .enum(['any', 'first'], { error: '`any` or `first`' })
      .optional()
      .describe(
        'What a role such as `minority` means in the `on` of a trigger: `any` process that can have it, or only the `first` ones.',
      ),
    expect: z
      .array(expectation, { error: 'a list of expectations' })
      .optional()
      .describe('Your assertions about the run.'),
    vary,
    captions: z
      .array(caption, { error: 'a list of captions' })
      .min(1)
      .optional()
      .describe('Texts that `zabsim view` shows while it plays the run.'),
    duration: time.describe('How long clients work and faults happen, in virtual time, such as `30s`.'),
    settling: time
      .optional()
      .describe(
        'The time after `duration` in which a write must complete and all servers must become equal.',
      ),
    gaps: z
      .literal('broken', { error: '`broken`' })
      .optional()
      .describe(
        '`broken`: the run fails on a guarantee that many people expect, but that ZooKeeper does not give.',
      ),
    steps: z
      .literal('judged', { error: '`judged`' })
      .optional()
      .describe(
        '`judged`: each action of a server or client must follow the protocol, even if a wrong one does no harm.',
      ),
    ignoredRules: ignoredRules.optional(),
    healthy: z
      .strictObject(
        {
          answersWithin: wholeMs
            .optional()
            .describe(
              'While nothing fails, a client that waits gets its next answer within this time. Without it, a client may wait as long as network, disks or threads are at work.',
            ),
        },
        { error: 'a mapping such as { answersWithin: 100ms }' },
      )
      .optional()
      .describe('Says that network, disks and load are so mild that no timeout may expire.'),
    inspections: z
      .int({ error: `a whole number from 1 to ${MAX_INSPECTIONS}` })
      .min(1)
      .max(MAX_INSPECTIONS)
      .optional()
      .describe(
        'How often Zabsim compares the memory and the disks of servers with the committed txns. Random runs have 1.',
      ),
    history: z
      .strictObject({
        issue: z.enum([...ISSUES, ...UNSIMULATED_DEFECTS.map(({ issue }) => issue)], {
          error: 'an issue that `zabsim history` knows',
        }),
        title: z.string().min(1),
        breaks: z.enum(EXPECTABLE_PROMISES, { error: 'the name of a promise' }),
        harm: z
          .enum(Object.keys(HARMS) as Harm[], { error: 'a harm such as dataLost' })
          .optional()
          .describe('What the broken promise means for users in this scenario.'),
        publishedAs: z
          .string()
          .regex(/^ZOOKEEPER-\d+$/, { error: 'an issue such as ZOOKEEPER-4882' })
          .optional()
          .describe('The issue of ZooKeeper that describes a defect with the name ZABSIM-N.'),
        reproduced: z
          .strictObject({
            releases: z.array(z.enum(VERSIONS, { error: 'a version such as 3.9.5' })).min(1),
            script: z.string().min(1).optional(),
          })
          .optional()
          .describe(
            'The real releases on which the defect was shown, and the script that shows it if this scenario does not.',
          ),
        notShown: z.string().min(1).optional().describe('Why real servers have not shown the defect.'),
        report: z
          .string()
          .min(1)
          .optional()
          .describe("The file that describes the defect for ZooKeeper's developers."),
      })
      .optional()
      .describe('The known defect that the scenario shows.'),
    recorded: recordedRun
      .optional()
      .describe(
        'The seed, promise (or `expectation`), rule, injected faults, build, Java classes and fingerprint of a failure file. `zabsim replay` compares its run with them.',
      ),
    checks: z.array(z.string()).optional().describe('The names of the checks of a failed test.'),
    endChecks: z
      .array(z.strictObject({ check: z.string(), because: z.string().optional() }))
      .optional()
      .describe('What the checks at the end of a failed test have found. Zabsim writes this key.'),
    code: z
      .record(z.string(), z.array(z.string()))
      .optional()
      .describe('What the code of each client did in a failed test. Zabsim writes this key.'),
    places: z
      .record(z.string(), z.record(z.string(), z.array(z.number())))
      .optional()
      .describe('The source locations of the operations in `code`. Zabsim writes this key.'),
    generated: z
      .boolean({ error: '`true` or `false`' })
      .optional()
      .describe(
        '`true`: Zabsim accepts faults that can have no effect, and a `restart` only starts processes that are down.',
      ),
    idleFaults: z
      .literal('reported', { error: '`reported`' })
      .optional()
      .describe('`reported`: the result names faults without an effect in a generated file too.'),
  })
  .meta({
    title: 'Zabsim scenario',
    description: 'A ZooKeeper ensemble, its clients, and what happens to them.',
  });

export type WrittenScenario = z.output<typeof scenarioSchema>;

/** The JSON Schema (draft 7, which editors understand) of a whole scenario, after its bases are merged. */
export function scenarioJsonSchema(): string {
  const schema = z.toJSONSchema(scenarioSchema, { io: 'input', target: 'draft-7' });
  return `${JSON.stringify(schema)}\n`;
}

/**
 * Turns a scenario into the plan of its run, with every default filled in. Problems are reported at their source
 * locations. Undefined if the ensemble or the number of clients is wrong, because names then mean nothing.
 * `otherRelease` is the one that an edit asks for. It decides how a zoo.cfg is read.
 */
export function readScenario(
  written: WrittenScenario,
  file: SourceLocation,
  named: NamedFiles,
  otherRelease?: string,
): RunPlan | undefined {
  const { name = UNNAMED, description = '', duration: durationMs, clients = {} } = written;
  if (durationMs === 0)
    file.at('duration').problem('the fault phase takes no time', 'a time above zero, such as 20s');
  const release = releaseNamedIn(written);
  if (release !== (written.ensemble.release ?? release))
    file.at('ensemble', 'release').keyProblem('the top level has another `release`', 'one of them');
  const version = versionIn(otherRelease ?? release);
  const dataBytes = written.data?.size;
  const first = readEnsemble(written.ensemble, file.at('ensemble'), named, { version, dataBytes });
  if (first === undefined || !checkClientCount(clients, file.at('clients'))) return undefined;
  const launch = { ...launchOf(written.ensemble), version };
  checkDowngrades(written, file.at('timeline'), named, launch);
  const probed = withKeysOfFiles(written, named, launch);
  const { ensemble, timeline: entries } = readRestartFiles(
    probed.timeline ?? [],
    withFirstLeader(first, written, file.at('firstLeader')),
    file.at('timeline'),
    { named, launch },
  );
  const java = Object.keys(clients).filter((group) => clients[group]?.java !== undefined);
  const names = new Names(ensemble.servers, clientGroups(clients), Object.keys(written.sites ?? {}), java);
  const environment = readEnvironment(probed, ensemble, names, file);
  const timeline = readTimeline(
    entries,
    names,
    { ensemble, durationMs, ...environment, roleInOn: written.roleInOn },
    file.at('timeline'),
  );
  const ownRelease = release ?? impliedRelease(written, probed.deployedRelease);
  return {
    name,
    description: description.trim(),
    ensemble: {
      ...ensemble,
      servers: 'config' in written.ensemble ? reachable(names.servers) : names.servers,
    },
    ...environment,
    znodes: readZnodes(written.znodes, ensemble, file.at('znodes')),
    clients: withCode(
      readClients(written, ensemble, names, file.at('clients')),
      written.code ?? {},
      file.at('code'),
    ),
    ownChecks: written.checks,
    endChecks: written.endChecks,
    places: written.places,
    timeline,
    roleInOn: written.roleInOn === 'first' ? 'first' : undefined,
    idleFaults: file.isGenerated ? written.idleFaults : 'reported',
    expectations: withHeardExpiries(
      readExpectations(written.expect ?? [], names, durationMs, file.at('expect')),
      names.clients.length,
    ),
    captions: readCaptions(written.captions, names, durationMs, file.at('captions')),
    durationMs,
    settlingMs: written.settling ?? settlingOf({ ensemble, timeline }),
    release: ownRelease,
    ownRelease,
    serverReleases: readServerReleases(written, ensemble),
    gaps: written.gaps,
    steps: written.steps,
    ignoredRules: written.ignoredRules,
    healthy: written.healthy && { answersWithinMs: written.healthy.answersWithin },
    inspections: written.inspections,
    history: written.history,
    recorded: written.recorded,
  };
}

const USUAL_CLIENT_PORT = 2181;

/** Gives the servers client ports if none has one, because Zabsim's own client must connect to test the recovery. */
function reachable(servers: EnsembleConfig['servers']): EnsembleConfig['servers'] {
  if (servers.some(({ clientPort }) => clientPort > 0)) return servers;
  return servers.map((server, index) => ({ ...server, clientPort: USUAL_CLIENT_PORT + index }));
}

function withCode(
  clients: readonly ClientPlan[],
  written: NonNullable<WrittenScenario['code']>,
  location: SourceLocation,
): readonly ClientPlan[] {
  const names = new Set(clients.map(({ name }) => name));
  const expected = listOf([...names]);
  for (const name of Object.keys(written))
    if (!names.has(name)) location.at(name).keyProblem(`there is no client \`${name}\``, expected);
  return clients.map((client) => {
    const turns = written[client.name];
    if (turns === undefined) return client;
    const code = turns.flatMap((text, index) => {
      const turn = parseTurn(text);
      if (turn === undefined)
        location.at(client.name, index).problem('this turn is damaged', 'the turn as it was recorded');
      return turn ?? [];
    });
    return { ...client, code };
  });
}

function readServerReleases(
  written: WrittenScenario,
  { servers }: EnsembleConfig,
): RunPlan['serverReleases'] {
  const listed = 'servers' in written.ensemble ? written.ensemble.servers : [];
  const releases = servers.flatMap(({ sid }, index) => {
    const server = listed[index];
    return typeof server === 'object' && server.release !== undefined
      ? [{ sid, release: server.release }]
      : [];
  });
  return releases.length === 0 ? undefined : releases;
}

/**
 * Writes a plan as a scenario file that a person can read and change. Loading the file gives the same plan again,
 * except for `source`, and so the same runs. `header` becomes a comment at the top. With a tape, or with a long
 * recording of code, the plan becomes a tape file.
 */
export function writeScenario(plan: RunPlan, header = '', layout: Layout = 'full'): string {
  if (plan.tape !== undefined)
    return tapeText(plan, writeScenario({ ...plan, tape: undefined, recorded: undefined }, header));
  const scenario = withoutCode(plan, header, layout);
  const code = writtenCode(plan);
  const turns = [...code.values()].flat();
  if (sum(turns, ({ length }) => length) > MAX_YAML) return codeTapeText(plan, scenario, code);
  const places = plan.places === undefined ? [] : [`places: ${JSON.stringify(plan.places)}`];
  const yaml = scenario + textOf([...block('code', [...code].flatMap(codeLines)), ...places]);
  return yaml.length > MAX_YAML && code.size > 0 ? codeTapeText(plan, scenario, code) : yaml;
}

/** The longest YAML text to write. It stays below the loader's limit, so that faults can be added to the file. */
const MAX_YAML = 0.9 * MAX_CHARACTERS;

const textOf = (lines: Lines): string => lines.map((line) => `${line}\n`).join('');

function withoutCode(plan: RunPlan, header: string, layout: Layout): string {
  const { name, description, ensemble, expectations } = plan;
  const { gaps, steps } = plan;
  const statedMs = plan.healthy?.answersWithinMs;
  const healthy = plan.healthy && (statedMs === undefined ? {} : { answersWithin: timeText(statedMs) });
  const history = plan.history && { ...plan.history };
  const recorded = plan.recorded && {
    ...plan.recorded,
    around: plan.recorded.around && { ...plan.recorded.around },
    real: plan.recorded.real && { ...plan.recorded.real },
    java: plan.recorded.java && { ...plan.recorded.java },
  };
  const nameOf = partyNamesOf(plan);
  return textOf([
    ...comment(header),
    ...pairs({
      name,
      description: description === '' ? undefined : description,
      release: plan.release ?? REPAIRED,
      gaps,
      steps,
      ignoredRules: plan.ignoredRules,
      healthy,
      inspections: plan.inspections,
      history,
      ...(layout === 'full' && { recorded }),
      ...(layout !== 'byHand' && { generated: true, recorded, idleFaults: plan.idleFaults }),
      roleInOn: plan.roleInOn,
    }),
    ...ensembleLines(ensemble, plan.serverReleases),
    ...environmentLines(
      layout === 'byHand' && hasUsualCpu(plan) ? { ...plan, cpu: undefined } : plan,
      nameOf,
    ),
    ...znodeLines(plan),
    ...clientLines(plan, nameOf, layout === 'byHand'),
    ...timelineLines(plan, nameOf),
    ...phaseLines(plan, layout),
    ...expectationLines(expectations, nameOf),
    ...captionLines(plan.captions ?? [], nameOf),
    ...pairs({ checks: plan.ownChecks?.length === 0 ? undefined : plan.ownChecks }),
    ...pairs({ endChecks: plan.endChecks?.map(({ check, because }) => ({ check, because })) }),
  ]);
}

const hasUsualCpu = ({ cpu }: RunPlan): boolean =>
  cpu?.cores === USUAL_CPU.cores && cpu.speed === USUAL_CPU.speed;

const codeLines = ([name, turns]: readonly [string, readonly string[]]): Lines =>
  turns.length === 0 ? [pair(name, [])] : block(name, turns.map(item));

const comment = (text: string): Lines =>
  text === '' ? [] : text.split(/\r\n|\r|\n/).map((line) => `# ${line}`.trimEnd());
