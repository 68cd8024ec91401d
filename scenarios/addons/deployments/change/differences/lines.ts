/** The differences in the zoo.cfg of each server, and their judges. */
import { isDeepStrictEqual } from 'node:util';
import { hostIn, isStandalone } from '../../../../../protocol/config.ts';
import type { Sid } from '../../../../../protocol/ids.ts';
import { inLockstep, isOtherKey, pairsIn } from '../../../../../protocol/other-lines.ts';
import { definitionOf, SETTING_NAMES, zooCfgKey } from '../../../../../protocol/settings.ts';
import { hasEffect, rowOf } from '../../../../../protocol/zoo-cfg-keys.ts';
import { listed } from '../../../../../sim/kernel/numbers.ts';
import { hasSasl, hasTls, isOn } from '../../../../../sim/addons/java/plan/real-settings.ts';
import { placed } from '../../read/zoo-cfgs.ts';
import { toProblem } from '../../../../io/problem.ts';
import { FOLDERS } from '../../../../format/zoo-cfg/conflicts.ts';
import {
  membersOf,
  type OwnFile,
  placeOf,
  propertyOf,
  tlsSocketOf,
} from '../../../../format/zoo-cfg/own-file.ts';
import { type Change, fileOf, filePairs, keysOf, onlyIn, sidsOf } from '../change.ts';
import { HARMLESS_LINES, isChanged, type ChangedKey, type LineJudge, valuesOf } from './harmless-lines.ts';
import { type Account, judged } from './judgement.ts';

/** The lines that no judge removes, changed or not. */
function unjudged(change: Change): ReturnType<typeof judged<ChangedKey>> {
  const lines = filePairs(change).flatMap(([old, next]) => {
    const flags = keysOf(old.flags, next.flags).map((name) => name.replace(/^zookeeper\./, ''));
    return [...keysOf(old.lines, next.lines), ...flags.filter(rowOf)].map((key) => ({ key, old, next }));
  });
  return judged(
    lines,
    JUDGES.map((judge) => (line: ChangedKey) => judge(line, change)),
  );
}

const keysIn = (lines: readonly ChangedKey[]): readonly string[] => [...new Set(lines.map(({ key }) => key))];

/** Another release may do something else with any line. A new server needs certificates and passwords of its own. */
export function accountOfLines(change: Change): Required<Account> {
  const { before, after } = change;
  const { left: lines, conditions } = unjudged(change);
  const kept = keysIn(lines.filter((line) => !isChanged(line)));
  const ofPeers = ['sslQuorum', 'quorum.auth.enableSasl'].filter((key) =>
    isOn(pairsIn(after.ensemble.otherLines), key),
  );
  const open = [
    ...keysIn(lines.filter(isChanged)).map((key) => `the change of ${key}`),
    ...(filePairs(change).every(([old, next]) => old.secrets.equals(next.secrets))
      ? []
      : ['the change of a secret']),
    ...otherAddresses(change),
    ...(onlyIn(after.ensemble, before.ensemble).length > 0 && ofPeers.length > 0
      ? [`whether the others accept a new server, with ${listed(ofPeers)}`]
      : []),
  ];
  const isUpgrade = before.release !== after.release && kept.length > 0;
  return { open, conditions, questions: isUpgrade ? [`what the new release does with ${listed(kept)}`] : [] };
}

/** The keys that both files have, and with which real servers do something else than the runs. */
export const leftOutKeys = (change: Change): readonly string[] =>
  keysIn(unjudged(change).left.filter((line) => !isChanged(line) && insteadOf(line.key) !== undefined));

// ------------------------------------------------------------------------------------------------ addresses

/** QuorumPeerConfig.setupClientPort takes the address of the server line, or else those of the two keys. */
function clientSideOf(
  { config, lines, isDistributed }: OwnFile,
  sid: Sid,
): readonly [host: string, port: string] {
  const own = config.servers.find((server) => server.sid === sid || !isDistributed);
  return [
    lines.get('clientPortAddress')?.value ?? hostIn(own?.clientAddress ?? '0.0.0.0:'),
    lines.get('clientPort')?.value ?? (own?.clientAddress === undefined ? 'none' : String(own.clientPort)),
  ];
}

