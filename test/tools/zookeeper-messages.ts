import { spawnSync } from 'node:child_process';
import { basename } from 'node:path';
import process from 'node:process';
import { compareVersions, isInRange, VERSIONS } from '../../protocol/release/versions.ts';
import { FIRST_RELEASE, type Message, MESSAGES } from '../../scenarios/addons/logs/messages/messages.ts';
import { phrasesOf } from '../../scenarios/addons/logs/symptoms/row.ts';
import { FIRST_PACKET_LINES } from '../../scenarios/addons/logs/symptoms/rows/connections.ts';
import { ROWS } from '../../scenarios/addons/logs/symptoms/table.ts';
import { tokensOf, visibleStrings } from './java-source.ts';

/**
 * Checks the table of messages of `zabsim logs` against the source of each release: exactly the releases that the table
 * names must have the message. For each sign of a symptom, one release must have all phrases that are ZooKeeper's own.
 * Needs a clone of ZooKeeper with its tags, which it only reads:
 *
 *     npm run tool -- messages ../zookeeper
 */
const [clone = '.'] = process.argv.slice(2);

function refuse(reason: string): never {
  process.stderr.write(
    `${reason}\nName a clone of ZooKeeper with its tags: npm run tool -- messages ../zookeeper\n`,
  );
  process.exit(2);
}

function git(...words: string[]): string {
  const { status, error, stdout, stderr } = spawnSync('git', ['-C', clone, ...words], { encoding: 'utf8' });
  return status === 0 ? stdout : refuse(error?.message ?? stderr.trim());
}

/** The strings of a Java file, except those that the default log level leaves out. */
const stringsOf = (source: string): string[] => visibleStrings(tokensOf(source)).map(({ text }) => text);

/** Most files are the same in many releases. */
const stringsByBlob = new Map<string, string[]>();

function stringsIn(blob: string): string[] {
  const strings = stringsByBlob.get(blob) ?? stringsOf(git('cat-file', 'blob', blob));
  stringsByBlob.set(blob, strings);
  return strings;
}

/** The messages that the source at this tag has. The folder of the sources has changed with the move to Maven. */
function messagesAt(tag: string): Message[] {
  const tree = git('ls-tree', '-r', tag, 'src/java/main', 'zookeeper-server/src/main/java');
  const files = [...tree.matchAll(/blob (\w+)\t(.+)/g)];
  const blobs = new Map(files.map(([, blob, path = '']) => [basename(path, '.java'), blob]));
  return MESSAGES.filter(({ javaClass, words }) => {
    const blob = blobs.get(javaClass);
    return blob !== undefined && stringsIn(blob).some((text) => text.startsWith(words));
  });
}

const tags = git('tag', '--list', 'release-*').split('\n');

/** A release without a tag of its own, such as 3.8.0, is its last candidate: `release-3.8.0-1`. */
function tagOf(version: string): string {
  const own = `release-${version}`;
  return tags.includes(own) ? own : (tags.findLast((tag) => tag.startsWith(`${own}-`)) ?? own);
}

const releases = VERSIONS.filter((version) => compareVersions(version, FIRST_RELEASE) >= 0);
const tagged = releases.filter((version) => tags.includes(tagOf(version)));
if (tagged.length === 0) refuse(`${clone} has no tag such as release-${FIRST_RELEASE}.`);
const found = new Map(tagged.map((version) => [version, messagesAt(tagOf(version))]));

/** Such as `3.4.7..3.4.14 3.5.1..3.9.5`. */
function rangesWhere(has: (version: string) => boolean): string {
  const marks = tagged.map(has);
  const firsts = tagged.filter((_, at) => marks[at] === true && marks[at - 1] !== true);
  const lasts = tagged.filter((_, at) => marks[at] === true && marks[at + 1] !== true);
  return firsts.length === 0 ? 'no release' : firsts.map((first, at) => `${first}..${lasts[at]}`).join(' ');
}

const differences = MESSAGES.flatMap((message) => {
  const table = rangesWhere((version) => message.in.some((range) => isInRange(version, range)));
  const source = rangesWhere((version) => found.get(version)?.includes(message) === true);
  return table === source
    ? []
    : [`${message.javaClass}: "${message.words}"\n  table   ${table}\n  source  ${source}`];
});
/** The strings, class names and method names of a release, and what its scripts print. */
function wordsAt(tag: string): string {
  const folders = ['src/java/main', 'zookeeper-server/src/main/java', 'zookeeper-jute/src/main/java', 'bin'];
  const files = [...git('ls-tree', '-r', tag, ...folders).matchAll(/blob (\w+)\t(.+\.(?:java|sh))$/gm)];
  const names = files.map(([, , path = '']) => basename(path, '.java'));
  return [...names, ...files.map(([, blob = '', path = '']) => wordsIn(blob, basename(path)))].join('\n');
}

const wordsByBlob = new Map<string, string>();

function wordsIn(blob: string, name: string): string {
  const known = wordsByBlob.get(blob);
  if (known !== undefined) return known;
  const source = git('cat-file', 'blob', blob);
  const declared = [...source.matchAll(/(?:class|void|long|boolean) (\w+)/g)];
  const members = declared.map(([, member]) => `${basename(name, '.java')}.${member}`);
  const words = name.endsWith('.sh') ? source : [...stringsOf(source), ...members].join('\n');
  wordsByBlob.set(blob, words);
  return words;
}

const sources = tagged.map((version) => wordsAt(tagOf(version)));
const isIn = (source: string, words: string): boolean => words.startsWith('~') || source.includes(words);
/** An alternative counts if one release has it together with an alternative of every phrase of its sign. */
const absent = ROWS.flatMap(({ id, signs }) =>
  signs.map(phrasesOf).flatMap((phrases) => {
    const having = sources.filter((source) =>
      phrases.every((phrase) => phrase.some((words) => isIn(source, words))),
    );
    return phrases
      .flat()
      .flatMap((words) => (having.some((source) => isIn(source, words)) ? [] : [{ id, words }]));
  }),
);

/** The lines in which LearnerHandler.run reads a packet. The table tells the first packet from later ones by them. */
const misreadLines = tagged.filter((version) => {
  const found = git(
    'grep',
    '-hn',
    'ia.readRecord(qp, "packet")',
    tagOf(version),
    '--',
    '*/LearnerHandler.java',
  );
  const [first = NaN, ...later] = found
    .trim()
    .split('\n')
    .map((line) => Number.parseInt(line));
  return (
    !FIRST_PACKET_LINES.includes(first) ||
    (version !== '3.4.3' && later.some((line) => FIRST_PACKET_LINES.includes(line)))
  );
});

const untagged = releases.filter((version) => !tagged.includes(version));
const lines = [
  `${MESSAGES.length - differences.length} of ${MESSAGES.length} messages agree with the source of ${tagged.length} releases.`,
  `${ROWS.length - new Set(absent.map(({ id }) => id)).size} of ${ROWS.length} symptoms have only words that a release has.`,
  ...absent.map(({ id, words }) => `${id}: no release has "${words}"`),
  ...misreadLines.map((version) => `FIRST_PACKET_LINES does not fit LearnerHandler.java of ${version}`),
  ...(untagged.length === 0 ? [] : [`Not checked, because the clone has no tag: ${untagged.join(', ')}`]),
  ...differences,
];
process.stdout.write(`${lines.join('\n')}\n`);
process.exitCode = differences.length + absent.length + misreadLines.length === 0 ? 0 : 1;
