/** Ties each known defect to the Java classes that cause it, by what Zabsim already says about the defect. */
import { BEHAVIOUR_NAMES, behaviourOf } from '../../../protocol/release/behaviours.ts';
import { behavioursWith, ISSUES, versionsWith } from '../../../protocol/release/release.ts';
import { UNSIMULATED_DEFECTS } from '../../../protocol/release/unsimulated-defects.ts';
import { DEFECT_MESSAGES } from '../../../scenarios/history/defect-messages.ts';
import { sortedSet } from './changes.ts';
import { commentsIn, type JavaNames, type Mention, type OwnFile } from './mentions.ts';

export interface Defect {
  readonly issue: string;
  /** What its records say that it does. */
  readonly does: string;
  /** The names by which the model branches on it, as in `release.NAME`. */
  readonly behaviours: readonly string[];
  /** The Java methods that log or throw its messages. */
  readonly loggedBy: readonly string[];
  /** The known releases that its recorded ranges include. */
  readonly versions: readonly string[];
}

export const knownDefects = (): Defect[] =>
  [...new Set([...ISSUES, ...UNSIMULATED_DEFECTS.map(({ issue }) => issue)])].map((issue) => ({
    issue,
    does: behavioursWith(issue)
      .map(({ does }) => does)
      .join(' '),
    behaviours: BEHAVIOUR_NAMES.filter((name) => behaviourOf(name).issue === issue),
    loggedBy: DEFECT_MESSAGES.filter(({ issues }) => issues.includes(issue)).map(({ from }) => from),
    versions: versionsWith(issue),
  }));

/** The comments about the code at this offset: the nearest doc comment before it, and the line comments since. */
function commentsAbove(source: string, offset: number): string[] {
  const earlier = commentsIn(source).filter(({ at }) => at <= offset);
  const nearest = earlier.findLastIndex(({ text }) => text.trimStart().startsWith('/*'));
  return earlier.slice(Math.max(0, nearest)).map(({ text }) => text);
}

/** The doc comments of a file and of its classes, which say what the file as a whole mirrors. */
const headComments = (source: string): string[] =>
  [
    ...source.matchAll(/^\/\*\*(?:(?!\*\/)[^])*\*\/(?=\n(?:import |\n|(?:export )?(?:abstract )?class ))/gm),
  ].map(([text]) => text);

function mentionsIn({ path, text }: OwnFile, { issue, behaviours }: Defect, names: JavaNames): Mention[] {
  if (path.endsWith(`/${issue}.yaml`)) return names.in(text);
  if (!path.endsWith('.ts') || ![issue, ...behaviours].some((word) => text.includes(word))) return [];
  const namesIssue = new RegExp(`\\b${issue}\\b`);
  const comments = commentsIn(text)
    .map((comment) => comment.text)
    .filter((comment) => namesIssue.test(comment));
  const isModel = path.startsWith('protocol/') && !path.startsWith('protocol/release/');
  const branches = isModel
    ? behaviours.flatMap((name) => [...text.matchAll(new RegExp(`\\b${name}\\b`, 'g'))])
    : [];
  const atBranches = branches.flatMap(({ index }) => commentsAbove(text, index));
  const ofFile =
    branches.length > 0 ? [...names.ofPath(path), ...names.in(headComments(text).join('\n'))] : [];
  return [...ofFile, ...names.in([...comments, ...atBranches].join('\n'))];
}

/**
 * The classes that a defect's records, messages and scenario name, the comments that cite it, and the comments at its
 * branches in the model. It errs on the side of too many, because a missing class could hide a fix.
 */
export function classesOf(defect: Defect, files: readonly OwnFile[], names: JavaNames): string[] {
  const recorded = names.in([defect.does, ...defect.loggedBy].join('\n'));
  const mentions = [...recorded, ...files.flatMap((file) => mentionsIn(file, defect, names))];
  return sortedSet(mentions.map(({ javaClass }) => javaClass));
}
