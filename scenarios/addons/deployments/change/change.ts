/** Reads the two files of `zabsim downtime --to`. */
import { difference, intersection, uniq, uniqWith } from 'es-toolkit/array';
import { DEFAULT_VERSION } from '../../../../protocol/release/versions.ts';
import { type UnknownVersion, unknownVersionsIn } from '../../../../protocol/release/unknown-releases.ts';
import { defined } from '../../../../protocol/assert.ts';
import { type EnsembleConfig, isStandalone, quorumAddress } from '../../../../protocol/config.ts';
import type { Sid } from '../../../../protocol/ids.ts';
import { SETTING_NAMES } from '../../../../protocol/settings.ts';
import type { RunPlan } from '../../../../sim/model/plan/plan.ts';
import { USUAL_CPU } from '../../../../sim/model/plan/plan-defaults.ts';
import { FORMS } from '../read/forms.ts';
import { idOf } from '../read/findings.ts';
import type { DeployedServer } from '../read/server.ts';
import { withShortHosts } from '../../../format/names.ts';
import { type OwnFile, ownerOf } from '../../../format/zoo-cfg/own-file.ts';
import { UsageError } from '../../../io/errors.ts';
import type { Setup } from '../../../downtime/plans.ts';
import { checkLimits, type DowntimeOptions, setupOf } from '../../../downtime/setup.ts';
import { type Input, type Inputs, readInputs, tryInput, type Unusable } from './inputs.ts';
import { onCluster } from './platform/kubernetes-releases.ts';
import { withMovedMounts } from './platform/project-folders.ts';
import { loadStatement, type Statement } from './statement.ts';
import { Containers } from '../hosting.ts';
import { withCpuLimit } from '../simulated-limits.ts';
import type { Container } from '../read/container.ts';

export interface ChangeOptions extends DowntimeOptions {
  readonly toRelease?: string | undefined;
  /** The path of the team's statement. */
  readonly statement?: string | undefined;
}

/** The ensemble before or after the change. */
export interface Version extends Input {
  /** `config` as it is simulated: a server has one name and one client port before and after. */
  readonly ensemble: EnsembleConfig;
  readonly setup: Setup;
}

export interface Change extends Pick<Inputs, 'untold' | 'repaired' | 'errors'> {
  readonly statement: Statement;
  readonly before: Version;
  readonly after: Version;
  /** Present if real servers in lockstep repeat the runs, with what the user has stated of their credentials. */
  readonly lockstep?: { readonly credentials: string } | undefined;
}

export const sidsOf = ({ servers }: Pick<EnsembleConfig, 'servers'>): readonly Sid[] =>
  servers.map(({ sid }) => sid).sort((a, b) => a - b);

/** The servers of `one` that `other` lacks, from the lowest number up. */
export const onlyIn = (one: EnsembleConfig, other: EnsembleConfig): readonly Sid[] =>
  difference(sidsOf(one), sidsOf(other));

/** The servers that are in both, from the highest number down. */
export const keptIn = (from: EnsembleConfig, to: EnsembleConfig): readonly Sid[] =>
  intersection(sidsOf(from), sidsOf(to)).toReversed();

/** The container of a member, with its settings. */
export const deployedAs = ({ deployment, config }: Input, sid: Sid): DeployedServer | undefined =>
  deployment?.servers.find((one) => isStandalone(config) || idOf(one) === String(sid));

export const serversOf = ({ deployment }: Input): readonly DeployedServer[] => deployment?.servers ?? [];

export const allServers = ({ before, after }: Change): readonly DeployedServer[] =>
  [before, after].flatMap(serversOf);

/** The versions before and after the change that Zabsim doesn't know. A flag overrules the image tags. */
export const unknownVersionsOfChange = ({ before, after }: Change): readonly UnknownVersion[] =>
  unknownVersionsIn(
    [before, after].flatMap((side) => [
      side.release,
      ...(side.isReleaseGiven ? [] : serversOf(side).map(({ release }) => release)),
    ]),
  );

export const serverNamed = (input: Input, name: string | undefined): DeployedServer | undefined =>
  serversOf(input).find(({ container }) => container.name === name);

/** A single zoo.cfg stands for those of all servers. */
export const fileOf = ({ files }: Input, sid: Sid): OwnFile =>
  files.find((file) => ownerOf(file) === sid) ?? files[0];

/** The old and the new zoo.cfg of each server. Files that do not tell their server are paired by their order. */
export function filePairs({ before, after }: Change): readonly (readonly [old: OwnFile, next: OwnFile])[] {
  const pairs = [
    ...sidsOf(after.ensemble).map((sid) => [fileOf(before, sid), fileOf(after, sid)] as const),
    ...after.files.flatMap((next, index) =>
      ownerOf(next) === undefined ? [[before.files[index] ?? before.files[0], next] as const] : [],
    ),
  ];
  return uniqWith(pairs, ([old, next], [a, b]) => a === old && b === next);
}

export const keysOf = (...maps: readonly ReadonlyMap<string, unknown>[]): readonly string[] =>
  uniq(maps.flatMap((map) => [...map.keys()]));

export const changedVariables = ({ env: old }: Container, { env: next }: Container): readonly string[] =>
  keysOf(old, next).filter((name) => old.get(name)?.text !== next.get(name)?.text);

const kindOf = ({ deployment }: Input): string => (deployment ? FORMS[deployment.form] : 'a zoo.cfg');

