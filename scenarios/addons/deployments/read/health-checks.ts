/** Judges the probes of a pod and the `healthcheck` of a Compose service by the settings of their own server. */
import { isAllowed, PROBE_KINDS, type ProbeKind } from '../../../../sim/model/catalogues/health-probes.ts';
import type { OwnFile } from '../../../format/zoo-cfg/own-file.ts';
import { isTrue } from './booleans.ts';
import type { Container } from './container.ts';
import { type ProbedServer, probedServer } from './listeners.ts';
import { hasCertainSettings } from './not-read.ts';
import { hasExactAnswer, type ProbedState } from './probe-answers.ts';
import { tryCommand } from './probe-programs.ts';
import { commandOf, rolesOf } from './probes.ts';
import type { DeployedServer } from './server.ts';
import { ifUnderstood } from './shell/system.ts';
import type { Value } from './value.ts';

export interface HealthCheck {
  readonly server: DeployedServer;
  readonly file: OwnFile;
  readonly probed: ProbedServer;
  /** Undefined for the `healthcheck` of Compose. */
  readonly kind: ProbeKind | undefined;
  /** Its key in the file: `healthcheck` or `readinessProbe`. */
  readonly name: string;
  /** What it asks, without its times. */
  readonly written: Value;
  /** How it ends while the server serves. Undefined if it is not read, or if that depends on who leads. */
  readonly result: 'passes' | 'fails' | undefined;
  /** What keeps it from getting an answer, if that is known. */
  readonly obstacle: string | undefined;
  /** It passes only while the server has a leader. */
  readonly needsQuorum: boolean;
  /** Nothing that is not read can give the server other settings than those by which it was judged. */
  readonly isCertain: boolean;
}

type WrittenCheck = Pick<HealthCheck, 'kind' | 'name' | 'written'> & {
  readonly command: readonly string[] | undefined;
};

/** `files` are the zoo.cfg files of the servers, which have the names of their containers. */
export const healthChecksOf = (
  servers: readonly DeployedServer[],
  files: readonly OwnFile[],
): readonly HealthCheck[] =>
  servers.flatMap((server) => {
    const file = files.find((one) => one.file === server.container.name);
    return file ? checksIn(server.container).map((check) => judged(check, server, file)) : [];
  });

function checksIn(container: Container): readonly WrittenCheck[] {
  const { pod, definition } = container;
  if (pod === undefined) return composeCheck(definition.get('healthcheck'));
  return PROBE_KINDS.flatMap((kind) => {
    const name = `${kind}Probe`;
    const probe = pod.container.get(name);
    const written = ['exec', 'tcpSocket', 'httpGet', 'grpc']
      .map((key) => probe.get(key))
      .find((one) => one.exists);
    return written ? { kind, name, written, command: ifUnderstood(() => commandOf(probe, container)) } : [];
  });
}

function composeCheck(check: Value): readonly WrittenCheck[] {
  const written = check.get('test');
  const [form, ...words] = written.items.map(({ text }) => text);
  if (form === undefined || form === 'NONE' || isTrue(check.get('disable'))) return [];
  const command = form === 'CMD' ? words : form === 'CMD-SHELL' ? ['sh', '-c', ...words] : undefined;
  return [{ kind: undefined, name: 'healthcheck', written, command }];
}

function judged({ command, ...check }: WrittenCheck, server: DeployedServer, file: OwnFile): HealthCheck {
  const probed = { ...probedServer(server, file), container: withScripts(server.container, check.written) };
  const endIn = (state: ProbedState, whitelist = file.fourLetterWords) =>
    command && ifUnderstood(() => tryCommand(command, probed, state, whitelist));
  const roles = rolesOf(server, file);
  const ends = roles.map((role) => endIn(role));
  const passes = ends.every((end) => end?.status === 0);
  // A search that fails in an abridged answer may succeed in the real one, unless only the whitelist makes it fail.
  const isExact = (word: string): boolean =>
    hasExactAnswer(word) || !isAllowed({ ask: 'ruok', word }, file.fourLetterWords);
  const fails =
    ends.every((end) => end !== undefined && end.status !== 0) &&
    (ends.every((end) => [...(end?.asked ?? [])].every(isExact)) ||
      roles.every((role) => endIn(role, ['*'])?.status === 0));
  return {
    ...{ ...check, server, file, probed },
    result: passes ? 'passes' : fails ? 'fails' : undefined,
    obstacle: ends[0]?.obstacles[0],
    needsQuorum: passes && file.isDistributed && (endIn('looking')?.status ?? 0) !== 0,
    isCertain: hasCertainSettings(server),
  };
}

/** Compose may mount the script of a check. The mounted files are opened only if the check names one. */
function withScripts(container: Container, written: Value): Container {
  const isNamed = (path: string): boolean => path !== '/' && written.canonical.includes(path);
  if (!container.mounts.some(({ path }) => isNamed(path))) return container;
  const scripts = [...(container.boundFiles?.() ?? [])]
    .filter(([path]) => isNamed(path))
    .map(([path, text]) => [path, { text, at: written.at }] as const);
  return { ...container, files: new Map([...container.files, ...scripts]) };
}
