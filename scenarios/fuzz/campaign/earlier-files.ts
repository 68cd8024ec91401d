/** Finds the failure files of earlier campaigns. */
import { basename, dirname } from 'node:path';
import { joinPath } from '../../io/files.ts';
import type { Files } from '../../io/node-files.ts';
import { type CampaignOptions, failuresFolder } from './options.ts';

export interface EarlierFile {
  readonly file: string;
  /** Only for a fixed failure: where its file was before. */
  readonly fixedFrom?: string;
  /** The file is in the folder of another text, which may be an earlier version of the campaign's scenario. */
  readonly isOfOtherText: boolean;
}

const FIXED_FOLDER = 'fixed';
/** The folder of a scenario is named by its hash. */
const OF_SCENARIO = /^[\da-f]{8}$/;

export const fixedPathOf = (file: string): string => joinPath(dirname(file), FIXED_FOLDER, basename(file));

/** The files that have not been fixed come first, because they fail most often. */
export function earlierFiles(
  files: Files,
  options: Pick<CampaignOptions, 'failures' | 'subfolder' | 'formerSubfolder' | 'edits'>,
): readonly EarlierFile[] {
  const { failures, subfolder, formerSubfolder, edits } = options;
  const own = [
    failuresFolder(options),
    ...(formerSubfolder === undefined ? [] : [joinPath(failures, formerSubfolder)]),
  ];
  const others = (edits === undefined ? [] : files.list(failures))
    .filter((name) => OF_SCENARIO.test(name) && name !== subfolder && name !== formerSubfolder)
    .map((name) => joinPath(failures, name));
  const namesIn = (folder: string) => files.list(folder).filter((name) => name.endsWith('.yaml'));
  const found = [...own, ...others].flatMap((folder) => {
    const isOfOtherText = !own.includes(folder);
    const fixed = joinPath(folder, FIXED_FOLDER);
    return [
      ...namesIn(folder).map((name) => ({ file: joinPath(folder, name), isOfOtherText })),
      ...namesIn(fixed).map((name) => ({
        file: joinPath(fixed, name),
        isOfOtherText,
        fixedFrom: joinPath(folder, name),
      })),
    ];
  });
  // Loading a file takes as long as a short run, so most files of other scenarios are told apart by their text.
  return found
    .filter(({ file, isOfOtherText }) => !isOfOtherText || files.read(file)?.includes('ownFaults:'))
    .toSorted((a, b) => Number('fixedFrom' in a) - Number('fixedFrom' in b));
}
