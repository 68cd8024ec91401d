/** Tells whether another service or workload of a file has to do with its servers. */
import type { Container } from '../../read/container.ts';
import { hasLabels, isKind, labelsOf, nameOf } from '../../read/objects.ts';
import type { Value } from '../../read/value.ts';
import { allServers, type Change, serversOf } from '../change.ts';
import type { Context } from './field.ts';

/** Such a container may run a server, change znodes, or stop other containers. */
export const ACTS_ON_SERVERS =
  /zkCli|zkServer|zookeeper-s(hell|erver)|kubectl|docker\.sock|"image":"[^"]*zookeeper[:@"]/;

const wordsIn = (text: string): readonly string[] => text.split(/[^\w-]+/);

const templateOrService = ({ pod, revision, definition }: Container): string =>
  pod ? revision : definition.canonical;

/** Whether the definition or the zoo.cfg of a server has this name, as that of a proxy or a dependency. */
export const isNamedByServers = (name: string, change: Change): boolean =>
  allServers(change).some(({ container, lines }) => {
    const texts = [templateOrService(container), container.podHost ?? '', ...lines.map(({ text }) => text)];
    return texts.some((text) => wordsIn(text).includes(name));
  });

export const selectsServer = (service: Value, change: Change): boolean =>
  allServers(change).some(
    ({ container: { pod, name } }) =>
      pod && hasLabels(service.get('spec.selector'), labelsOf(pod.workload, name)),
  );

/** Whether a value may tell a client where the servers are: it has a name of one or of a Service, or their port. */
export function namesServer(value: Value | undefined, context: Context): boolean {
  const { before, siblings } = context;
  const words = new Set(wordsIn(value?.canonical ?? ''));
  const servers = serversOf(before).map(({ container }) => container);
  const names = [
    ...servers.flatMap(({ hosts }) => hosts),
    ...siblings
      .filter(
        (object) => words.has(nameOf(object)) && isKind(object, 'Service') && selectsServer(object, context),
      )
      .map(nameOf),
    ...before.config.servers.map(({ clientPort }) => String(clientPort)),
  ];
  return names.some((name) => name !== '' && words.has(name));
}

export const notRun = (name: string): string =>
  `The answer is about the servers. The runs do not have ${name}, nor the load that it may put on them.`;
