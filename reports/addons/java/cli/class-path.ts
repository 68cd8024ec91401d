import type { ClassOptions } from '../../../../sim/model/plan/java-clients.ts';
import { withJavaClients } from '../../../../scenarios/addons/java/clients/with-java-clients.ts';
import type { ClientHost } from '../../../../sim/addons/java/clients/client-host.ts';
import { entriesOf } from '../../../../sim/addons/java/clients/client-classes.ts';
import { stampsOf } from '../../../../sim/addons/java/jvm/cache.ts';
import { orElse } from '../../../../sim/kernel/errors.ts';
import type { OptionInput } from '../../../cli/addon.ts';
import type { CommandLineDeps } from '../../../cli/deps.ts';
import { ExitStatus } from '../../../cli/exit-status.ts';
import { withProgress } from '../../../cli/progress.ts';

/** What every command with `--class-path` or `--maven` does first. The command gets the host as its option `java`. */
export const withClassPath = async (
  deps: CommandLineDeps,
  options: ClassOptions,
  command: (java: ClientHost) => Promise<ExitStatus>,
): Promise<ExitStatus> =>
  (await withProgress(
    deps,
    `${options.maven ? 'getting the jars of --maven, and ' : ''}preparing Java for the class path`,
    ({ end }) =>
      withJavaClients(options, deps.interruptSignal(), (host) => {
        end();
        return command(host);
      }),
  )) ?? ExitStatus.INTERRUPTED;

/** The classes, jars and sources that `run --watch` follows. There are none while an entry is missing. */
export const classPathInput = (classPath: string): OptionInput => ({
  name: 'the class path',
  stamps: () => orElse([], () => entriesOf(classPath).flatMap(stampsOf)),
});
