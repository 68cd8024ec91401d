import { readFileSync } from 'node:fs';
import type { Rule } from '../../../../sim/checkers/rule.ts';
import * as atomicity from '../../../../sim/checkers/rules/atomicity.ts';
import * as committedLogsAgree from '../../../../sim/checkers/rules/committed-logs-agree.ts';
import * as crashRecovery from '../../../../sim/checkers/rules/crash-recovery.ts';
import * as legalPackets from '../../../../sim/checkers/rules/legal-packets.ts';
import * as linearizableWrites from '../../../../sim/checkers/rules/linearizable-writes.ts';
import * as liveness from '../../../../sim/checkers/rules/liveness.ts';
import * as nothingCommittedLost from '../../../../sim/checkers/rules/nothing-committed-lost.ts';
import * as nothingGivenUp from '../../../../sim/checkers/rules/nothing-given-up.ts';
import * as oneLeaderPerEpoch from '../../../../sim/checkers/rules/one-leader-per-epoch.ts';
import * as quorumCommits from '../../../../sim/checkers/rules/quorum-commits.ts';
import * as requestsAnswered from '../../../../sim/checkers/rules/requests-answered.ts';
import * as serversEqual from '../../../../sim/checkers/rules/servers-equal.ts';
import * as sessionReads from '../../../../sim/checkers/rules/session-reads.ts';
import * as sessionsAndEphemerals from '../../../../sim/checkers/rules/sessions-and-ephemerals.ts';
import * as legalPacketsSteps from '../../../../sim/checkers/rules/steps/legal-packets.ts';
import * as livenessSteps from '../../../../sim/checkers/rules/steps/liveness.ts';
import * as oneLeaderPerEpochSteps from '../../../../sim/checkers/rules/steps/one-leader-per-epoch.ts';
import * as quorumCommitsSteps from '../../../../sim/checkers/rules/steps/quorum-commits.ts';
import * as sessionsSteps from '../../../../sim/checkers/rules/steps/sessions-and-ephemerals.ts';
import * as watchesSteps from '../../../../sim/checkers/rules/steps/watches.ts';
import * as syncedReads from '../../../../sim/checkers/rules/synced-reads.ts';
import * as watches from '../../../../sim/checkers/rules/watches.ts';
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
    'nothing-committed-lost': nothingCommittedLost,
    'nothing-given-up': nothingGivenUp,
    'one-leader-per-epoch': oneLeaderPerEpoch,
    'quorum-commits': quorumCommits,
    'requests-answered': requestsAnswered,
    'servers-equal': serversEqual,
    'session-reads': sessionReads,
    'sessions-and-ephemerals': sessionsAndEphemerals,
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

interface StoredEvidence {
  readonly promise: string;
  readonly evidence: readonly string[];
  readonly shape: string;
}

/** Evidence in the words of Zabsim 0.1.0, with its shape in this version. The words must never be updated. */
export const STORED_EVIDENCE: readonly StoredEvidence[] = readFileSync(
  'test/testdata/stored-evidence.jsonl',
  'utf8',
)
  .trim()
  .split('\n')
  .map((line) => JSON.parse(line) as StoredEvidence);
