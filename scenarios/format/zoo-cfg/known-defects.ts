/** Finds the known defects of a release that the settings of a zoo.cfg can trigger. */
import type { ServerSpec } from '../../../protocol/config.ts';
import {
  behavioursWith,
  factsOf,
  fixedIn,
  releaseOf,
  versionsWith,
} from '../../../protocol/release/release.ts';
import { MAX_PURGE_INTERVAL_MS, purgeIntervalOn } from '../../../protocol/storage/purge-task.ts';
import { duration, listed } from '../../../sim/kernel/numbers.ts';
import { type Problem, toProblem } from '../../io/problem.ts';
import { failing } from './objections.ts';
import { type OwnFile, placeOf, propertyOf } from './own-file.ts';
import { PURGE_KEY } from './purge-interval.ts';

interface Condition {
  readonly issues: readonly string[];
  /** The condition in words. The warning begins with `with ${text}`. */
  readonly text: string;
  /** The key of the line that meets the condition. Undefined if the file does not meet it. */
  readonly keyIn: (file: OwnFile) => string | undefined;
  /** The defects keep a server from serving even if no fault or race occurs. */
  readonly stopsServer?: true;
  /** A standalone server has these defects too. */
  readonly isOfAnyServer?: true;
  /** A warning that says what the defect does with this very file, in place of the general one. */
  readonly warningFor?: (file: OwnFile) => Problem;
}

const isOn = (file: OwnFile, key: string): boolean => propertyOf(file, key)?.toLowerCase() === 'true';
const isObserver = ({ learnerType }: ServerSpec): boolean => learnerType === 'OBSERVER';

const withKey = (key: string, holds: (file: OwnFile) => boolean) => (file: OwnFile) =>
  holds(file) ? key : undefined;

const withMember = (holds: (member: ServerSpec, file: OwnFile) => boolean) => (file: OwnFile) => {
  const member = file.config.servers.find((one) => holds(one, file));
  return member && `server.${member.sid}`;
};

export const NETTY_DEFECT = 'ZOOKEEPER-3988';

const hasNetty = (file: OwnFile): boolean =>
  propertyOf(file, 'serverCnxnFactory')?.endsWith('.NettyServerCnxnFactory') === true;

/**
 * Whether NETTY_DEFECT applies. NettyServerCnxnFactory.CnxnChannelHandler.channelActive uses the ZooKeeperServer, which
 * a member has only while it serves. In read-only mode, it has a ZooKeeperServer even without a quorum.
 */
export const dropsWithoutQuorum = (file: OwnFile): boolean =>
  file.isDistributed &&
  hasNetty(file) &&
  !file.config.readOnlyModeEnabled &&
  versionsWith(NETTY_DEFECT).includes(file.version);

/** With a higher server id, 3.5.3 mistakes the ids of the server's sessions for the markers of TTL znodes. */
const MAX_PLAIN_ID = 127;
const NO_FORWARDING = 'forward_learner_requests_to_commit_processor_disabled';

const PURGE_DEFECT = 'ZABSIM-60';

function overflowWarning(file: OwnFile): Problem {
  const { version, config, lines } = file;
  const intervalMs = purgeIntervalOn(releaseOf(version), config.purgeInterval);
  const does = intervalMs === 0 ? 'never purges' : `purges every ${duration(intervalMs)}`;
  const setting = lines.has(PURGE_KEY) ? `${PURGE_KEY}=${lines.get(PURGE_KEY)?.value}` : `this ${PURGE_KEY}`;
  const message = `with ${setting}, ${version} ${does}, because the interval in milliseconds overflows an int (${PURGE_DEFECT})`;
  const warning = toProblem(placeOf(file, PURGE_KEY), message, 'at most 596 hours, or `24d`');
  return intervalMs === 0 ? { ...warning, cause: 'noPurge' } : warning;
}

