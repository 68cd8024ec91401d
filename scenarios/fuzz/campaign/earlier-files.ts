/** Finds the failure files of earlier campaigns. */
import { basename, dirname } from 'node:path';
import { DEFAULT_FAILURES, joinPath, normalPath } from '../../io/files.ts';
import type { Files } from '../../io/node-files.ts';
import { type CampaignOptions, failuresFolder } from './options.ts';

export interface EarlierFile {
  readonly file: string;
  /** Only for a fixed failure: where its file was before. */
  readonly fixedFrom?: string;
  /** The file is in the folder of another text, which may be an earlier version of the campaign's scenario. */
  readonly isOfOtherText: boolean;
  /** The folder in which the file's campaign was started, relative to the working directory. */
  readonly base: string;
}

const FIXED_FOLDER = 'fixed';
/** The folder of a scenario is named by its hash. */
const OF_SCENARIO = /^[\da-f]{8}$/;

export const fixedPathOf = (file: string): string => joinPath(dirname(file), FIXED_FOLDER, basename(file));

type Options = Pick<CampaignOptions, 'failures' | 'subfolder' | 'formerSubfolder' | 'edits'>;

/** The files that have not been fixed come first, because they fail most often. */
export function earlierFiles(files: Files, options: Options): readonly EarlierFile[] {
  const { failures, edits } = options;
  // The default folder is in the working directory, which may have been another one for an earlier campaign.
  const bases = failures === DEFAULT_FAILURES ? (edits?.bases ?? []).map(normalPath) : [];
  return [...new Set(['', ...bases])]
    .flatMap((base) => filesIn(files, { ...options, failures: joinPath(base, failures) }, base))
    .filter(({ file, isOfOtherText }) => !isOfOtherText || mayBeOwn(files.read(file) ?? ''))
    .toSorted((a, b) => Number('fixedFrom' in a) - Number('fixedFrom' in b));
}

/** Loading a file takes as long as a short run, so this skips a whole file that doesn't name its scenario. */
const mayBeOwn = (text: string): boolean => text.includes('ownFaults:') || !/^duration:/m.test(text);

function filesIn(files: Files, options: Options, base: string): readonly EarlierFile[] {
  const { failures, subfolder, formerSubfolder, edits } = options;
  const own = [
    failuresFolder(options),
    ...(formerSubfolder === undefined ? [] : [joinPath(failures, formerSubfolder)]),
  ];
  const others = (edits === undefined ? [] : files.list(failures))
    .filter((name) => OF_SCENARIO.test(name) && name !== subfolder && name !== formerSubfolder)
    .map((name) => joinPath(failures, name));
  const namesIn = (folder: string) => files.list(folder).filter((name) => name.endsWith('.yaml'));
  return [...own, ...others].flatMap((folder) => {
    const place = { base, isOfOtherText: !own.includes(folder) };
    const fixed = joinPath(folder, FIXED_FOLDER);
    return [
      ...namesIn(folder).map((name) => ({ file: joinPath(folder, name), ...place })),
      ...namesIn(fixed).map((name) => ({
        file: joinPath(fixed, name),
        ...place,
        fixedFrom: joinPath(folder, name),
      })),
    ];
  });
}
