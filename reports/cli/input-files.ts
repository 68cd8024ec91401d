import type { InputFiles } from '../../scenarios/format/ensemble-reader.ts';
import { DISK } from '../../scenarios/io/files.ts';
import { ADDONS } from './addons.ts';
import type { CommandLineDeps, ProcessDeps } from './deps.ts';

/** Adds access to the user's files. */
export const commandLineDeps = (deps: ProcessDeps): CommandLineDeps => ({
  ...deps,
  inputFiles: loadInputFiles,
  withInputFiles,
});

/** Returns access to the disk, with the add-ons' readers for files that describe an ensemble, such as Compose files. */
export async function loadInputFiles(): Promise<InputFiles> {
  return { ...DISK, readers: await Promise.all(ADDONS.flatMap((addon) => addon.ensembleReader?.() ?? [])) };
}

async function withInputFiles<Loaded>(
  load: (files: InputFiles) => Loaded | Promise<Loaded>,
): Promise<Loaded> {
  const deployments: string[] = [];
  const read: InputFiles['read'] = (path, mayBeLarge) => {
    const file = DISK.read(path, mayBeLarge);
    if (file.ok && ADDONS.some((addon) => addon.needsReader?.(file.text))) deployments.push(path);
    return file;
  };
  try {
    const loaded = await load({ ...DISK, read });
    if (deployments.length === 0) return loaded;
  } catch (error) {
    // Without its reader, a Compose file looks like a broken zoo.cfg.
    if (deployments.length === 0) throw error;
  }
  return load(await loadInputFiles());
}
