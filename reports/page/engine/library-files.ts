import texts from 'virtual:library';
import type * as files from '../../../scenarios/io/files.ts';

/** Stands in for `scenarios/io/files.ts` in the page, which contains the library and reads no disk. */
type Files = typeof files;

const FOLDER = '/library';

export const DISK: Files['DISK'] = {
  read(path) {
    const text = texts[path.slice(FOLDER.length + 1)];
    return text === undefined
      ? { ok: false, reason: 'the page does not contain this file' }
      : { ok: true, text };
  },
  list(folder) {
    const inside = `${folder}/`.slice(FOLDER.length + 1);
    return Object.keys(texts)
      .filter((path) => path.startsWith(inside))
      .map((path) => path.slice(inside.length))
      .filter((name) => !name.includes('/'));
  },
};

export const libraryFolder: Files['libraryFolder'] = () => FOLDER;
export const displayPath: Files['displayPath'] = (path) => path;
export const joinPath: Files['joinPath'] = (...parts) => parts.join('/');
export const besideFile: Files['besideFile'] = (from, path) =>
  path.startsWith('/') ? path : `${from.slice(0, from.lastIndexOf('/'))}/${path}`;
export const withSlashes: Files['withSlashes'] = (path) => path;
/** The page's only files are those of the library, whose paths are absolute and so fit any file. */
export const relativeTo: Files['relativeTo'] = (_from, path) => path;
export const NO_FILES: Files['NO_FILES'] = {
  read: () => ({ ok: false, reason: 'no such file' }),
  list: () => [],
};
