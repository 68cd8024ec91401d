import { type Finding, isFailure, rankOf, subjectsOf } from './finding.ts';

/** How many of the runs that have a finding are named. */
const MAX_NAMES = 10;

interface Count {
  count: number;
  readonly names: string[];
}

/** A finding, as worded by the first of its worst runs (`toldBy`), with the count and first names of its runs. */
export interface Counted extends Readonly<Count> {
  readonly finding: Finding;
  readonly toldBy: string;
}

/** Adds up the findings of many runs. A run also counts for the subjects that its findings list in `covers`. */
export class FindingTally {
  readonly #firsts = new Map<string, Pick<Counted, 'finding' | 'toldBy'>>();
  readonly #counts = new Map<string, Count>();
  readonly #retold = new Set<string>();

  add(name: string, findings: readonly Finding[]): void {
    for (const finding of findings) {
      const key = sortOf(finding);
      const earlier = this.#firsts.get(key)?.finding;
      if (!earlier || rankOf(finding) < rankOf(earlier)) this.#firsts.set(key, { finding, toldBy: name });
    }
    const keys = findings.flatMap((finding) => [
      keyOf(finding),
      ...subjectsOf(finding).flatMap((subject) => [subject, keyOf({ ...finding, subject, line: undefined })]),
    ]);
    for (const key of new Set(keys)) {
      const runs = this.#counts.getOrInsertComputed(key, () => ({ count: 0, names: [] }));
      if (runs.count++ < MAX_NAMES) runs.names.push(name);
    }
  }

  /** Replaces the texts of counted findings by those of run `name`. Each finding is replaced at most once. */
  retell(name: string, findings: readonly Finding[]): void {
    for (const finding of findings) {
      const key = sortOf(finding);
      const earlier = this.#firsts.get(key)?.finding;
      if (
        earlier === undefined ||
        earlier.kind === 'held' ||
        this.#retold.has(key) ||
        rankOf(finding) > rankOf(earlier)
      )
        continue;
      this.#retold.add(key);
      this.#firsts.set(key, { finding, toldBy: name });
    }
  }

  /** The findings, ranked. A pass is included only if no run has any other finding. */
  get counted(): readonly Counted[] {
    return [...this.#firsts.values()]
      .filter(({ finding }) => finding.kind !== 'held' || this.#firsts.size === 1)
      .map((first) => ({ ...first, ...(this.#counts.get(keyOf(first.finding)) ?? { count: 0, names: [] }) }))
      .toSorted((a, b) => rankOf(a.finding) - rankOf(b.finding));
  }
}

const sortOf = ({ kind, line, subject }: Finding): string => `${kind} ${line ?? subject}`;

/** The key for counting runs. A failure's includes its kind, so runs with that promise excused do not count. */
const keyOf = (finding: Finding): string => (isFailure(finding) ? sortOf(finding) : finding.subject);
