import type { InputFiles } from '../../scenarios/format/ensemble-reader.ts';

export interface CommandLineDeps extends ProcessDeps {
  /**
   * Returns the file access with which a command loads the user's scenarios and zoo.cfg files. The add-ons' readers are
   * loaded on demand, so that `zabsim fuzz` can start without the YAML parser.
   */
  readonly inputFiles: () => Promise<InputFiles>;
  /**
   * Calls `load` with the same file access, but only loads the readers if it opens a file that needs one. It then calls
   * `load` a second time, so `load` must have no side effects.
   */
  readonly withInputFiles: <Loaded>(load: (files: InputFiles) => Loaded | Promise<Loaded>) => Promise<Loaded>;
}

/** What a command uses of its environment, which tests replace: terminal, browser, random seeds and Ctrl-C. */
export interface ProcessDeps extends Terminal {
  readonly pages: Pages;
  drawSeed(): string;
  /**
   * Returns a signal that aborts when the user interrupts. Until the first call there is nothing to print, so an
   * interrupt ends the process at once.
   */
  interruptSignal(): AbortSignal;
}

/** The standard streams, the environment variables, and the clock for progress and measured times. */
export interface Terminal {
  readonly env: Readonly<Record<string, string | undefined>>;
  readonly stdout: Output;
  readonly stderr: Output;
  /** A monotonic time in ms. */
  nowMs(): number;
}

export interface Output {
  readonly isTty: boolean;
  /** Undefined if the output is not a terminal. */
  readonly columns: number | undefined;
  write(text: string): void;
  /** Whether a write has failed, as when `head` has closed the pipe. */
  readonly isClosed?: () => boolean;
}

/** Shows runs as pages in a browser. */
interface Pages {
  /** The page that the build has made. That page contains the simulator, but no run. */
  built(): string;
  /** Creates a file where a browser can read it, and returns its path. */
  writeTemporary(name: string, text: string): string;
  /** Opens a file in the browser. Rejects if no browser is found. */
  open(path: string): Promise<void>;
}
