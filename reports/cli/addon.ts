/** What a command is, and what an add-on can give to the command line. */
import type { Command } from 'commander';
import type { KindOf } from '../../scenarios/fuzz/kinds/serve.ts';
import type { CommandLineDeps, Output } from './deps.ts';
import type { ExitStatus } from './exit-status.ts';
import type { EnsembleReader } from '../../scenarios/format/ensemble-reader.ts';

/** The code of a command. Commander passes the arguments, and then the options. */
export type CommandCode = (deps: CommandLineDeps, ...given: never[]) => ExitStatus | Promise<ExitStatus>;

/** The code for `--watch`, which runs a command again and again. */
export type WatchCode = (deps: CommandLineDeps, command: WatchedCommand) => Promise<ExitStatus>;

export interface WatchedCommand {
  /** The arguments as they were typed, because a wildcard may match other files later. */
  readonly patterns: readonly string[];
  readonly options: object;
  readonly inputs: readonly OptionInput[];
  /** Calls `code` inside each add-on's `around`. With `--class-path`, each call starts a JVM with fresh classes. */
  readonly inAddons: (
    deps: CommandLineDeps,
    code: (options: object) => Promise<ExitStatus>,
  ) => Promise<ExitStatus>;
  /** Prints an error as if it had ended the command, and returns its status. */
  readonly reportError: (error: unknown, stderr: Output) => ExitStatus;
}

/** The files that an option of an add-on names, such as those on the class path. */
export interface OptionInput {
  readonly name: string;
  /** Returns a text for each file, which has its absolute path and changes whenever the file does. */
  readonly stamps: () => readonly string[];
}

export interface CommandDefinition {
  readonly name: string;
  /** The line in the list of commands. */
  readonly summary: string;
  /** The text of the command's own help, in whole sentences. */
  readonly description: string;
  /** Command lines for the help, without the word `zabsim`. */
  readonly examples?: readonly string[];
  /** The page of the manual that explains the command. */
  readonly page: string;
  readonly addOptions: (command: Command) => Command;
  /** The code is loaded only when the command runs, so that `--help` loads neither the simulator nor YAML. */
  readonly load: () => Promise<CommandCode>;
  /** Loads the code that replaces that of `load` if `--watch` is given. */
  readonly loadWatch?: () => Promise<WatchCode>;
}

export interface CommandGroup {
  readonly job:
    | 'Run, fuzz and repeat'
    | 'Start'
    | 'Explain a failure'
    | 'Fuzz on many machines'
    | 'Test programs that use ZooKeeper'
    | 'Understand real servers';
  readonly commands: readonly CommandDefinition[];
}

/** A command with the arguments and options that the user has typed. */
export interface Invocation {
  readonly name: string;
  readonly words: readonly unknown[];
  readonly options: object;
}

/** An extension of the command line. `--help` loads every add-on, so it must load its other code with `import()`. */
export interface Addon {
  /** Commands of its own, under the headings of `zabsim --help`. */
  readonly groups?: readonly CommandGroup[];
  /** Loads a reader for files that replace a zoo.cfg, such as Compose files. See `deps.inputFiles`. */
  ensembleReader?(): Promise<EnsembleReader>;
  /** Whether a file with this text may be one for `ensembleReader`, which is then worth loading. */
  needsReader?(text: string): boolean;
  /**
   * Returns the code that replaces a built-in command, as for `run --real`, or undefined to keep the built-in code. If
   * several add-ons return code, that of the first in `ADDONS` runs.
   */
  codeFor?(invocation: Invocation): Promise<CommandCode> | undefined;
  /** Runs around each command, and may hand it further options. `--class-path` opens and closes its JVM this way. */
  around?(
    deps: CommandLineDeps,
    invocation: Invocation,
    command: (options: object) => Promise<ExitStatus>,
  ): Promise<ExitStatus>;
  /** What `run --watch` has to follow for the add-on's options, beside the files that the scenarios read. */
  optionInput?(options: object): Promise<OptionInput> | undefined;
  /** Loads the kinds of fuzzing campaign that the add-on provides. Each worker process of a campaign calls this. */
  campaignKinds?(): Promise<KindOf>;
}
