/** Reads what a team says once, because its files cannot tell it. reports/manual/changes.md explains each key. */
import { z } from 'zod';
import { versionNamed } from '../../../../protocol/release/versions.ts';
import type { StatedServers } from '../../../format/zoo-cfg/zoo-cfg.ts';
import { HAS_CONTENT, Value } from '../read/value.ts';
import { time } from '../../../format/yaml/quantities.ts';
import { validate } from '../../../format/yaml/validate.ts';
import { YamlSource } from '../../../format/yaml/yaml-source.ts';
import { BadInput } from '../../../io/errors.ts';
import { DISK, type FileReader } from '../../../io/files.ts';
import { type Problem, toProblem } from '../../../io/problem.ts';

const RELEASE = 'a release of ZooKeeper, such as 3.8.4';
const KUBERNETES = 'a release of Kubernetes, such as 1.34';

/** YAML takes `1.30` for a number, so the value is read as it is written. */
const written = (error: string) => z.union([z.string(), z.number()], { error });
const texts = (error: string) => z.array(z.string(), { error }).optional();
const question = z.enum(['tcp', 'ruok', 'serving']).exactOptional();
const flag = z.boolean({ error: '`true` or `false`' }).optional();

const schema = z.strictObject({
  restarts: z.enum(['oneAtATime', 'leaderLast', 'allAtOnce']).optional(),
  pause: time.optional(),
  outage: time.optional(),
  sessionsMayEnd: flag,
  clients: z.enum(['unchanged']).optional(),
  kubernetes: written(KUBERNETES).optional(),
  featureGates: z.strictObject({ MaxUnavailableStatefulSet: flag }).optional(),
  servers: texts('a list of services or workloads'),
  release: written(RELEASE).optional(),
  images: z.record(z.string(), written(RELEASE), { error: 'images with their releases' }).optional(),
  zooCfg: z.string({ error: 'the lines of a zoo.cfg, after `|`' }).optional(),
  probes: z.strictObject({ startup: question, liveness: question, readiness: question }).optional(),
  harmless: texts('a list of the sentences that a report has printed'),
  accepts: texts('a list of the names that a report has printed'),
  reviewed: z.string({ error: 'the name of a change, as a report has printed it' }).optional(),
});

type Written = z.output<typeof schema>;

export interface Statement extends Pick<
  Written,
  'restarts' | 'sessionsMayEnd' | 'clients' | 'featureGates' | 'harmless' | 'accepts' | 'reviewed'
> {
  /** Undefined if the team has given none. */
  readonly path?: string;
  readonly pauseMs?: number | undefined;
  readonly outageMs?: number | undefined;
  /** `1.34` or `1.34.3`. */
  readonly kubernetes?: string | undefined;
  readonly servers?: StatedServers;
  /** The error for a command without a deployment. Undefined if no key of the statement needs one. */
  readonly needsDeployment?: Problem | undefined;
}

/** Throws BadInput. */
export function loadStatement(path: string, files: FileReader = DISK): Statement {
  const file = files.read(path);
  const start = { file: path, line: 1, column: 1 };
  if (!file.ok) refuse({ at: start }, `can't read the statement: ${file.reason}`, 'a YAML file');
  const source = YamlSource.parse(path, file.text);
  const stated = source instanceof YamlSource ? validate(source, schema) : source;
  if (Array.isArray(stated)) throw new BadInput(stated);
  const [root = Value.of('', start)] = Value.documents(path, file.text, HAS_CONTENT).values;
  if (stated.pause !== undefined && !/^(oneAtATime|leaderLast)$/.test(stated.restarts ?? ''))
    refuse(
      root.get('pause'),
      'a pause lies between two restarts',
      '`restarts: oneAtATime` or `leaderLast` too',
    );
  return {
    ...stated,
    path,
    pauseMs: stated.pause,
    outageMs: stated.outage,
    kubernetes: kubernetesIn(root.get('kubernetes')),
    needsDeployment: keyForContainers(root),
    servers: {
      names: stated.servers,
      releases: releasesIn(root),
      zooCfg: stated.zooCfg === undefined ? undefined : root.get('zooCfg'),
      probes: stated.probes,
    },
  };
}

function keyForContainers(root: Value): Problem | undefined {
  const key = ['servers', 'release', 'images', 'zooCfg', 'probes'].find((one) => root.get(one).exists);
  if (key === undefined) return undefined;
  const message = `\`${key}\` describes the containers in a Compose file or a manifest, and the command wasn't given one`;
  return toProblem(root.get(key).at, message, key === 'release' ? '`--release` instead' : `no \`${key}\``);
}

function refuse({ at }: Pick<Value, 'at'>, message: string, expected: string): never {
  throw new BadInput([toProblem(at, message, expected)]);
}

/** `kubectl version` prints a `v` before the number, and some vendors add their name. */
const kubernetesIn = (value: Value): string | undefined =>
  value.exists
    ? (/^v?(1\.\d{1,3}(\.\d{1,3})?)([-+]|$)/.exec(value.text)?.[1] ??
      refuse(value, 'this is no release', KUBERNETES))
    : undefined;

function releasesIn(root: Value): ReadonlyMap<string, string> {
  const all = [...root.get('images').entries, ...root.get('release').items.map((one) => ['*', one] as const)];
  return new Map(
    all.map(([image, value]) => [
      image,
      versionNamed(value.text) ?? refuse(value, 'this is no release', RELEASE),
    ]),
  );
}
