/** Determines a run completely, together with the page's version of Zabsim. A link to the run encodes this request. */
export interface RunRequest {
  /** The name of a library scenario, or of the scenario whose file content is in `text`. */
  readonly scenario: string;
  readonly text?: string;
  /** The reader has typed this text in the page, so no file has it. */
  readonly isEdited?: true;
  readonly seed: string;
  /** The release that servers and clients run instead of the scenario's. */
  readonly release?: string;
  /** The release of a scenario that names none, if that is not the default one. */
  readonly defaultRelease?: string;
  /** The entries that the user has added to the timeline in the page: `{ at: 8s, crash: leader }`. */
  readonly faults: readonly string[];
  /** The run is judged as with `--strict`. */
  readonly isStrict?: true;
  /**
   * The findings that the command line has printed, as `judgement.ts` writes them. They are ignored once another field
   * changes, and are left out of links.
   */
  readonly judged?: { readonly of: string; readonly json: string };
  /**
   * Only for a run on real servers. `recording` is `plan.real` as JSON, because a string is quick to pass to the
   * worker. The recording fits only this scenario and seed, and is left out of links.
   */
  readonly real?: { readonly release: string; readonly number: number; readonly recording: string };
}

/** What `zabsim view --watch` tells the page when the file has changed: its run, or why it has none. */
export type FileChange = { readonly request: RunRequest } | { readonly problems: string };

/** The name under which the page saves the scenario. */
export const fileNameOf = ({ scenario }: RunRequest): string =>
  `${scenario.replace(/^.*\/|\.(?:ya?ml|tape)$/g, '')}.yaml`;
