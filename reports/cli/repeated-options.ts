import type { Command, Option } from 'commander';
import { UsageError } from '../../scenarios/io/errors.ts';

/**
 * Makes the command refuse `--release 3.4.13 --release 3.9.7`. By default, commander keeps the last value, so the user
 * would believe that both were tested.
 */
export function refuseCancelledOptions(command: Command): Command {
  const given = new Map<string, string>();
  for (const option of command.options)
    command.on(`option:${option.name()}`, (value?: string | null) => {
      const name = option.attributeName();
      const typed = [option.long, value].filter(Boolean).join(' ');
      const earlier = given.get(name) ?? typed;
      given.set(name, typed);
      if (earlier === typed || hasKeptEarlierValues(command, option, value)) return;
      // A value such as the URL of `--queue` may contain a password, so the message leaves optional values out.
      const both = option.optional
        ? `the second ${option.long} would cancel the first`
        : `${typed} would cancel ${earlier}`;
      throw new UsageError(`${both}; pass only one of them`);
    });
  return command;
}

/** Whether the option collects its values in a list, as `--vary` does. */
function hasKeptEarlierValues(command: Command, option: Option, value?: string | null): boolean {
  const all: unknown = command.getOptionValue(option.attributeName());
  const alone = typeof value === 'string' ? option.parseArg?.<unknown>(value, undefined) : undefined;
  return Array.isArray(all) && Array.isArray(alone) && all.length > alone.length;
}