function tlsSideOf(file: OwnFile, sid: Sid): string | undefined {
  const socket = tlsSocketOf(
    file,
    file.config.servers.find((server) => server.sid === sid),
  );
  return socket && `${socket.host ?? '0.0.0.0'}:${socket.port}`;
}

/**
 * In the runs, a server keeps its name and its client port, and all clients reach it. A change to the address 0.0.0.0
 * shuts no client out.
 */
function otherAddresses(change: Change): readonly string[] {
  const { before, after } = change;
  const haveHosts = !isStandalone(before.config) && !isStandalone(after.config);
  const moves = after.config.servers.flatMap(({ sid, host }) => {
    const old = before.config.servers.find((server) => server.sid === sid);
    return old && haveHosts && old.host !== host
      ? [`the move of server ${sid} from ${old.host} to ${host}`]
      : [];
  });
  const kept = sidsOf(after.ensemble).filter((sid) => sidsOf(before.ensemble).includes(sid));
  const ofClients = kept.flatMap((sid) => {
    const [oldHost, oldPort] = clientSideOf(fileOf(before, sid), sid);
    const [host, port] = clientSideOf(fileOf(after, sid), sid);
    const [oldTls, tls] = [before, after].map((version) => tlsSideOf(fileOf(version, sid), sid));
    const isInLines = [before, after].some(({ config }) =>
      config.servers.some((one) => one.secureClientAddress),
    );
    return [
      ...(isInLines && oldTls !== tls
        ? [tls === undefined ? 'the loss of the TLS port' : `the new TLS address ${tls}`]
        : []),
      ...([oldHost, '0.0.0.0'].includes(host)
        ? []
        : [`whether all clients reach the new client address ${host}`]),
      ...(oldPort === port
        ? []
        : [port === 'none' ? 'the loss of the client port' : `the new client port ${port}`]),
    ];
  });
  return [...moves, ...ofClients];
}

// ------------------------------------------------------------------------------------------------ judges

function insteadOf(key: string): Parameters<typeof hasEffect>[1] | undefined {
  const use = rowOf(key)?.use;
  return typeof use === 'object' && 'instead' in use ? use : undefined;
}

/** The line only spells out what the runs do anyway. A new class or a misspelled word is no such value. */
const isDefault: LineJudge = (line) => {
  const use = insteadOf(line.key);
  const isPlain = (value: string): boolean =>
    use?.only === undefined || !isChanged(line) || /^(true|false|yes|no)$/.test(value);
  return (
    use !== undefined &&
    valuesOf(line).every((value) => value === undefined || (!hasEffect(value, use) && isPlain(value)))
  );
};

/** The reader warns of a value that it cannot take as it is written. */
function isMisread({ key, next }: ChangedKey, { after: { warnings, deployment } }: Change): boolean {
  const here = [toProblem(placeOf(next, key), '', '')];
  const [at] = deployment ? placed(here, deployment) : here;
  return warnings.some(
    ({ file, line, cause, expected }) => !cause && expected !== '' && file === at?.file && line === at.line,
  );
}

/** All servers of a run have one value before, and one after. */
const isSimulated: LineJudge = (line, change) => {
  const [{ key, old, next }, { before, after }] = [line, change];
  if (isChanged(line) && isMisread(line, change)) return false;
  return SETTING_NAMES.some((name) => {
    const { inZooKeeper } = definitionOf(name);
    const isRun = old.config[name] === before.ensemble[name] && next.config[name] === after.ensemble[name];
    if (name === 'otherLines') return isRun && isOtherKey(key) && rowOf(key)?.use === 'simulated';
    return isRun && (zooCfgKey(inZooKeeper) ?? inZooKeeper.property) === key;
  });
};

