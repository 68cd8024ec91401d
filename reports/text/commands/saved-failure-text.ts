/** What a test in JavaScript or Java says about its saved failures. */
import type { Replay, Sorted } from '../../../scenarios/explain/replay/saved-failures.ts';
import { normalPath, withSlashes } from '../../../scenarios/io/files.ts';
import { adoptedPath, checkIdOf } from '../../../scenarios/stored/saved-names.ts';
import type { SavedFile, SavedOwner } from '../../../scenarios/stored/saved-runs.ts';
import { counted } from '../../../sim/kernel/numbers.ts';
import { printable } from '../layout/display-width.ts';
import { otherCommand } from '../layout/shell-words.ts';

/** A path inside the working directory is relative. Any other is absolute. */
export function shownPath(path: string): string {
  const near = normalPath(path);
  return /^(?:\.\.|-)/.test(near) ? withSlashes(path) : near;
}

const named = (path: string): string => `The saved failure ${printable(shownPath(path))}`;
const removal = (path: string): string => otherCommand(['rm', shownPath(path)]);

export const NOT_FIRED = 'its faults no longer fire';
export const NOT_REPLAYED = 'no check of this test replayed it';

export const noLongerAppliesText = (path: string, why: string): string =>
  `${named(path)} no longer applies: ${printable(why)}. If that's intended, delete it:\n  ${removal(path)}`;

export const damagedText = ({ path, damage }: Sorted['damaged'][number]): string =>
  `${named(path)} can't be replayed: ${damage}. Restore it from version control, or delete it:\n  ${removal(path)}`;

export const notSavedText = (reason: string): string =>
  `The failure wasn't saved, so the next run won't replay it: ${printable(reason)}`;

export const movedText = ({ path, file, notMoved }: Replay): string =>
  notMoved === undefined
    ? `${named(file.path)} of ${ownerText(file)} now belongs to this check, as ${printable(shownPath(path))}. Commit that change.`
    : `${named(path)} of ${ownerText(file)} belongs to this check, but wasn't updated: ${printable(notMoved)}`;

function ownerText({ owner, oldName }: SavedFile): string {
  if (owner === undefined) return oldName === undefined ? 'an unknown test' : `"${printable(oldName)}"`;
  return printable(owner.test === undefined ? owner.file : `"${owner.test}" in ${owner.file}`);
}

/** Every check of a package reports the package's orphans, so each lists only this many that don't resemble it. */
const MAX_ORPHANS = 5;

export function orphanTexts(orphans: Sorted['orphans'], owner: SavedOwner): readonly string[] {
  const shown = orphans.filter(({ isSimilar }, index) => isSimilar || index < MAX_ORPHANS);
  const more = orphans.length - shown.length;
  return [
    ...shown.map((file) => orphanText(file, owner)),
    ...(more === 0 ? [] : [`There are more orphans: ${counted(more, 'file')}.`]),
  ];
}

const orphanText = (file: SavedFile, owner: SavedOwner): string =>
  [
    `${named(file.path)} is an orphan: its check in ${ownerText(file)} was renamed, moved or deleted. If this check is its successor, adopt the file. Otherwise delete it:`,
    ...orphanCommands(file.path, adoptedPath(file.path, checkIdOf(owner))),
  ].join('\n  ');

/** The commands that adopt an orphan and that delete it. Both work in sh and in PowerShell. */
export const orphanCommands = (path: string, adopted: string): readonly string[] => [
  otherCommand(['mv', shownPath(path), shownPath(adopted)]),
  removal(path),
];
