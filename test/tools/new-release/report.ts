/** Writes the sections of the report that say what changed. */
import { SETTING_NAMES, definitionOf } from '../../../protocol/settings.ts';
import { rowOf } from '../../../protocol/zoo-cfg-keys.ts';
import { tableLines } from '../../../reports/text/layout/table.ts';
import { type Change, changesBetween, type Entry, sortedSet } from './changes.ts';
import type { ClassChange } from './classes.ts';
import { dependenciesOf } from './dependencies.ts';
import { commandsOf, metricsOf, PORT, portOpeners, portsOf } from './interfaces.ts';
import { lastPart } from './java-file.ts';
import { goneStrings, type LineChange, lineChanges, type LogLine } from './log-lines.ts';
import type { JavaNames, Mention, OwnFile } from './mentions.ts';
import type { ReleaseSource } from './release.ts';
import { defaultChanges, type KeyChange, keyChanges, settingsOf } from './settings.ts';

/** Two releases, and what all sections need to know about them and about Zabsim. */
export interface Comparison {
  readonly older: ReleaseSource;
  readonly newer: ReleaseSource;
  readonly classes: readonly ClassChange[];
  readonly own: readonly OwnFile[];
  readonly names: JavaNames;
}

type Row = readonly string[];

/** The report is mostly read from a file, so its width doesn't depend on the terminal. */
const WIDTH = 140;

const indented = (rows: readonly Row[], indent = 2): string[] =>
  tableLines(rows, WIDTH - indent).map((line) => ' '.repeat(indent) + line);

const titled = (title: string, count: number, lines: readonly string[]): string[] =>
  count === 0 ? [`${title}: none`, ''] : [`${title}: ${count}`, ...lines, ''];

export const section = (title: string, rows: readonly Row[], count = rows.length): string[] =>
  titled(title, count, indented(rows));

const SIGNS = { new: '+', removed: '-', changed: '~' } as const;

/** The files that name a class. Those that also name a member that differs come first, with these members. */
function mirrorRows(
  { name, members }: ClassChange,
  mentions: ReadonlyMap<string, readonly Mention[]>,
): Row[] {
  const differing = new Set(
    members.map((member) => lastPart(member.name)).filter((member) => member !== name),
  );
  const files = [...mentions].flatMap(([path, all]) => {
    const found = all.filter(
      ({ javaClass, member = '', isImplied }) => javaClass === name && (!isImplied || differing.has(member)),
    );
    const named = sortedSet(found.flatMap(({ member = '' }) => (differing.has(member) ? [member] : [])));
    return found.length === 0 ? [] : [{ path, named }];
  });
  const others = files.filter(({ named }) => named.length === 0).map(({ path }) => path);
  return [
    ...files
      .filter(({ named }) => named.length > 0)
      .map(({ path, named }) => ['member in', `${path}: ${named.join(', ')}`]),
    ...(others.length > 0 ? [['class in ', others.join(', ')]] : []),
  ];
}

function classSections({ classes, own, names }: Comparison): string[] {
  const mentions = new Map(own.map((file) => [file.path, names.inFile(file)]));
  const linesOf = (change: ClassChange): string[] => {
    const members = change.members.map(({ name, kind }) => SIGNS[kind] + name).join(' ');
    const rows = [...(members === '' ? [] : [['members  ', members]]), ...mirrorRows(change, mentions)];
    return [`  ${change.path}`, ...indented(rows, 6)];
  };
  const titles = {
    changed:
      'Changed classes, with their members (+ new, - removed, ~ changed) and the Zabsim files that name them',
    new: 'New classes',
    removed: 'Removed classes',
  };
  return Object.entries(titles).flatMap(([kind, title]) => {
    const changes = classes.filter((change) => change.kind === kind);
    return titled(title, changes.length, changes.flatMap(linesOf));
  });
}

/** What Zabsim does with a key or system property today. */
function useOf(key: string): string {
  const row = rowOf(key.replace(/^zookeeper\./, ''));
  const isProperty = SETTING_NAMES.some((name) => definitionOf(name).inZooKeeper.property === key);
  if (isProperty || row?.use === 'simulated') return 'simulated';
  return row === undefined ? 'not listed' : 'listed';
}

