/** The names of saved failures. A campaign needs them before it has loaded the YAML parser. */
import { hash } from 'node:crypto';

export const shortHash = (value: unknown): string => hash('sha256', JSON.stringify(value)).slice(0, 8);

export const ADOPTED = /\.for-([\da-f]{8})\.yaml$/;

/** The name that gives an orphaned file to the check or the scenario with this id. */
export const adoptedPath = (path: string, id: string): string =>
  `${path.replace(ADOPTED, '.yaml').replace(/\.yaml$/, '')}.for-${id}.yaml`;

/** The fields of a `SavedOwner` that tell its check from all others. */
interface Check {
  readonly file: string;
  readonly test?: string | undefined;
  readonly place?: { readonly call?: { readonly text: string } | undefined } | undefined;
  readonly inputs: string;
  readonly copy: number;
}

/** Names one check, in a file name. */
export const checkIdOf = ({ file, test, place, inputs, copy }: Check): string =>
  shortHash([file, test, place?.call?.text, inputs, copy]);
