/** Takes the team's word for what no run has, and finds the lines of a statement that would decide the rest. */
import { textKey } from '../../../../sim/kernel/keyed-draws.ts';
import { exceptionLines } from '../../../format/zoo-cfg/objections.ts';
import { lacksZooCfg } from '../read/server.ts';
import { allServers, type Change, type Version } from './change.ts';

/** What no run has, in words. */
export interface Gaps {
  /** Facts about the team that no file tells, and parts that were not read. A statement can cover them for good. */
  readonly facts: readonly string[];
  /** Parts of this change. A statement covers them only by naming the change. */
  readonly differences: readonly string[];
}

const NOT_READ = /^not read: /;
const PROBE = /^not read: the (startup|liveness|readiness)Probe$/;
/** The runs lack servers or probes, so they tell nothing, whatever the team says. */
const spoilsRuns = (gap: string): boolean => PROBE.test(gap) || gap.startsWith('not read: the members in');

function contentOf({ deployment, files, release }: Version): readonly unknown[] {
  const lines = files.map((file) => [...file.lines].map(([key, { value }]) => [key, value]));
  const servers = (deployment?.servers ?? []).map(({ container }) => [...(container.boundFiles?.() ?? [])]);
  return [
    release,
    lines,
    servers,
    deployment?.project?.canonical ?? deployment?.files?.map(({ text }) => text),
  ];
}

/** Any other pair of files has another name. */
export const nameOfChange = ({ before, after }: Change): string =>
  `change-${(textKey(JSON.stringify([before, after].map(contentOf))) >>> 0).toString(36)}`;

export const isReviewed = (change: Change): boolean =>
  change.statement.reviewed !== undefined && change.statement.reviewed === nameOfChange(change);

export function afterStatement(change: Change, { facts, differences }: Gaps): Gaps {
  const { harmless = [] } = change.statement;
  const isCovered = isReviewed(change);
  return {
    facts: [...new Set(facts)].filter(
      (gap) => spoilsRuns(gap) || !(isCovered || harmless.includes(gap.replace(NOT_READ, ''))),
    ),
    differences: isCovered ? [] : [...new Set(differences)],
  };
}

export const ZOO_CFG_WORDS = 'zooCfg: | # the lines that your script writes, from a running server';
const RELEASE_WORDS = 'release: 3.8.4 # that of your image, from `echo srvr | nc HOST 2181`';

/** The lines that would let Zabsim read the servers. */
export function wordsForUntold(change: Change): readonly string[] {
  const { untold = [], before, statement } = change;
  const servers = allServers(change);
  const needsRelease = untold.some(({ lacks }) => lacks === 'release');
  const needsZooCfg =
    untold.some(({ expected }) => /zoo\.cfg|server line/.test(expected)) || servers.some(lacksZooCfg);
  const lacksRelease = servers.some(({ release }) => release === undefined) && before.release === undefined;
  return [
    ...(needsZooCfg
      ? [statement.servers?.zooCfg ? `${ZOO_CFG_WORDS}; it must fit both files` : ZOO_CFG_WORDS]
      : []),
    ...(needsRelease || (needsZooCfg && lacksRelease) ? [RELEASE_WORDS] : []),
  ];
}

export function wordsForImages(change: Change, { differences }: Gaps): readonly string[] {
  if (!differences.some((gap) => /^the (new|change of the) image,/.test(gap))) return [];
  const images = new Map(allServers(change).map(({ container, release }) => [container.image.text, release]));
  const pairs = [...images].map(([name, release = '3.8.4']) => `${JSON.stringify(name)}: ${release}`);
  return [`images: { ${pairs.join(', ')} } # their releases, if they differ in nothing else`];
}

export function wordsFor({ facts }: Gaps): readonly string[] {
  const probes = facts.flatMap((gap) => PROBE.exec(gap)?.[1] ?? []);
  const harmless = facts.filter((gap) => !spoilsRuns(gap)).map((gap) => gap.replace(NOT_READ, ''));
  return [
    ...(probes.length > 0
      ? [
          `probes: { ${probes.map((kind) => `${kind}: ruok`).join(', ')} } # what each asks: tcp, ruok or serving`,
        ]
      : []),
    ...exceptionLines({ harmless }),
  ];
}