/** Throws BadInput or UsageError. A mistake of the new deployment is no bad input, but a part of the answer. */
export function loadChange(path: string, newPath: string, options: ChangeOptions): Change {
  if (path === '-' && newPath === '-')
    throw new UsageError('only one of the two files can be the standard input');
  const statement = options.statement === undefined ? {} : loadStatement(options.statement);
  const inputs = readInputs(path, { ...options, stated: statement.servers }, (first, given) =>
    readNew(first, newPath, { ...given, toRelease: options.toRelease }),
  );
  // An upgrade needs a starting point, or the review would skip everything that differs between the releases.
  if (
    options.toRelease !== undefined &&
    inputs.old.release === undefined &&
    imageOf(inputs.old) === imageOf(inputs.next)
  )
    return loadChange(path, newPath, { ...options, release: DEFAULT_VERSION });
  const moved = withMovedMounts(inputs.old, inputs.next);
  const old = ledByChangedServer(inputs.old, moved);
  const next = ledByChangedServer(moved, inputs.old);
  if (kindOf(old) !== kindOf(next))
    throw new UsageError(
      `${path} is ${kindOf(old)}, and ${newPath} is ${kindOf(next)}; --to needs two files of one kind`,
    );
  const [before, after] = [numbered(old, next), numbered(next, old)];
  const added = after.servers.filter(({ sid }) => onlyIn(after, before).includes(sid));
  const twin = added.find((one) =>
    before.servers.some((other) => quorumAddress(one) === quorumAddress(other)),
  );
  if (twin !== undefined && inputs.untold === undefined)
    throw new UsageError(
      `${quorumAddress(twin)} gets the new number ${twin.sid}; rehearse its removal first, and then its return`,
    );
  const machines = withShortHosts([...before.servers, ...added]);
  for (const config of [{ ...before, servers: machines }, before, after])
    checkLimits(config, options, old.deployment === undefined);
  const versionOf = (input: Input, config: EnsembleConfig): Version => {
    const servers = config.servers.map((server) => {
      const { host, clientPort } = defined(
        machines.find(({ sid }) => sid === server.sid),
        'its machine',
      );
      // The address 0.0.0.0 does its harm when a server joins again, and then the server has its new file.
      const { wildcard } = after.servers.find(({ sid }) => sid === server.sid) ?? server;
      return { ...server, host, clientPort, wildcard };
    });
    const ensemble = { ...config, servers };
    const warnings = input.warnings.filter(({ isOfUnequalServers }) => !isOfUnequalServers);
    const hosted = input.deployment ? { ...input, hosting: new Containers(input.deployment) } : input;
    const setup = onCluster(setupOf(hosted, ensemble, options), statement);
    return { ...input, warnings, ensemble, setup: { ...setup, plan: withNewCores(setup.plan, next) } };
  };
  const [first, last] = [versionOf(old, before), versionOf(next, after)];
  // A standalone server has no line that tells how it is found.
  const { dns } = (isStandalone(before) ? last : first).setup;
  const { old: _old, next: _next, ...flaws } = inputs;
  return { ...flaws, statement, before: { ...first, setup: { ...first.setup, dns } }, after: last };
}

/** All servers of a run have the same cores. They get the new limit, because each restart loads the data under it. */
const withNewCores = (plan: RunPlan, { deployment }: Input): RunPlan =>
  deployment ? withCpuLimit({ ...plan, cpu: USUAL_CPU }, deployment) : plan;

/** `--release` also holds after the change, unless the image changes. */
function readNew(old: Input | Unusable, path: string, options: ChangeOptions): Input | Unusable {
  const read = (release: string | undefined) => tryInput(path, { ...options, release });
  const next = read(options.toRelease ?? options.release);
  const imagesOf = ({ deployment }: Input | Unusable): string =>
    [...new Set(deployment?.servers.map(({ container }) => container.image.text))].join();
  return options.toRelease === undefined && imagesOf(old) !== imagesOf(next) ? read(undefined) : next;
}

/**
 * The first server of a file stands for all that the runs restart. If only some have a new definition, as when Compose
 * is to replace one at a time, it must be one of those.
 */
function ledByChangedServer(input: Input, other: Input): Input {
  const isChanged = ({ container }: DeployedServer): boolean =>
    serversOf(other).some(
      (one) => one.container.name === container.name && one.container.revision !== container.revision,
    );
  const server = serversOf(input).find(isChanged);
  const file = input.files.find((one) => one.file === server?.container.name);
  if (input.deployment === undefined || server === undefined || file === undefined) return input;
  return {
    ...input,
    release: input.isReleaseGiven ? input.release : server.release,
    config: {
      ...input.config,
      ...Object.fromEntries(SETTING_NAMES.map((name) => [name, file.config[name]])),
    },
    files: [file, ...input.files.filter((one) => one !== file)],
    deployment: {
      ...input.deployment,
      servers: [server, ...serversOf(input).filter((one) => one !== server)],
    },
  };
}

export const imageOf = ({ deployment }: Input): string | undefined =>
  deployment?.servers[0]?.container.image.text;

/** A standalone server needs no server line. It is the member of the other file in its container, or else the first. */
function numbered({ config, deployment, files }: Input, other: Input): EnsembleConfig {
  if (!isStandalone(config)) return config;
  const name = deployment?.servers[0]?.container.name;
  if (isStandalone(other.config))
    return { ...config, servers: config.servers.map((one) => ({ ...one, host: name ?? one.host })) };
  const isSame = (sid: Sid): boolean =>
    name === undefined
      ? files[0].lines.has(`server.${sid}`)
      : deployedAs(other, sid)?.container.name === name;
  const own = sidsOf(other.config).find(isSame) ?? sidsOf(other.config)[0];
  const servers = other.config.servers.filter(({ sid }) => sid === own);
  return { ...config, servers: servers.map((server) => ({ ...server, learnerType: 'PARTICIPANT' })) };
}
