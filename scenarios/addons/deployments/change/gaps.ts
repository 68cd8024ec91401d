/** Takes the team's word for what no run has, and finds the lines of a statement that would decide the rest. */
import { uniqBy } from 'es-toolkit/array';
import { textKey } from '../../../../sim/kernel/keyed-draws.ts';
import { PROBE_KINDS, type ProbeKind } from '../../../../sim/model/catalogues/health-probes.ts';
import { exceptionLines } from '../../../format/zoo-cfg/objections.ts';
import type { Problem } from '../../../io/problem.ts';
import { lacksZooCfg } from '../read/server.ts';
import { allServers, type Change, type Version } from './change.ts';

/** What no run has, in words. */
export interface Gaps {
  /** Facts about the team that no file tells, and parts that were not read. A statement can cover them for good. */
  readonly facts: readonly string[];
  /** Parts of this change. A statement covers them only by naming the change. */
  readonly differences: readonly string[];
}

/** A fact of `Gaps`. A statement calls it harmless by its `unread`, or else by its whole `message`. */
export type Fact = Pick<Problem, 'message' | 'unread' | 'unreadKind'>;

interface OpenGaps extends Pick<Gaps, 'differences'> {
  readonly facts: readonly Fact[];
}

const nameOf = ({ unread, message }: Fact): string => unread ?? message;
const probeOf = ({ unreadKind }: Fact): ProbeKind | undefined =>
  PROBE_KINDS.find((kind) => kind === unreadKind);
/** The runs lack servers or probes, so they tell nothing, whatever the team says. */
const spoilsRuns = (fact: Fact): boolean => probeOf(fact) !== undefined || fact.unreadKind === 'members';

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

export function afterStatement(change: Change, { facts, differences }: OpenGaps): OpenGaps {
  const { harmless = [] } = change.statement;
  const isCovered = isReviewed(change);
  return {
    facts: uniqBy(facts, ({ message }) => message).filter(
      (fact) => spoilsRuns(fact) || !(isCovered || harmless.includes(nameOf(fact))),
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
  const needsZooCfg = untold.some(({ lacks }) => lacks === 'zooCfg') || servers.some(lacksZooCfg);
  const lacksRelease = servers.some(({ release }) => release === undefined) && before.release === undefined;
  return [
    ...(needsZooCfg
      ? [statement.servers?.zooCfg ? `${ZOO_CFG_WORDS}; it must fit both files` : ZOO_CFG_WORDS]
      : []),
    ...(needsRelease || (needsZooCfg && lacksRelease) ? [RELEASE_WORDS] : []),
  ];
}

/** The line that names the releases of the images, and says that they differ in nothing else. */
export function wordsForImages(change: Change): readonly string[] {
  const images = new Map(allServers(change).map(({ container, release }) => [container.image.text, release]));
  const pairs = [...images].map(([name, release = '3.8.4']) => `${JSON.stringify(name)}: ${release}`);
  return [`images: { ${pairs.join(', ')} } # their releases, if they differ in nothing else`];
}

export function wordsFor(facts: readonly Fact[]): readonly string[] {
  const probes = facts.flatMap((fact) => probeOf(fact) ?? []);
  const harmless = facts.filter((fact) => !spoilsRuns(fact)).map(nameOf);
  return [
    ...(probes.length > 0
      ? [
          `probes: { ${probes.map((kind) => `${kind}: ruok`).join(', ')} } # what each asks: tcp, ruok or serving`,
        ]
      : []),
    ...exceptionLines({ harmless }),
  ];
}
