import { execSync } from 'node:child_process';

interface PackedFile {
  readonly path: string;
  readonly size: number;
}

/** The files that npm would pack in a folder that is built. */
export function packedFiles(cwd = '.'): readonly PackedFile[] {
  const packed = execSync('npm pack --dry-run --json --ignore-scripts', { cwd, encoding: 'utf8' });
  return (JSON.parse(packed) as [{ files: readonly PackedFile[] }])[0].files;
}
