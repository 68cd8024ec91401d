/** What a Compose file and a manifest both say about a container. */
import type { Problem } from '../yaml/problem.ts';
import type { Place } from '../zoo-cfg/own-file.ts';
import type { Word } from './value.ts';

export interface Container {
  /** The name of the service or the pod. */
  readonly name: string;
  /** The host names that lead to it, without their domains. */
  readonly hosts: readonly string[];
  /** The pod's own DNS name begins with this. That name gets another address when the pod is replaced. */
  readonly podHost?: string;
  /** Its networks in Compose. Undefined if it can also resolve names in another way. */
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
  /** How a user runs a command in it: `docker compose exec zk1`. */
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
  /** Returns the findings that only this platform has, such as a missing disruption budget. */
  findings(members: readonly Container[]): readonly Problem[];
}

/** The number is limited, because the zoo.cfg of each server is compared with all others. */
export const MOST_CONTAINERS = 50;

export const isIn = (folder: string, path: string): boolean =>
  `${path}/`.startsWith(folder.endsWith('/') ? folder : `${folder}/`);

export const CONFIG_FILE = /(^|\/)(zoo\.cfg|zookeeper\.properties)$/;

/** Leaves out exporters and other tools, and containers that use the image only as a client. */
export const runsZooKeeper = ({ image, files, script }: Container): boolean =>
  (/(zookeeper|k8szk)(?![-_]?(exporter|operator|ui|web|nav))[^/]{0,300}$/i.test(image.text) ||
    [...files.keys()].some((path) => path.endsWith('/zoo.cfg'))) &&
  (!/zkCli|zookeeper-shell|\b(tail -f|sleep)\b/.test(script.text) ||
    /zkServer|server-start|entrypoint|\/run\b/.test(script.text));

/** Reads `512m`, `1.5Gi` or `1GB`. `plain` is the factor of a unit without `i`: 1024 in Docker, 1000 in Kubernetes. */
export function memoryLimitOf({ text, at }: Word, plain: 1000 | 1024): Container['memoryLimit'] {
  const [, number, unit = '', binary] = /^(\d+(?:\.\d+)?) ?([kmgt]?)(i)?b?$/i.exec(text) ?? [];
  const bytes =
    Number(number) * (binary ? 1024 : plain) ** ['', 'k', 'm', 'g', 't'].indexOf(unit.toLowerCase());
  return bytes > 0 ? { bytes, at } : undefined;
}
