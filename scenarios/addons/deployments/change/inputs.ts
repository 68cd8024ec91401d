/** Reads the two files of a change, also if one of them has an error, or does not tell its zoo.cfg. */
import * as core from '../../../downtime/setup.ts';
import { refusedConfig } from '../../../io/release-not-tested.ts';
import { versionIn } from '../../../../protocol/release/release.ts';
import { DEFAULT_VERSION } from '../../../../protocol/release/versions.ts';
import { isUnknownRelease } from '../../../../protocol/release/unknown-releases.ts';
import type { Deployment } from '../read/deployment.ts';
import { type DeployedServer, keyOf } from '../read/server.ts';
import { linesOf, type Word } from '../read/value.ts';
import { BadInput } from '../../../io/errors.ts';
import { DISK } from '../../../io/files.ts';
import { type Problem, toProblem } from '../../../io/problem.ts';
import { WITH_DEPLOYMENTS } from '../deployment-files.ts';
import { deploymentOf } from '../hosting.ts';

/** A change compares the deployments field by field, so it needs more of them than the `hosting` of the core. */
type WithDeployment<Read> = Omit<Read, 'hosting'> & { readonly deployment?: Deployment | undefined };
export type Input = WithDeployment<core.Input>;
export type Unusable = WithDeployment<core.Unusable>;

/** Throws UsageError. */
export function tryInput(path: string, options: core.DowntimeOptions): Input | Unusable {
  const { hosting, ...read } = core.tryInput(path, options, WITH_DEPLOYMENTS);
  return { ...read, deployment: deploymentOf({ hosting }) };
}

function readInput(path: string, options: core.DowntimeOptions): Input {
  const input = tryInput(path, options);
  if (isRead(input)) return input;
  throw new BadInput(input.problems);
}

export interface Inputs {
  readonly old: Input;
  readonly next: Input;
  /** Why the zoo.cfg is unknown. Both inputs then have a default zoo.cfg as a placeholder, which must not be run. */
  readonly untold?: readonly Problem[];
  /** The errors of the old file. It has the settings of the new one, which repairs them. */
  readonly repaired?: readonly Problem[];
  /** The errors of the new file. It has the settings of the old one. */
  readonly errors?: readonly Problem[];
}

type Attempt = Input | Unusable;

const isRead = (attempt: Attempt): attempt is Input => 'config' in attempt;
const serversIn = ({ deployment }: Attempt): readonly DeployedServer[] => deployment?.servers ?? [];
const problemsOf = (attempt: Attempt): readonly Problem[] =>
  isRead(attempt) ? (attempt.isRefused ? attempt.conflicts : []) : attempt.problems;

/** `readNew` gets the old file, whose release may hold for the new one. Throws BadInput or UsageError. */
export function readInputs(
  path: string,
  options: core.DowntimeOptions,
  readNew: (old: Attempt, options: core.DowntimeOptions) => Attempt,
): Inputs {
  const old = tryInput(path, options);
  const isPlainFile = old.deployment === undefined;
  if (!isPlainFile && serversIn(old).length === 0) throw new BadInput(problemsOf(old));
  const next = readNew(old, options);
  const [errors, repaired] = [isRead(next) ? [] : next.problems, problemsOf(old)];
  const repair = isRead(next) && !next.isRefused && isRepair(old, next) ? next : undefined;
  if (repair) return { old: withSettingsOf(repair, old), next: repair, repaired };
  if (isPlainFile && repaired.length > 0) throw refusedConfig(old.release, repaired);
  if (serversIn(next).length === 0 && errors.length > 0)
    throw refusedConfig(next.release, [...blameOfRelease(old, next, options), ...errors]);
  const unknown = [old, next].flatMap(whatIsUntold);
  if (isRead(old) && repaired.length + unknown.length === 0)
    return isRead(next) ? { old, next } : { old, next: withSettingsOf(old, next), errors };
  const usual = { ...options, stated: { ...options.stated, zooCfg: 'any' } } as const;
  return {
    old: readInput(path, usual),
    next: readInput(next.path, usual),
    untold: unknown.length > 0 ? unknown : [...repaired, ...errors],
  };
}