/** The runs have the members of the first file, each with its first address. The server lines override `peerType`. */
const isOfMembers: LineJudge = (line, { after: { files } }) =>
  /^((server|group|weight)\.\d+|dynamicConfigFile|peerType|version)$/.test(line.key) &&
  !valuesOf(line).some((value) => value?.includes('|')) &&
  isDeepStrictEqual(membersOf(line.next, files), membersOf(files[0], files));

/** `movedData` and `otherAddresses` compare these for each server whose file is known. */
const isComparedByServer: LineJudge = (line, { before, after }) =>
  [...FOLDERS, 'clientPort', 'clientPortAddress'].includes(line.key) &&
  (!isChanged(line) ||
    sidsOf(after.ensemble).some(
      (sid) =>
        fileOf(after, sid) === line.next &&
        (fileOf(before, sid) === line.old || !sidsOf(before.ensemble).includes(sid)),
    ));

/** The side effects tell the words that a server loses. The probes of the runs meet the whitelist of the first one. */
const isWhitelist: LineJudge = ({ key, next }, { after }) =>
  key === '4lw.commands.whitelist' &&
  (after.setup.supervisor === undefined ||
    isDeepStrictEqual(next.fourLetterWords, after.files[0].fourLetterWords));

/** The clients of a run are few, and neither encrypt nor log in. So a run tests only what acts between servers. */
const BETWEEN_SERVERS =
  /^(sslQuorum|portUnification|fips-mode|observerMasterPort|serverCnxnFactory|(ssl\.quorum|quorum|learner|snapshot\.compression)\..+)$/;

const hadCredentials = ({ config }: OwnFile): boolean =>
  [hasTls, hasSasl].some((has) => has(pairsIn(config.otherLines)));

/** The runs have no Kerberos and no secure clients. They always have key stores, whose keys are elliptic. */
function dependsOnWhatIsNotRun({ key, next }: ChangedKey, credentials: string): boolean {
  if (key.startsWith('quorum.auth.')) return pairsIn(credentials).get('mechanism') !== 'DIGEST-MD5';
  if (key === 'fips-mode' || key === 'serverCnxnFactory')
    return keysOf(next.lines).some((other) =>
      /^(authProvider|secureClientPort|client\.portUnification)/.test(other),
    );
  if (!/^(ssl|portUnification)/.test(key)) return false;
  const hasStores = ['key', 'trust'].every((kind) => propertyOf(next, `ssl.quorum.${kind}Store.location`));
  return !hasStores || !hasTls(pairsIn(next.config.otherLines)) || key === 'ssl.quorum.ciphersuites';
}

/** Real servers get the line of the first file. A stand-in takes the place of one key store, but not of two. */
const isRunByRealServers: LineJudge = (line, { before, after, lockstep }) => {
  const { key, old, next } = line;
  if (lockstep === undefined || !BETWEEN_SERVERS.test(key)) return false;
  if (dependsOnWhatIsNotRun(line, lockstep.credentials)) return false;
  const hasOneValue = new Set(valuesOf(line).filter((value) => value !== undefined)).size === 1;
  return (
    [
      [old, before],
      [next, after],
    ] as const
  ).every(([file, { ensemble, files }]) => {
    const value = propertyOf(file, key);
    if (value === undefined) return propertyOf(files[0], key) === undefined;
    const fate = inLockstep(key, value, file.version);
    return fate === 'replaced'
      ? hasOneValue && propertyOf(next, key) !== undefined && !(isChanged(line) && hadCredentials(old))
      : fate === 'passedOn' && pairsIn(ensemble.otherLines).get(key) === value;
  });
};

const JUDGES: readonly LineJudge[] = [
  isDefault,
  isSimulated,
  isOfMembers,
  isComparedByServer,
  isWhitelist,
  isRunByRealServers,
  ...HARMLESS_LINES,
];
