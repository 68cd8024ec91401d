import { globSync } from 'tinyglobby';

/**
 * The files below a folder that match, as sorted paths from that folder. It leaves out hidden names and node_modules.
 */
export const findFiles = (folder: string, pattern: string | readonly string[]): string[] =>
  globSync(pattern, { cwd: folder, ignore: ['**/node_modules'] }).sort((a, b) => (a < b ? -1 : 1));
