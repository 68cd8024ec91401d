/** On a line of its own, this mark stands for any number of lines. Inside a line it stands for any text. */
const GAP = '…';

/** Times and rates of the computer differ from run to run. The build and the names of failure files differ with it. */
const VARYING = /\bin [\d.,]+ m?s\b|[\d.,]+ runs\/s|\bbuild [\da-f]{8}\b|(?<=failures\/)[\da-f]{8}(?=-)/g;
const withoutVarying = (line: string): string => line.replaceAll(VARYING, '(varies)');

const linesOf = (text: string): readonly string[] => (text === '' ? [] : text.replace(/\n$/, '').split('\n'));

function fits(shown: string, printed: string): boolean {
  const parts = withoutVarying(shown.trimEnd())
    .split(GAP)
    .map((part) => RegExp.escape(part));
  const pattern = new RegExp(`^${parts.join('.*')}$`);
  return pattern.test(withoutVarying(printed.trimEnd())) || pattern.test(printed.trimEnd());
}

/** 1 if the lines fit. Otherwise less, by the share of the shown words that were printed. */
function similarity(shown: string, printed: string): number {
  if (fits(shown, printed)) return 1;
  const [words, printedWords] = [shown.split(/ +/), new Set(printed.split(/ +/))];
  return words.filter((word) => printedWords.has(word)).length / (words.length + 1);
}

/** The first index, from `from` on, at which the printed lines are most like the shown ones. */
function bestStart(shown: readonly string[], printed: readonly string[], from: number): number {
  let [best, bestScore] = [from, -1];
  for (let start = from; start + shown.length <= printed.length; start++) {
    let score = 0;
    for (const [i, line] of shown.entries()) score += similarity(line, printed[start + i] ?? '');
    if (score > bestScore) [best, bestScore] = [start, score];
  }
  return best;
}

/**
 * Returns `shown` if it is an excerpt of `printed`. Otherwise returns the excerpt that is most like it, with the same
 * gaps, so that a test can update a page.
 */
export function updatedExcerpt(shown: string, printed: string): string {
  const lines = linesOf(printed);
  const parts = shown.split(new RegExp(`^${GAP}\n`, 'm')).map(linesOf);
  let next = 0;
  const updated = parts.map((part, index) => {
    const isLast = index === parts.length - 1;
    let start = 0;
    if (index > 0) start = isLast ? Math.max(next, lines.length - part.length) : bestStart(part, lines, next);
    next = isLast ? lines.length : start + part.length;
    return lines
      .slice(start, next)
      .map((line) => `${part.find((old) => fits(old, line)) ?? line.trimEnd()}\n`)
      .join('');
  });
  return updated.join(`${GAP}\n`);
}
