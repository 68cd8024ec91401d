/** Tells whether another service or workload of a file has to do with its servers. */
import type { Value } from '../../../../format/deployment/value.ts';
import { type Change, serversOf } from '../change.ts';

/** Such a container may run a server, change znodes, or stop other containers. */
export const ACTS_ON_SERVERS =
  /zkCli|zkServer|zookeeper-s(hell|erver)|kubectl|docker\.sock|"image":"[^"]*zookeeper[:@"]/;

const wordsIn = (text: string): readonly string[] => text.split(/[^\w-]+/);

/** Whether the definition or the zoo.cfg of a server has this name, as that of a proxy or a dependency. */
export const isNamedByServers = (name: string, { before, after }: Change): boolean =>
  [before, after].flatMap(serversOf).some(({ container, lines }) => {
    const texts = [container.revision, container.podHost ?? '', ...lines.map(({ text }) => text)];
    return texts.some((text) => wordsIn(text).includes(name));
  });

/** Whether a value may tell a client where the servers are: it has a name of one, or their client port. */
export function namesServer(value: Value | undefined, { before }: Change): boolean {
  const words = wordsIn(value?.canonical ?? '');
  return (
    serversOf(before).some(({ container }) =>
      container.hosts.some((host) => host !== '' && words.includes(host)),
    ) || before.config.servers.some(({ clientPort }) => words.includes(String(clientPort)))
  );
}

export const notRun = (name: string): string =>
  `The answer is about the servers. The runs do not have ${name}, nor the load that it may put on them.`;
