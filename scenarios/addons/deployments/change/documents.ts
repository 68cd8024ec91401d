/** The whole content of a deployment, in the normal spelling. */
import type { Deployment } from '../read/deployment.ts';
import { normalWorkload } from '../read/normal-workload.ts';
import { objectsIn } from '../read/objects.ts';
import { HAS_CONTENT, Value } from '../read/value.ts';
import type { Input } from './inputs.ts';

interface Documents {
  /** The objects in all files of a manifest, also those that its reader skips. */
  readonly objects: readonly Value[];
  readonly isValid: boolean;
}

const READ = new WeakMap<Deployment, Documents>();

export function documentsOf({ deployment }: Input): Documents {
  if (deployment?.form !== 'manifest') return { objects: [], isValid: true };
  return READ.getOrInsertComputed(deployment, () => readDocuments(deployment));
}

function readDocuments({ files = [] }: Deployment): Documents {
  const all = files.map(({ file, text }) => Value.documents(file, text, HAS_CONTENT));
  return {
    objects: objectsIn(all.flatMap(({ values }) => values)).map(normalWorkload),
    isValid: all.every(({ problems }) => problems.length === 0),
  };
}

/** The services of a Compose file, by their names. */
export const servicesOf = ({ deployment }: Input): ReadonlyMap<string, Value> =>
  deployment?.project?.get('services').entries ?? new Map();
