import { Chalk, type ChalkInstance, type ColorSupportLevel } from 'chalk';
import type { LaneState } from '../timeline/timeline-rows.ts';

/** The colours of reports. No information is in a colour alone: a mark or a word always says the same. */
export interface Palette {
  readonly strong: (text: string) => string;
  readonly faint: (text: string) => string;
  readonly good: (text: string) => string;
  readonly bad: (text: string) => string;
  readonly warning: (text: string) => string;
  readonly lane: Readonly<Record<LaneState, (text: string) => string>>;
  /** A line that announces a fault. */
  readonly fault: (text: string) => string;
}

/** How a text for people is written. */
export interface TextStyle {
  /** The width of the terminal. A report is between 60 and 160 columns wide. */
  readonly columns: number;
  readonly palette: Palette;
  /** Lists everything that was checked, not only what needs attention. */
  readonly verbose?: boolean;
  /** The report of a run has the whole timeline instead of the small picture. */
  readonly timeline?: boolean;
}

/**
 * The colours are legible on black and on white. The 16 basic ANSI colours are not, so they are used only if the
 * terminal has no others.
 */
export function createPalette(level: ColorSupportLevel): Palette {
  const chalk = new Chalk({ level });
  const good = single(level >= 2 ? chalk.ansi256(28) : chalk.green);
  const warning = single(level >= 2 ? chalk.ansi256(166) : chalk.yellow);
  const bad = single(level >= 2 ? chalk.ansi256(196).bold : chalk.red.bold);
  return {
    strong: single(chalk.bold),
    faint: single(chalk.dim),
    good,
    bad,
    warning,
    lane: {
      LEADING: good,
      STANDALONE: good,
      FOLLOWING: single(level >= 2 ? chalk.ansi256(32) : chalk.cyan),
      OBSERVING: single(level >= 2 ? chalk.ansi256(98) : chalk.blue),
      LOOKING: warning,
      NO_QUORUM: warning,
      NOT_SERVING: warning,
      DOWN: bad,
      PAUSED: single(chalk.magenta),
      UNKNOWN: single(chalk.dim),
    },
    fault: bad,
  };
}

/** Passes one argument only. chalk joins all of them, so `lines.map(chalk.bold)` would print the index too. */
const single =
  (paint: ChalkInstance): ((text: string) => string) =>
  (text) =>
    paint(text);

export const PLAIN: Palette = createPalette(0);
