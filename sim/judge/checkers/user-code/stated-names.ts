import { groupBy } from '../../../kernel/groups.ts';
import {
  type Decision,
  type Intent,
  type Lack,
  notTested,
  type SubjectOutcome,
} from '../../../model/trace/outcome.ts';
import { matcherOf, needsNoRival } from '../../../model/trace/subjects.ts';
import { type EventHandlers, TraceReader } from '../trace-reader.ts';

type Decide<Named> = (members: readonly Named[]) => Decision & { readonly lacks?: Lack };

/**
 * Forms the subjects of one check, each of which gets one outcome. Every name is a subject of its own, unless a call of
 * `group` or `needsNoRival` by any client covers it.
 */
export class StatedNames extends TraceReader {
  readonly handlers: EventHandlers = {
    stated: (_party, { word, names }) => void this.#patterns.get(word)?.set(names, matcherOf(names)),
  };
  readonly #patterns: ReadonlyMap<Intent, Map<string, RegExp>>;

  /** `words` are the statements that apply to this check. If two of them cover a name, the earlier word wins. */
  constructor(...words: readonly Intent[]) {
    super();
    this.#patterns = new Map(words.map((word) => [word, new Map()]));
  }

  subjectsOf<Named extends { readonly name: string }>(
    all: readonly Named[],
    decide: Decide<Named>,
  ): readonly SubjectOutcome[] {
    return [...groupBy(all, ({ name }) => this.#subjectOf(name).name).values()].map((named) => {
      const subject = this.#subjectOf(named[0].name);
      const decided: SubjectOutcome = { ...subject, ...decide(named) };
      if (decided.outcome !== 'notTested') return decided;
      if (!needsNoRival(decided)) return { ...decided, why: decided.why + groupAdvice(decided) };
      return {
        ...subject,
        ...notTested(`the test says that \`${subject.name}\` needs no rival`),
        remark: true,
      };
    });
  }

  /** The first pattern that matches a name is its subject. */
  #subjectOf(name: string): Pick<SubjectOutcome, 'name' | 'stated'> {
    for (const [word, patterns] of this.#patterns)
      for (const [pattern, matcher] of patterns)
        if (matcher.test(name)) return { name: pattern, stated: [word] };
    return { name };
  }
}

/** Code often computes a name such as `job-17`, and tests only a few of its kind. The test can then say `job-*`. */
function groupAdvice({ name, stated }: SubjectOutcome): string {
  const pattern = name.replace(/(?:\b[\da-f]*)?\d.*/s, '*');
  if (stated !== undefined || pattern === name) return '';
  return `; if one of several such names may stand for all, say group("${pattern}")`;
}