/** ZOOKEEPER-2164 is in risks.ts, because it needs the files of all servers. */
const CONDITIONS: readonly Condition[] = [
  {
    issues: ['ZABSIM-28'],
    text: 'snapSizeLimitInKb=0',
    keyIn: withKey('snapSizeLimitInKb', ({ config }) => config.snapSizeLimit === 0),
    stopsServer: true,
    isOfAnyServer: true,
  },
  {
    issues: ['ZOOKEEPER-4886'],
    text: 'quorum SASL and an observer whose id is below that of a voter',
    keyIn: withMember(
      (one, file) =>
        isObserver(one) &&
        ['enableSasl', 'serverRequireSasl'].every((key) => isOn(file, `quorum.auth.${key}`)) &&
        file.config.servers.some((other) => !isObserver(other) && other.sid > one.sid),
    ),
    stopsServer: true,
  },
  {
    issues: [PURGE_DEFECT],
    text: 'a long purge interval',
    keyIn: withKey(PURGE_KEY, ({ config }) => config.purgeInterval > MAX_PURGE_INTERVAL_MS),
    isOfAnyServer: true,
    warningFor: overflowWarning,
  },
  { issues: [NETTY_DEFECT], text: 'Netty', keyIn: withKey('serverCnxnFactory', hasNetty) },
  {
    issues: ['ZOOKEEPER-3644'],
    text: 'snapshot.trust.empty',
    keyIn: withKey('snapshot.trust.empty', ({ config }) => config.trustEmptySnapshot),
    isOfAnyServer: true,
  },
  {
    issues: ['ZOOKEEPER-3781'],
    text: 'snapshot.trust.empty',
    keyIn: withKey('snapshot.trust.empty', ({ config }) => config.trustEmptySnapshot),
  },
  {
    issues: ['ZOOKEEPER-3863', 'ZABSIM-29'],
    text: 'the read-only mode',
    keyIn: withKey('readonlymode.enabled', ({ config }) => config.readOnlyModeEnabled),
  },
  {
    issues: ['ZOOKEEPER-2725', 'ZOOKEEPER-3471', 'ZABSIM-35', 'ZABSIM-41'],
    text: 'local sessions',
    keyIn: withKey('localSessionsEnabled', ({ config }) => config.localSessionsEnabled),
  },
  {
    issues: ['ZABSIM-46', 'ZABSIM-47'],
    text: 'observerMasterPort',
    keyIn: withKey(
      'observerMasterPort',
      ({ lines, config }) => lines.has('observerMasterPort') && config.servers.some(isObserver),
    ),
  },
  {
    issues: ['ZABSIM-6'],
    text: NO_FORWARDING,
    keyIn: withKey(NO_FORWARDING, (file) => isOn(file, NO_FORWARDING)),
  },
  {
    issues: ['ZOOKEEPER-1294', 'ZOOKEEPER-1551', 'ZOOKEEPER-2959'],
    text: 'observers',
    keyIn: withMember(isObserver),
  },
  {
    issues: ['ZOOKEEPER-2901'],
    text: `an id above ${MAX_PLAIN_ID}`,
    keyIn: withMember(({ sid }) => sid > MAX_PLAIN_ID),
  },
  {
    issues: ['ZOOKEEPER-479', 'ZOOKEEPER-491'],
    text: 'a weight of 0',
    keyIn: ({ lines }) =>
      [...lines].find(([key, { value }]) => key.startsWith('weight.') && value === '0')?.[0],
  },
  {
    issues: ['ZOOKEEPER-1877'],
    text: 'skipACL',
    keyIn: withKey('skipACL', ({ config }) => config.skipACL),
    isOfAnyServer: true,
  },
];

export interface ShownDefects {
  readonly issues: readonly string[];
  /** The warning has a cause if the defects do harm without any fault: `defect` if they keep a server from serving. */
  readonly warning: Problem;
}

/** Each condition is named once, at the first file that has it. */
export const defectsShownBy = (files: readonly OwnFile[]): readonly ShownDefects[] =>
  CONDITIONS.flatMap((condition) => files.flatMap((file) => shownBy(file, condition)).slice(0, 1));

function shownBy(file: OwnFile, condition: Condition): readonly ShownDefects[] {
  const key = file.isDistributed || condition.isOfAnyServer ? condition.keyIn(file) : undefined;
  if (key === undefined) return [];
  const issues = condition.issues.filter((issue) => versionsWith(issue).includes(file.version));
  if (issues.length === 0) return [];
  const warning = condition.warningFor?.(file) ?? defectWarning(issues, condition.text, file, key);
  const stopping = failing(issues.join('+'), { ...warning, cause: 'defect' });
  return [{ issues, warning: condition.stopsServer ? stopping : warning }];
}

/** A warning about known defects. One defect is described; several are only named, as `zabsim history` has each. */
export function defectWarning(
  issues: readonly string[],
  condition: string,
  file: OwnFile,
  key: string,
): Problem {
  const [first = '', second] = issues;
  const names = issues.map((issue) => {
    const [fixed] = fixedIn(issue, file.version);
    return fixed === undefined ? issue : `${issue} (fixed in ${fixed})`;
  });
  const has = `with ${condition}, ${file.version} has the known defect${second ? 's' : ''} ${listed(names)}`;
  const details = second ? [] : [behavioursWith(first)[0]?.does, factsOf(first).workaround];
  const lines = [
    `${has}; see \`zabsim history ${first}\``,
    ...details.flatMap((text) => (text ? `  ${text}` : [])),
  ];
  return toProblem(placeOf(file, key), lines.join('\n'), '');
}
