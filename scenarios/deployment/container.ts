/** What a Compose file and a manifest both say about a container. */
import type { Problem } from '../yaml/problem.ts';
import type { Place } from '../zoo-cfg/own-file.ts';
import type { Word } from './value.ts';

export interface Container {
  /** Of the service, or of the pod. */
  readonly name: string;
  /** The first parts of the host names that lead to it. */
  readonly hosts: readonly string[];
  /** The beginning of the name that leads straight to a pod, and so to another address after each deletion. */
  readonly podHost?: string;
  /** If only these networks of Compose give it the names of others. */
  readonly networks?: readonly string[] | undefined;
  readonly image: Word;
  readonly env: ReadonlyMap<string, Word>;
  /** A part of its definition that the file lacks, such as a source of variables. */
  readonly hidden?: Word | undefined;
  /** Where the file says how many such containers run. */
  readonly countAt: Place;
  /** The command that runs instead of the image's own, with the scripts that it names. */
  readonly script: Word;
  /** The same for the init containers of a pod. */
  readonly preparation?: string;
  readonly keepsEntrypoint: boolean;
  /** Mounted files by their paths in the container. The text of one that cannot be read is unknown. */
  readonly files: ReadonlyMap<string, Word>;
  readonly mounts: readonly Mount[];
  readonly memoryLimit: { readonly bytes: number; readonly at: Place } | undefined;
  /** The command that runs another one in the container. */
  readonly exec: string;
}

export interface Mount {
  readonly path: string;
  readonly at: Place;
  /** Whether a new container finds what the old one has written. */
  readonly lasts: boolean;
  /** The volume or folder, if all containers that name it get the same one. */
  readonly shared?: string | undefined;
}

/** The containers of a file, and what the platform adds to the findings. */
export interface Platform {
  readonly containers: readonly Container[];
  /** Whether a server at this host would have to be one of the containers. */
  wouldRun(host: string): boolean;
  /** Of the platform itself, about an ensemble of these containers. */
  findings(members: readonly Container[]): readonly Problem[];
}

/** Each server has a zoo.cfg, and each zoo.cfg is compared with all others. */
export const MOST_CONTAINERS = 50;

export const isIn = (folder: string, path: string): boolean =>
  `${path}/`.startsWith(folder.endsWith('/') ? folder : `${folder}/`);

export const CONFIG_FILE = /(^|\/)(zoo\.cfg|zookeeper\.properties)$/;

/** Tools for ZooKeeper have its name too, and its own image also serves as a client. */
export const runsZooKeeper = ({ image, files, script }: Container): boolean =>
  (/(zookeeper|k8szk)(?![-_]?(exporter|operator|ui|web|nav))[^/]{0,300}$/i.test(image.text) ||
    [...files.keys()].some((path) => path.endsWith('/zoo.cfg'))) &&
  (!/zkCli|zookeeper-shell|\b(tail -f|sleep)\b/.test(script.text) ||
    /zkServer|server-start|entrypoint|\/run\b/.test(script.text));

/** Reads `512m`, `1.5Gi` or `1GB`. A unit without `i` counts in steps of `plain`. */
export function memoryLimitOf({ text, at }: Word, plain: 1000 | 1024): Container['memoryLimit'] {
  const [, number, unit = '', binary] = /^(\d+(?:\.\d+)?) ?([kmgt]?)(i)?b?$/i.exec(text) ?? [];
  const bytes =
    Number(number) * (binary ? 1024 : plain) ** ['', 'k', 'm', 'g', 't'].indexOf(unit.toLowerCase());
  return bytes > 0 ? { bytes, at } : undefined;
}
