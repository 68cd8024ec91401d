/** What a Compose file and a manifest both say about a container. */
import type { Problem } from '../../../io/problem.ts';
import type { Place } from '../../../format/zoo-cfg/own-file.ts';
import type { Value, Word } from './value.ts';

export interface Container {
  /** The name of the service or the pod. */
  readonly name: string;
  /** The host names that lead to it, without their domains. */
  readonly hosts: readonly string[];
  /** What the command `hostname` prints in it. Undefined if the platform chooses a random name. */
  readonly hostname?: string | undefined;
  /** Whether the files show that this address leads to it. */
  readonly answersTo: (address: Address) => boolean;
  /** The names to which it gives addresses of its own choice. */
  readonly redirected: readonly string[];
  /** The ports that its machine passes on to it under the same numbers. */
  readonly publishedPorts?: readonly string[];
  readonly usesHostNetwork?: boolean;
  readonly profiles?: Word | undefined;
  /** It has the key `deploy`, which a swarm reads too. */
  readonly mayBeInSwarm?: boolean;
  /** It has a key that only a swarm reads. */
  readonly isInSwarm?: boolean;
  /** The parts of its definition that are on no list of the reader, in words. */
  readonly unknown: readonly Word[];
  /** The other containers that can write to its volumes. */
  readonly helpers: readonly Helper[];
  /** The pod's own DNS name begins with this. That name gets another address when the pod is replaced. */
  readonly podHost?: string;
  readonly pod?: Pod | undefined;
  /** Its service or its workload, in the normal spelling. */
  readonly definition: Value;
  /** Reads the single files beside a Compose file that it mounts, by their paths in the container. */
  readonly boundFiles?: () => ReadonlyMap<string, string>;
  /** The platform replaces the container if this text changes. It may have secrets. */
  readonly revision: string;
  /** Its networks in Compose. */
  readonly networks?: readonly string[] | undefined;
  /** It can also resolve names outside of its networks. */
  readonly knowsOtherNames?: boolean;
  readonly image: Word;
  readonly env: ReadonlyMap<string, Word>;
  /** A part of its definition that the file lacks, such as a source of variables. */
  readonly hidden?: Word | undefined;
  /** A source of further variables that Zabsim cannot be given, such as a Secret. */
  readonly secretSource?: Word | undefined;
  /** Where the file says how many such containers run. */
  readonly countAt: Place;
  /** The words of the command that runs instead of the image's own. */
  readonly command: readonly string[];
  /** That command as one text, with the scripts that it names. */
  readonly script: Word;
  /** The same for the init containers of a pod. */
  readonly preparation?: string;
  readonly keepsEntrypoint: boolean;
  /** Mounted files by their paths in the container. The text of one that cannot be read is unknown. */
  readonly files: ReadonlyMap<string, Word>;
  readonly mounts: readonly Mount[];
  /** The key with which it can write only to its mounts. */
  readonly readOnlyRoot: Word | undefined;
  readonly memoryLimit: { readonly bytes: number; readonly at: Place } | undefined;
  readonly cpuLimit: CpuLimit | undefined;
  /** The keys of its other limits that can slow or stop a server, such as `blkio_config.device_write_bps`. */
  readonly unsimulated: readonly Word[];
  /** How a user runs a command in it: `docker compose exec zk1`. */
  readonly exec: string;
}

export interface CpuLimit {
  /** 0.5 for Kubernetes' `500m`. */
  readonly cores: number;
  readonly at: Place;
}

/** What decides how the command of a container runs. */
export type ContainerProcess = Pick<Container, 'command' | 'script' | 'env' | 'files' | 'hostname'>;

export interface Helper extends ContainerProcess {
  /** The folders that are the same in it and in the server. */
  readonly sharedFolders: readonly string[];
}

export const textsOf = (env: Container['env']): ReadonlyMap<string, string> =>
  new Map([...env].map(([name, { text }]) => [name, text]));

