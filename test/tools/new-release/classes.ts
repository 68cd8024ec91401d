/** Finds the classes and members that differ between two releases in more than comments and formatting. */
import { type Change, changesBetween, type Entry } from './changes.ts';
import { type JavaFile, lastPart } from './java-file.ts';

export interface ClassChange extends Pick<JavaFile, 'name' | 'path'> {
  readonly kind: Change['kind'];
  /** The members that differ. Those of a new or removed class aren't listed. */
  readonly members: readonly Pick<Change, 'name' | 'kind'>[];
}

const memberEntries = ({ members }: JavaFile): Entry[] =>
  members.map(({ name, tokens }) => [name, tokens.join(' ')]);

/** An import matters only if it gives a name another meaning. A new name that code uses also changes that code. */
function memberChanges(older: JavaFile, newer: JavaFile): ClassChange['members'] {
  const isImportMoved = [...older.imports].some(([name, full]) => (newer.imports.get(name) ?? full) !== full);
  const members = changesBetween(memberEntries(older), memberEntries(newer));
  // Fields are initialized in their order, so even a class whose members only moved may behave differently.
  const isReordered = members.length === 0 && older.tokens.join(' ') !== newer.tokens.join(' ');
  return [
    ...(isImportMoved ? [{ name: '<imports>', kind: 'changed' as const }] : []),
    ...(isReordered ? [{ name: '<order>', kind: 'changed' as const }] : []),
    ...members.map(({ name, kind }) => ({ name, kind })),
  ];
}

export function classChanges(older: readonly JavaFile[], newer: readonly JavaFile[]): ClassChange[] {
  const [before, after] = [older, newer].map((files) => new Map(files.map((file) => [file.path, file])));
  const paths = new Set([...older, ...newer].map(({ path }) => path).sort());
  return [...paths].flatMap((path): ClassChange[] => {
    const name = lastPart(path);
    const old = before?.get(path);
    const now = after?.get(path);
    if (old === undefined || now === undefined)
      return [{ name, path, kind: old === undefined ? 'new' : 'removed', members: [] }];
    const members = memberChanges(old, now);
    return members.length === 0 ? [] : [{ name, path, kind: 'changed', members }];
  });
}
