import type { Rule } from '../../../../sim/checkers/rule.ts';
import * as atomicity from '../../../../sim/checkers/promises/atomicity.rules.ts';
import * as committedLogsAgree from '../../../../sim/checkers/promises/committed-logs-agree.rules.ts';
import * as crashRecovery from '../../../../sim/checkers/promises/crash-recovery.rules.ts';
import * as legalPackets from '../../../../sim/checkers/promises/legal-packets.rules.ts';
import * as linearizableWrites from '../../../../sim/checkers/promises/linearizable-writes.rules.ts';
import * as liveness from '../../../../sim/checkers/recovery/liveness.rules.ts';
import * as majorityServes from '../../../../sim/checkers/recovery/majority-serves.rules.ts';
import * as nothingCommittedLost from '../../../../sim/checkers/promises/nothing-committed-lost.rules.ts';
import * as nothingGivenUp from '../../../../sim/checkers/limits/nothing-given-up.rules.ts';
import * as sessionLimits from '../../../../sim/checkers/limits/sessions.rules.ts';
import * as silentPeers from '../../../../sim/checkers/limits/silent-peers.rules.ts';
import * as oneLeaderPerEpoch from '../../../../sim/checkers/promises/one-leader-per-epoch.rules.ts';
import * as quorumCommits from '../../../../sim/checkers/promises/quorum-commits.rules.ts';
import * as requestsAnswered from '../../../../sim/checkers/promises/requests-answered.rules.ts';
import * as serversEqual from '../../../../sim/checkers/recovery/servers-equal.rules.ts';
import * as sessionReads from '../../../../sim/checkers/promises/session-reads.rules.ts';
import * as sessionsAndEphemerals from '../../../../sim/checkers/promises/sessions-and-ephemerals.rules.ts';
import * as legalPacketsSteps from '../../../../sim/checkers/conformance/legal-packets.rules.ts';
import * as livenessSteps from '../../../../sim/checkers/conformance/liveness.rules.ts';
import * as oneLeaderPerEpochSteps from '../../../../sim/checkers/conformance/one-leader-per-epoch.rules.ts';
import * as quorumCommitsSteps from '../../../../sim/checkers/conformance/quorum-commits.rules.ts';
import * as sessionsSteps from '../../../../sim/checkers/conformance/sessions-and-ephemerals.rules.ts';
import * as watchesSteps from '../../../../sim/checkers/conformance/watches.rules.ts';
import * as syncedReads from '../../../../sim/checkers/promises/synced-reads.rules.ts';
import * as watches from '../../../../sim/checkers/promises/watches.rules.ts';
import * as differences from '../../../../sim/checkers/state/model/differences.ts';
import * as stateDifferences from '../../../../sim/checkers/state/model/state-differences.ts';
import * as userCode from '../../../../sim/checkers/user-code/rules.ts';

const rulesIn = (module: object): readonly Rule[] =>
  Object.values(module).filter((value: unknown): value is Rule => typeof value === 'object');

/** The rules of each promise of ZooKeeper, by the name of that promise. */
export const RULES_BY_PROMISE: ReadonlyMap<string, readonly Rule[]> = new Map(
  Object.entries({
    atomicity,
    'committed-logs-agree': committedLogsAgree,
    'crash-recovery': crashRecovery,
    'legal-packets': legalPackets,
    'linearizable-writes': linearizableWrites,
    liveness,
    'majority-serves': majorityServes,
    'nothing-committed-lost': nothingCommittedLost,
    'nothing-given-up': nothingGivenUp,
    'one-leader-per-epoch': oneLeaderPerEpoch,
    'quorum-commits': quorumCommits,
    'requests-answered': requestsAnswered,
    'servers-equal': { ...serversEqual, ...silentPeers },
    'session-reads': sessionReads,
    'sessions-and-ephemerals': { ...sessionsAndEphemerals, ...sessionLimits },
    'synced-reads': syncedReads,
    watches,
  }).map(([promise, module]) => [promise, rulesIn(module)]),
);

/** The rules that these promises have in addition with `steps: judged`. */
export const STEP_RULES_BY_PROMISE: ReadonlyMap<string, readonly Rule[]> = new Map(
  Object.entries({
    'legal-packets': legalPacketsSteps,
    liveness: livenessSteps,
    'one-leader-per-epoch': oneLeaderPerEpochSteps,
    'quorum-commits': quorumCommitsSteps,
    'sessions-and-ephemerals': sessionsSteps,
    watches: watchesSteps,
  }).map(([promise, module]) => [promise, rulesIn(module)]),
);

export const USER_CODE_RULES = rulesIn(userCode);

export const ALL_RULES: readonly Rule[] = [
  ...RULES_BY_PROMISE.values(),
  ...STEP_RULES_BY_PROMISE.values(),
  rulesIn(differences),
  rulesIn(stateDifferences),
  USER_CODE_RULES,
].flat();