/** The definition of a container in a manifest. */
export interface Pod {
  readonly workload: Value;
  readonly replicas: number;
  readonly container: Value;
}

export interface Address {
  /** It must lead to the pod before that is ready. */
  readonly isUnready?: boolean;
  readonly host: string;
  readonly ports: readonly string[];
  /** The server binds its ports to it, which it cannot do with the address of a proxy. */
  readonly isBound: boolean;
}

export interface Mount {
  readonly isReadOnly?: boolean;
  /** It has no files at the start. */
  readonly isEmpty?: boolean;
  readonly path: string;
  readonly at: Place;
  /** Whether a new container finds what the old one has written. */
  readonly lasts: boolean;
  /** It is a folder of whichever node the pod runs on. */
  readonly isOnAnyNode?: boolean;
  /** The volume or folder, if all containers that name it get the same one. */
  readonly shared?: string | undefined;
}

/** The containers of a file, and what the platform adds to the findings. */
export interface Platform {
  readonly containers: readonly Container[];
  /** A Compose file with its variables filled in, and its services in the normal spelling. */
  readonly project?: Value;
  /** What Compose or Kustomize merges into this file. It can change everything. */
  readonly merged?: readonly Word[];
  /** What is merged changes names or numbers, but no volume, variable or limit. */
  readonly keepsPods?: boolean;
  /** The key `extends` of the service with this name. */
  extensionOf?(host: string): Word | undefined;
  /** The containers in the other files of the command. */
  neighbours?(): readonly Container[];
  /** Whether a server at this host would have to be one of the containers. */
  wouldRun(host: string): boolean;
  /** Returns the findings that only this platform has, such as a missing disruption budget. */
  findings(members: readonly Container[]): readonly Problem[];
}

/** The number is limited, because the zoo.cfg of each server is compared with all others. */
export const MAX_CONTAINERS = 50;

export const isIn = (folder: string, path: string): boolean =>
  `${path}/`.startsWith(folder.endsWith('/') ? folder : `${folder}/`);

export const normalPath = (path: string): string => path.replace(/\/(\.?\/)+/g, '/').replace(/(?<=.)\/$/, '');

/** zkEnv.sh runs these scripts, which can set any option of the JVM. */
export const JVM_FILES = ['java.env', 'zookeeper-env.sh'];

export const CONFIG_FILE = /(^|\/)(zoo\.cfg|zookeeper\.properties)$/;

/** Leaves out exporters and other tools, and containers that use the image only as a client. */
const runsZooKeeper = ({ image, files, script }: Container): boolean =>
  (/(zookeeper|k8szk)(?![-_]?(exporter|operator|ui|web|nav))[^/]{0,300}$/i.test(image.text) ||
    [...files.keys()].some((path) => path.endsWith('/zoo.cfg'))) &&
  (!/zkCli|zookeeper-shell|\b(tail -f|sleep)\b/.test(script.text) ||
    /zkServer|server-start|entrypoint|\/run\b/.test(script.text));

/** If the team has named the services or workloads of its servers, no other one counts. */
export const serverTest = (names: readonly string[] | undefined): ((container: Container) => boolean) =>
  names ? ({ name }) => names.includes(name) : runsZooKeeper;

/** Images of other programs, such as Kafka and Pulsar, can start a server too. */
export const startsZooKeeper = ({ script }: Container): boolean =>
  /zkServer\.sh start|zookeeper-server-start|QuorumPeerMain|\b(pulsar|hbase|start)[ -]zookeeper\b/.test(
    script.text,
  );

/** Reads a size of Docker or of the JVM: `512m` or `1GB`. */
export function memoryLimitOf({ text, at }: Word): Container['memoryLimit'] {
  const [, number, unit = ''] = /^(\d+(?:\.\d+)?) ?([kmgt]?)i?b?$/i.exec(text) ?? [];
  const bytes = Number(number) * 1024 ** ['', 'k', 'm', 'g', 't'].indexOf(unit.toLowerCase());
  return bytes > 0 ? { bytes, at } : undefined;
}