function keyRow({ name, kind, places, defaults }: KeyChange): Row {
  const values = defaults.filter((value) => value !== 'null' && value !== '""');
  return [
    kind,
    name,
    useOf(name),
    places.join(', ') + (values.length > 0 ? `; default ${values.join(' or ')}` : ''),
  ];
}

const valuesRow = ({ name, kind, before, after }: Change): Row => [
  kind,
  name,
  [before, after]
    .filter((values) => values.length > 0)
    .map((values) => values.join(' or '))
    .join(' → '),
];

function wordsRow({ name, before, after }: Change): Row {
  const only = (words: Row, others: Row, sign: string): Row =>
    words.filter((word) => !others.includes(word)).map((word) => sign + word);
  return ['code', name, [...only(after, before, '+'), ...only(before, after, '-')].join(' ')];
}

function settingSections({ older, newer }: Comparison): string[] {
  const before = settingsOf(older.files);
  const after = settingsOf(newer.files);
  const keys = keyChanges(before, after);
  const defaults = defaultChanges(before, after);
  const openers = portOpeners([...older.files, ...newer.files]);
  const portKeys = keys.filter(
    ({ name, places }) => PORT.test(name) || places.some((place) => openers.has(place)),
  );
  const isPort = ({ name }: Change): boolean => PORT.test(name) || portKeys.some((key) => key.name === name);
  return [
    ...section(
      'Keys and system properties, with their state in Zabsim and the code that differs',
      keys.map(keyRow),
    ),
    ...section(
      'Defaults of keys (null: the code decides), and initial values of fields',
      defaults.map(valuesRow),
    ),
    ...section(
      'Ports (the keys and defaults that control them, and the server code that names or opens them)',
      [
        ...portKeys.map(({ name, kind, places }) => [kind, name, places.join(', ')]),
        ...defaults.filter(isPort).map((change) => valuesRow(change).with(0, 'default')),
        ...changesBetween(portsOf(older.files), portsOf(newer.files)).map(wordsRow),
      ],
    ),
  ];
}

function lineRows({ before, after }: LineChange): Row[] {
  const row = (kind: string, line: LogLine | undefined): Row[] =>
    line === undefined ? [] : [[line.isRead ? 'READ' : '', kind, line.javaClass, line.level, line.text]];
  const isPair = before !== undefined && after !== undefined;
  return [...row(isPair ? 'was' : 'removed', before), ...row(isPair ? 'is now' : 'new', after)];
}

function textSections({ older, newer, own }: Comparison): string[] {
  const lines = lineChanges(older.files, newer.files, own);
  const quoted = goneStrings(older.files, newer.files).flatMap(({ javaClass, text }) => {
    const paths = own.filter((file) => file.text.includes(text)).map(({ path }) => path);
    return paths.length === 0 ? [] : [[javaClass, `"${text}"`, paths.join(', ')]];
  });
  return [
    ...section(
      'Log lines and exception messages (READ: `zabsim logs` reads it)',
      lines.flatMap(lineRows),
      lines.length,
    ),
    ...section('Strings that are gone, but that Zabsim quotes', quoted),
  ];
}

/** Java N writes class files of the major version N + 44. */
const JAVA_OFFSET = 44;

const buildOf = ({ poms, classFileVersion: major }: ReleaseSource): Entry[] => [
  ['class-file version', `${major} (Java ${major - JAVA_OFFSET})`],
  ...dependenciesOf(poms),
];

export function changeSections(comparison: Comparison): string[] {
  const { older, newer } = comparison;
  const compared = (title: string, entriesOf: (release: ReleaseSource) => Entry[]): string[] =>
    section(title, changesBetween(entriesOf(older), entriesOf(newer)).map(valuesRow));
  return [
    ...classSections(comparison),
    ...settingSections(comparison),
    ...textSections(comparison),
    ...compared('Metrics', ({ files }) => metricsOf(files)),
    ...compared('Commands', ({ files }) => commandsOf(files)),
    ...compared('Dependencies and class-file version', buildOf),
  ];
}
