/** Every report of a run, of many runs and of a campaign shows one ranked list of findings. */
import { type Meaning, SEVERITIES } from '../../../sim/model/catalogues/harm.ts';
import type { ChainLink } from '../../../sim/model/trace/chain.ts';
import type { TrialParagraph } from '../explanations/trial-text.ts';
import type { TwinTable } from '../explanations/twin-text.ts';
import type { CheckHistory } from '../explanations/znode-history-text.ts';
import type { Repeat } from '../run/reproduce.ts';
import type { Wait } from '../../../sim/model/trace/wait.ts';

/** The kinds of finding, the most important first. Kinds that share a mark have a label. */
export const KINDS = {
  unknownRelease: { mark: '?', label: 'Not tested: ', colour: 'bad' },
  failed: { mark: '✘', label: '', colour: 'bad' },
  notJudged: { mark: '?', label: 'Not judged: ', colour: 'bad' },
  notShown: { mark: '?', label: 'Not shown: ', colour: 'bad' },
  harm: { mark: '!', label: 'Harm: ', colour: 'warning' },
  notTested: { mark: '!', label: 'Not tested: ', colour: 'warning' },
  caution: { mark: '!', label: 'Caution: ', colour: 'warning' },
  held: { mark: '✔', label: '', colour: 'good' },
} as const;

type FindingKind = keyof typeof KINDS;

/** One result that a report shows. Its texts may quote the user, and are made printable when they are laid out. */
export interface Finding extends Reasons {
  readonly kind: FindingKind;
  /** The promise, the expectation or the kind of harm. It is the same in each run that has this finding. */
  readonly subject: string;
  /** The place of a line that expects the same of several clients. Over many runs, its misses are one finding. */
  readonly line?: string | undefined;
  /** Further subjects that this finding explains, so that they need no finding of their own. */
  readonly covers?: readonly string[];
  readonly what: string;
  /** Ranks the findings of one kind. Findings without a harm come last. */
  readonly harm?: Meaning['harm'] | undefined;
  /** The file and line in the user's scenario or code. */
  readonly place?: string | undefined;
  /** Follows the headline, and replaces the bare `place`: `expectation at a.yaml:8:10`, `promise watches`. */
  readonly note?: string | undefined;
  /** Which of many runs have this finding. */
  readonly runs?: string | undefined;
  /** The finding is about an extra run that the user did not ask for, so every report shows its command. */
  readonly isOfOtherRun?: true;
  /** The harm that the scenario expects. It is also the end of `what` for a pass, or else a part of `also`. */
  readonly expectedHarm?: string | undefined;
  readonly also?: readonly string[];
  /** The command that repeats the failure. It ends the finding, and no report leaves it out. */
  readonly repeat?: Repeat | undefined;
  /** For a failed check of user code: what the clients did before. It's printed right after `why`. */
  readonly history?: CheckHistory | undefined;
  readonly evidence?: readonly Evidence[];
}

/** The cause and the next step. In each list the most important text is first, because a report may cut the list. */
export interface Reasons {
  /** The events that led to the failure. They are printed before `why`. */
  readonly links?: readonly ChainLink[] | undefined;
  /** The rule that the marked step of a story violates. It stands between the links and `why`. */
  readonly rule?: string | undefined;
  readonly why?: readonly string[] | undefined;
  /** Where the run differs from the same seed without the known defects that are to blame. */
  readonly twin?: TwinTable | undefined;
  /** How long clients waited, and what each part of that time was spent on. */
  readonly wait?: Wait | undefined;
  /** The line above the parts of the wait. Missing if the headline has given its length. */
  readonly waitTitle?: string | undefined;
  /** The edits that were run, with their results. No report cuts them. */
  readonly trials?: readonly TrialParagraph[] | undefined;
  readonly next?: readonly string[];
  /** The ids of the known defects that are to blame. An overview lists them with their titles. */
  readonly defects?: readonly string[] | undefined;
  /** The reports of tests leave the commands out, so `next` must make sense without them. */
  readonly commands?: readonly string[];
}

export interface Evidence {
  readonly text: string;
  /** If the room does not suffice, the lines with the lowest ranks are shown. */
  readonly rank: number;
  /** The line is never wrapped, so that an IDE can read it. */
  readonly isWhole?: boolean;
}

/** Makes evidence of lines so that the first ones are kept if room is short. */
export const firstLines = (texts: readonly string[], rank = 0, isWhole = false): Evidence[] =>
  texts.flatMap((text) => text.split('\n')).map((text, index) => ({ text, rank: rank + index, isWhole }));

/** Makes evidence of lines so that the title and the last ones are kept if room is short. */
export const lastLines = (texts: readonly string[], rank: number): Evidence[] =>
  texts.map((text, index) => ({ text, rank: rank + (index === 0 ? 0 : texts.length - 1 - index) }));

export const rankOf = ({ kind, harm }: Finding): number =>
  Object.keys(KINDS).indexOf(kind) * (SEVERITIES.length + 1) + [...SEVERITIES, undefined].indexOf(harm);

export const ranked = <Item extends Finding>(findings: readonly Item[]): Item[] =>
  findings.toSorted((a, b) => rankOf(a) - rankOf(b));

export const isFailure = ({ kind }: Pick<Finding, 'kind'>): boolean => KINDS[kind].colour === 'bad';

export const subjectsOf = ({ subject, covers = [] }: Finding): readonly string[] => [subject, ...covers];

export const titleOf = ({ kind, what }: Finding): string => KINDS[kind].label + what;

export const headlineOf = (finding: Finding): string => `${KINDS[finding.kind].mark} ${titleOf(finding)}`;

/** The same finding as the reason for a red result: what it names was asked for, and not tested. */
export const notShown = <Item extends Finding>(finding: Item): Item => ({ ...finding, kind: 'notShown' });

const ONLY_A_WARNING: Finding = { kind: 'caution', subject: 'a warning', what: 'There is a warning above.' };

/** Puts the doubt first for which a strict run has failed. If no finding has it, it is a warning about the input. */
export function withFailingDoubt(findings: readonly Finding[]): readonly [Finding, ...Finding[]] {
  const doubt = findings.find(({ kind }) => kind === 'caution' || kind === 'notTested') ?? ONLY_A_WARNING;
  const failure = {
    ...doubt,
    kind: 'failed',
    what: `${titleOf(doubt)} A strict run fails for that.`,
  } as const;
  return [failure, ...findings.filter((other) => other !== doubt && other.kind !== 'held')];
}

/** Appends a full stop, unless the text, which may be the user's, already ends a sentence. */
export const withFullStop = (text: string): string => text.replace(/(?<![.!?…])$/, '.');