/** The first line of the errors if only the new release refuses the new zoo.cfg, as in a rollback. */
function blameOfRelease(old: Attempt, next: Attempt, options: core.DowntimeOptions): readonly Problem[] {
  const [from, to] = [old, next].map(({ release }) => versionIn(release) ?? DEFAULT_VERSION);
  if (from === to || isUnknownRelease(next.release) || !isRead(tryInput(next.path, options))) return [];
  const message = `the change from ZooKeeper ${from} to ${to} is unsafe: ${to} refuses this file, although ${from} accepts it`;
  return [toProblem({ file: next.path, line: 0, column: 0 }, message, '')];
}

const NO_RELEASE = 'the tag of this image tells no release';

/**
 * Finds what keeps Zabsim from knowing the settings. Releases read a zoo.cfg differently, so the release must be known
 * if the user has stated the zoo.cfg, or if the default release refuses it: another one might accept it.
 */
function whatIsUntold(attempt: Attempt): readonly Problem[] {
  const { declined = [] } = attempt.deployment ?? {};
  if (declined.length > 0) return declined.map((one) => ({ ...one, lacks: 'zooCfg' }));
  const unknown = serversIn(attempt).find(
    ({ release, isStated }) => !release && (isStated ?? !isRead(attempt)),
  );
  return unknown && attempt.release === undefined
    ? [{ ...toProblem(unknown.container.image.at, NO_RELEASE, ''), lacks: 'release' }]
    : [];
}

const withSettingsOf = (model: Input, { path, deployment, release }: Attempt): Input => ({
  ...model,
  path,
  // An unknown release may accept the file, so the answer has to know about it.
  ...(isUnknownRelease(release) && { release }),
  ...(deployment &&
    model.deployment && {
      deployment: { ...model.deployment, ...deployment, notRead: model.deployment.notRead },
    }),
});

/** The lines of each zoo.cfg, by the name of its container. */
function linesIn(attempt: Attempt): ReadonlyMap<string, readonly Word[]> {
  if (attempt.deployment)
    return new Map(serversIn(attempt).map(({ container, lines }) => [container.name, lines]));
  const file = DISK.read(attempt.path);
  const at = { file: attempt.path, line: 0, column: 1 };
  return new Map(file.ok ? [['', linesOf({ text: file.text, at, isBlock: true })]] : []);
}

/** Only the lines with an error differ, so the servers have run with all others before. */
function isRepair(old: Attempt, next: Input): boolean {
  const [errors, olds, nexts] = [problemsOf(old), linesIn(old), linesIn(next)];
  if (errors.length === 0 || whatIsUntold(old).length > 0) return false;
  if (olds.size === 0 || [...olds.keys()].join() !== [...nexts.keys()].join()) return false;
  // Equal errors of several servers are one problem, which has the line of the first.
  const isWrong = ({ at }: Word): boolean =>
    errors.some(({ line, lacks }) => line === at.line && lacks !== 'clientPort');
  const wrong = new Set([...olds.values()].flat().filter(isWrong).map(keyOf));
  const lacksPort = errors.some(({ lacks }) => lacks === 'clientPort');
  const counts = (key: string): boolean =>
    !wrong.has(key) && !/^[#!]|^$/.test(key) && !(lacksPort && key === 'clientPort');
  const restOf = (all: readonly Word[] = []): string =>
    all
      .filter((line) => counts(keyOf(line)))
      .map(({ text }) => (lacksPort ? text.replace(/;.*/, '') : text).trim())
      .join('\n');
  return [...olds].every(([name, lines]) => restOf(lines) === restOf(nexts.get(name)));
}
