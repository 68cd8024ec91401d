import { readdirSync } from 'node:fs';
import { basename, join } from 'node:path';
import type { OutputAsset, OutputChunk } from 'rolldown';
import { packageFolderOf, read } from './files.ts';

/** The licences of the packages in these bundled files. */
export function licencesOf(output: readonly (OutputAsset | OutputChunk)[]): string {
  // The id of a module that the bundler has made up begins with a null byte.
  const folders = output
    .flatMap((file) => (file.type === 'chunk' ? file.moduleIds : []))
    .filter((id) => !id.startsWith('\0'))
    .flatMap((id) => packageFolderOf(id) ?? []);
  const licences = [...new Set(folders)].map((folder) => {
    // seedrandom has its licence in its README.
    const file = readdirSync(folder).find((name) => /^licen[cs]e/i.test(name)) ?? 'README.md';
    return `===== ${basename(folder)} =====\n\n${read(join(folder, file))}\n`;
  });
  return licences.join('');
}
