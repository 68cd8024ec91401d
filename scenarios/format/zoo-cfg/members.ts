import { type JavaFile, mistakeInPath, quotedKey, whyJavaCannotRead, javaTextOf } from './java-text.ts';
import { ProblemList, FILE_START } from './problem.ts';
import { parseProperties, type Property } from './properties.ts';
import { parseServerLine, type ServerLine } from './server-line.ts';
import type { Settings } from './settings.ts';

/** Finds the file that `dynamicConfigFile` names. */
export type OpenDynamicFile = (
  path: string,
) =>
  ({ readonly ok: true; readonly file: string } & JavaFile) | { readonly ok: false; readonly reason: string };

export const noFile: OpenDynamicFile = () => ({ ok: false, reason: 'no such file' });

/** The file that has the servers, groups and weights. */
interface Members {
  readonly properties: readonly Property[];
  readonly problemList: ProblemList;
}

const isMemberKey = (key: string): boolean => /^(server\.|group|weight)/.test(key);

/** If `dynamicConfigFile` names a file, the members are there and nowhere else. */
export function readMembers(
  properties: readonly Property[],
  settings: Settings,
  openDynamicFile: OpenDynamicFile,
  problemList: ProblemList,
): Members {
  const path = settings.text('dynamicConfigFile');
  if (path === undefined) return { properties: withoutRepeated(properties, problemList), problemList };
  refuseMembersHere(properties, path, problemList);
  const opened = openDynamicFile(path);
  if (!opened.ok) {
    const mistake = mistakeInPath(path);
    const cause = mistake === undefined ? '' : `: ${mistake}`;
    const problem = problemList.refuse(
      { step: 'dynamicFile', error: `FileNotFoundException: ${path} (No such file or directory)` },
      settings.keyPosition('dynamicConfigFile'),
      `can't read the dynamic configuration file, which has the server lines: ${opened.reason}${cause}`,
      `\`${path}\`, or a copy beside this file`,
    );
    problemList.blame(path, problem);
    return { properties: [], problemList };
  }
  const { text, isLatin } = javaTextOf(opened);
  const own = new ProblemList(opened.file, isLatin);
  const unsuitable = whyJavaCannotRead(opened);
  if (unsuitable !== undefined) {
    own.refuse({ step: 'dynamicKeys', error: 'Unrecognised parameter: ' }, FILE_START, ...unsuitable);
    return { properties: [], problemList: own };
  }
  if (text.startsWith('\ufeff')) refuseMark(text, own);
  const members = parseProperties(text.replace(/^\ufeff/, ''), own);
  checkDynamicKeys(members, own);
  return { properties: withoutRepeated(members, own), problemList: own };
}

/** Java takes a byte order mark for the beginning of a key, also before a comment. */
function refuseMark(text: string, problemList: ProblemList): void {
  const error = `Unrecognised parameter: ${/^[^\s=:]*/.exec(text)?.[0] ?? ''}`;
  problemList.refuse(
    { step: 'dynamicKeys', error },
    FILE_START,
    'the file begins with a byte order mark',
    'UTF-8 without a byte order mark',
  );
}

function checkDynamicKeys(members: readonly Property[], own: ProblemList): void {
  for (const { key, keyAt, nth } of members) {
    if (key === 'version') {
      const error = "dynamic file shouldn't have version inside";
      const message = 'a dynamic configuration file has no `version`: it is the end of its name';
      own.refuse({ step: 'dynamicFile', error }, keyAt, message, 'no such line');
    } else if (!isMemberKey(key)) {
      const refusal = { step: 'dynamicKeys', nth, error: `Unrecognised parameter: ${key}` } as const;
      own.refuse(
        refusal,
        keyAt,
        `${quotedKey(key)} does not belong into a dynamic configuration file`,
        'servers, groups and weights',
      );
    }
  }
}

/** Keeps only the last line of each key, as Java does, even if an earlier line is invalid. */
function withoutRepeated(properties: readonly Property[], problemList: ProblemList): readonly Property[] {
  const byKey = new Map(properties.map((property) => [property.key, property]));
  return properties.filter((property) => {
    const last = byKey.get(property.key);
    if (last === property) return true;
    if (property.key.startsWith('server.')) {
      const message = `\`${property.key}\` is given again in line ${last?.keyAt.line ?? 0}, and only that line counts`;
      const expected = 'each server number once';
      // The machine of the earlier line is no member, so its server does not start.
      if (last?.value === property.value) problemList.warning(property.keyAt, message, expected);
      else problemList.obstacle(property.key, property.keyAt, message, expected);
    }
    return false;
  });
}

function refuseMembersHere(properties: readonly Property[], path: string, problemList: ProblemList): void {
  const [first] = properties.filter(({ key }) => isMemberKey(key)).sort((a, b) => a.nth - b.nth);
  if (first === undefined) return;
  const error = `parameter: ${first.key} must be in a separate dynamic config file`;
  const message = `\`${first.key}\` may not be here, because \`dynamicConfigFile\` names a file for the members`;
  problemList.refuse(
    { step: 'entries', nth: first.nth, error },
    first.keyAt,
    message,
    `all such lines in \`${path}\``,
  );
}

const MULTI_ADDRESS = 'zookeeper.multiAddress.enabled';

/** The JVM option that lines with several addresses need, if it is missing. QuorumServer ignores the zoo.cfg's key. */
export function missingFlag(lines: readonly ServerLine[], { flags }: Settings): string | undefined {
  const isNeeded = lines.some(({ hasSeveralAddresses }) => hasSeveralAddresses);
  return isNeeded && flags.get(MULTI_ADDRESS)?.toLowerCase() !== 'true'
    ? `-D${MULTI_ADDRESS}=true`
    : undefined;
}

export function readServerLines({ properties, problemList }: Members, settings: Settings): ServerLine[] {
  const lines = new Map<ServerLine['sid'], ServerLine>();
  const mayHaveSeveral = settings.property(MULTI_ADDRESS)?.toLowerCase() === 'true';
  for (const property of properties) {
    if (!property.key.startsWith('server.')) continue;
    const line = parseServerLine(property, settings.rules, problemList, mayHaveSeveral);
    if (line !== undefined) lines.set(line.sid, line);
  }
  return [...lines.values()];
}
