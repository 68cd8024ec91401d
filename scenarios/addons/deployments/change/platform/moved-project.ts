/** Finds what a Compose file leaves behind when it moves to another folder of its checkout. */
import { mountOf } from '../../read/findings.ts';
import { dataFoldersOf } from '../../read/server.ts';
import { type Problem, toProblem } from '../../../../io/problem.ts';
import { type Change, serversOf, type Version } from '../change.ts';
import { isCertain, type Move, movedMounts, moveOf } from './project-folders.ts';

interface MovedProject {
  /** With each of these, the new servers start without the data of the old ones. */
  readonly errors: readonly Problem[];
  readonly questions: readonly string[];
}

export function movedProject(change: Change): MovedProject {
  const move = moveOf(change.before, change.after);
  if (move === undefined) return { errors: [], questions: [] };
  const errors = [...otherName(move, change), ...emptyFolders(move, change)].slice(0, 1);
  if (isCertain(move)) return { errors, questions: [] };
  const matters =
    errors.length > 0 ||
    serversOf(change.after).some(({ container }) => movedMounts(move, change.before, container).length > 0);
  const question = `whether the Compose file ${movesText(move)}, or one of the two is only a copy`;
  return { errors: [], questions: matters ? [question] : [] };
}

const movesText = ({ from, to }: Move): string => `moves from \`${from.path}\` to \`${to.path}\``;

/** Without a `name`, Compose takes that of the folder, in lower case and without other signs than `_` and `-`. */
const projectNameOf = (folder: string): string =>
  folder
    .toLowerCase()
    .replace(/[^a-z\d_-]/g, '')
    .replace(/^[_-]+/, '');

/** `otherOwner` compares two written names. A stack of a swarm gets its name from the command. */
function otherName(move: Move, { before, after }: Change): readonly Problem[] {
  const writtenIn = ({ deployment }: Version): string => deployment?.project?.get('name').text ?? '';
  const [old, next] = [writtenIn(before), writtenIn(after)];
  const container = serversOf(after)[0]?.container;
  if (container === undefined || container.isInSwarm || (old && next)) return [];
  // The folder of a checkout may have any name where it is deployed, so a written name may be that one.
  if ((next && move.from.path === '.') || (old && move.to.path === '.')) return [];
  if ((old || projectNameOf(move.from.name)) === (next || projectNameOf(move.to.name))) return [];
  const message = `the file ${movesText(move)}, and the project gets another name, so Compose starts a second ensemble, and keeps the old one`;
  const at = after.deployment?.project?.at ?? container.countAt;
  return [toProblem(at, message, 'the old name of the project as `name` in both files')];
}

/** Docker creates the source of a mount if it is missing. */
const emptyFolders = (move: Move, { before, after }: Change): readonly Problem[] =>
  serversOf(after).flatMap((server) => {
    const moved = movedMounts(move, before, server.container);
    const mount = dataFoldersOf(server)
      .map((folder) => mountOf(server, folder, true))
      .find((one) => one !== undefined && moved.includes(one));
    if (mount === undefined) return [];
    const message = `the file ${movesText(move)}, so ${mount.shared ?? ''} is another folder, which lacks the data of ${server.container.name}`;
    return toProblem(
      mount.at,
      message,
      'a path that leads to the old folder, or a copy of the data while the server is stopped',
    );
  });
