/** The manual's picture of defects by release. */
import { lineOf } from '../../../protocol/release/versions.ts';
import { harmWords } from '../../../reports/text/explanations/harm-text.ts';
import { type DefectRecord, effectOn } from '../../../scenarios/history/catalogue/record.ts';
import { SEVERITIES } from '../../../sim/model/catalogues/harm.ts';
import { RUNNABLE, type Standing, standingOf } from './claims.ts';

const [CELL, GAP, LEFT, TOP] = [15, 8, 560, 88];
const COLOURS = {
  dataLost: '#e5674f',
  wrongAnswer: '#f2c14e',
  serviceDown: '#7db7e8',
  unknown: '#d3bfe6',
  none: '#bdbdbd',
};
const MARKS: Partial<Record<Standing, string>> = { present: '●', absent: '○', missed: '?' };
const KEY =
  '● shown on real servers · ○ not shown, as expected · ? not shown, although listed · no mark: read from the source';
const LINES = [...new Set(RUNNABLE.map(lineOf))];

const xOf = (release: string): number =>
  LEFT + RUNNABLE.indexOf(release) * CELL + LINES.indexOf(lineOf(release)) * GAP;

/** With a list as `x`, each character has a place of its own. */
const text = (x: number | string, y: number, words: string, more = ''): string =>
  `<text x="${x}" y="${y + 11}"${more}>${words.replaceAll('&', '&amp;').replaceAll('<', '&lt;')}</text>`;
const CENTRED = ' text-anchor="middle"';
const middleOf = (release: string): number => xOf(release) + 7;

/** Each box is a short line that is as thick as it is long. */
const boxes = (xs: readonly number[], y: number, colour: string): string => {
  const steps = xs.map((x, index) => `m${x - (xs[index - 1] ?? -14) - 14} 0h14`);
  return `<path stroke="${colour}" d="M0 ${y + 7}${steps.join('')}"/>`;
};

function row(record: DefectRecord, index: number): string {
  const y = TOP + index * CELL;
  const harms = record.effects.map(({ versions, harm }) =>
    boxes(RUNNABLE.filter((release) => versions.includes(release)).map(xOf), y, COLOURS[harm]),
  );
  const marks = RUNNABLE.flatMap((release) => {
    const mark = MARKS[record.shownOn.includes(release) ? 'present' : standingOf(record, release)];
    return mark === undefined ? [] : { x: middleOf(release), mark };
  });
  const stripe = index % 2 === 0 ? `<rect y="${y}" width="100%" height="14" fill="#f3f3f3"/>` : '';
  return [
    stripe,
    text(GAP, y, record.id),
    text(120, y, record.scenario?.title ?? ''),
    ...harms,
    text(marks.map(({ x }) => x).join(' ') || 0, y, marks.map(({ mark }) => mark).join(''), CENTRED),
  ].join('');
}

/** The worst harm is at the top. */
export function pictureOf(records: readonly DefectRecord[]): string {
  const rank = (record: DefectRecord): number => SEVERITIES.indexOf(effectOn(record)?.harm ?? 'unknown');
  const sorted = records.toSorted(
    (a, b) => rank(a) - rank(b) || a.id.localeCompare(b.id, 'en', { numeric: true }),
  );
  const [width, height] = [
    LEFT + RUNNABLE.length * CELL + LINES.length * GAP,
    TOP + records.length * CELL + GAP,
  ];
  const firsts = LINES.flatMap((line) => RUNNABLE.find((release) => lineOf(release) === line) ?? []);
  return [
    `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 ${width} ${height}" font-family="sans-serif" font-size="10.5" stroke-width="14">`,
    '<title>The known defects of ZooKeeper by release</title><rect width="100%" height="100%" fill="#fff"/>',
    ...SEVERITIES.map((harm, index) => {
      const x = GAP + index * 130;
      return boxes([x], GAP, COLOURS[harm]) + text(x + 20, GAP, harmWords(harm));
    }),
    text(GAP, 2 * CELL, KEY),
    ...firsts.map((release) =>
      text(xOf(release), TOP - 2 * CELL, `${lineOf(release)}.x`, ' font-weight="bold"'),
    ),
    RUNNABLE.map((release) => text(middleOf(release), TOP - CELL, release.replace(/.*\./, ''), CENTRED)).join(
      '',
    ),
    ...sorted.map(row),
    '</svg>\n',
  ].join('\n');
}
