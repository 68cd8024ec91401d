/** The sections about symptoms and unknown errors. */
import { groupBy } from '../../../../sim/kernel/groups.ts';
import { counted, grouped, shortened, sum } from '../../../../sim/kernel/numbers.ts';
import { sentence, server } from '../../../../scenarios/addons/logs/diagnose/words.ts';
import type { Analysis } from '../../../../scenarios/addons/logs/incident.ts';
import {
  EXCERPT_LINES,
  type Sighting,
  type Symptom,
  type UnknownError,
} from '../../../../scenarios/addons/logs/symptoms/symptom.ts';
import type { Section } from '../../../page/logs-page.ts';
import { timeIn } from './times.ts';

type Item = Section['items'][number];

export const basename = (path: string): string => path.replace(/^.*[/\\]/, '');

export const isExcerpt = ({ files }: Analysis['logs']): boolean =>
  sum(files, ({ lines }) => lines) <= EXCERPT_LINES;

const MAX_QUOTE = 160;

/** `Server 2 cannot resolve the name of server 1.` */
export const symptomSentence = ({ sid, predicate }: Symptom): string =>
  sentence(`${server(sid)} ${predicate}`);

/**
 * The sections Symptoms, Unknown and Harmless. Unless `isVerbose`, effects and harmless entries are listed only if
 * nothing else says as much, because every restart and election leaves several of them. `inHeadline` is the id of a
 * symptom that the headline has already described.
 */
export function symptomSections(analysis: Analysis, isVerbose: boolean, inHeadline?: string): Section[] {
  const { logs, incident } = analysis;
  const names = logs.files.map(({ path }) => basename(path));
  const nameOf = (file: string): string => (new Set(names).size === names.length ? basename(file) : file);
  const place = ({ file, line, count, firstAt, lastAt }: Sighting): string => {
    const [from, to] = [firstAt, lastAt].map((at) => at && timeIn(analysis, at));
    const until = to === from ? '' : ` until ${to}`;
    return `${nameOf(file)}:${line}${count > 1 ? `, ${grouped(count)} times${until}` : ''}`;
  };
  const timed = ({ firstAt }: Sighting, text: string): string =>
    firstAt === undefined ? text : `${timeIn(analysis, firstAt)} ${text}`;
  const quoted = ({ quote, error }: Sighting): string =>
    [shortened(quote, MAX_QUOTE), ...(quote.includes(error) ? [] : [shortened(error, MAX_QUOTE)])]
      .filter(Boolean)
      .map((text) => `"${text}"`)
      .join(' with ');

  const symptomItem = ([first, ...others]: readonly [Symptom, ...Symptom[]], index: number): Item => {
    const also = others.map(
      (other) => ` Also ${other.sid === undefined ? 'a server' : `server ${other.sid}`} (${place(other)}).`,
    );
    const evidence = `"${shortened(first.error || first.quote, MAX_QUOTE)}" (${place(first)}).`;
    const said = index === 0 && first.id === inHeadline ? '' : `${symptomSentence(first)} `;
    return { text: timed(first, said + evidence + also.join('')), advice: first.advice };
  };
  const unknownItem = (error: UnknownError): Item => ({
    text: timed(
      error,
      `${error.isMixed ? 'Errors of further kinds, such as ' : ''}${quoted(error)} (${error.sid === undefined ? '' : `server ${error.sid}, `}${place(error)})`,
    ),
  });

  const tellsMore = incident.outages.length > 0 || (incident.leaders.length > 0 && !isExcerpt(logs));
  // "Exiting JVM" only repeats the fatal entry before it.
  const failed = new Set(incident.symptoms.filter(isFatalCause).map(({ sid }) => sid));
  const symptoms = incident.symptoms.filter((one) => isVerbose || !isBareExit(one) || !failed.has(one.sid));
  const serious = symptoms.filter(({ severity, subject, firstAt }) =>
    severity === 'effect'
      ? isVerbose || !tellsMore
      : severity !== 'harmless' && (subject !== undefined || firstAt === undefined),
  );
  const harmless = symptoms.filter(({ severity }) => severity === 'harmless');
  const explainsHarmless = isVerbose || (!tellsMore && serious.length === 0);
  const leftOut = [...harmless, ...symptoms.filter(({ severity }) => severity === 'effect' && tellsMore)];
  const kinds = new Set(leftOut.map(({ id }) => id)).size;
  const summary = `${counted(kinds, 'kind')} of warnings ${kinds === 1 ? 'is' : 'are'} harmless, or usual after a restart${incident.isStandalone ? '' : ' or a change of leader'}; --verbose explains them.`;
  return [
    { title: 'Symptoms', items: alike(serious).map(symptomItem) },
    { title: 'Unknown', items: logs.unknownErrors.map(unknownItem) },
    {
      title: 'Harmless',
      items: explainsHarmless ? alike(harmless).map(symptomItem) : kinds === 0 ? [] : [{ text: summary }],
    },
  ];
}

const isBareExit = ({ id, error }: Symptom): boolean => id === 'exited' && error === '';
const isFatalCause = (symptom: Symptom): boolean => symptom.severity === 'fatal' && !isBareExit(symptom);

/** Groups the symptoms that would be told in the same words, so that their advice stands once. */
function alike(symptoms: readonly Symptom[]): [Symptom, ...Symptom[]][] {
  const groups = groupBy(symptoms, ({ predicate, error }) => `${predicate} ${error.split(':', 1).join()}`);
  return [...groups.values()];
}
