/** The causes of a failure that only running Java code shows. They are evidence, and decide no verdict. */
import type { ClientThreads, SwallowedError } from '../trace/java-evidence.ts';

export const linkageHint = ({ error, place }: SwallowedError): string =>
  `before that, a library logged ${error}, at ${place}. Such an error usually means that the jars do not fit each other or the JDK`;

export const swallowedHint = (client: string, { error, place }: SwallowedError): string =>
  `before that, ${client} threw ${error}, at ${place}, and nothing handled it`;

/** Computing takes no virtual time, so an event thread that is inside of a callback between two turns is blocked. */
export const blockedHints = (client: string, threads: ClientThreads['threads']): readonly string[] =>
  threads
    .filter(({ stack }) => stack.some((frame) => frame.includes('.ClientCnxn$EventThread.processEvent(')))
    .map(({ name, state, stack }) => {
      const place = stack.find((frame) => !frame.startsWith('java.base/'));
      return `the thread "${name}" of ${client} ${state}, at ${place}. Until it goes on, its session delivers no watch event and no callback`;
    });
