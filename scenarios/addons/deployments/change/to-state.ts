/** The lines of a statement with which a change would pass, or would at least be decided. */
import { BY_HAND } from '../../../downtime/plans.ts';
import { exceptionLines, objectionOf } from '../../../format/zoo-cfg/objections.ts';
import { type ProcedureRun, figuresOf, isAcceptable } from './procedure-run.ts';
import { nameOfChange } from './gaps.ts';
import { graveRisk, risksOf } from './new-warnings.ts';
import { serviceBlockers } from './no-service.ts';
import { GATE_WORDS, isParallel, KUBERNETES_WORDS, makesPause } from './platform/kubernetes-releases.ts';
import { allRuns, type Rehearsal, verdictOf } from './rehearsal.ts';
import type { Procedure } from './procedures.ts';

export function linesToState(rehearsal: Rehearsal): readonly string[] {
  const { change, given, offered, words, needsReview, failingClusters = [] } = rehearsal;
  const verdict = verdictOf(rehearsal);
  if (rehearsal.isInterrupted) return [];
  if (verdict === 'safe' || rehearsal.mistakes.length + rehearsal.hurdles.length > 0) return [];
  if (!rehearsal.isIdle && serviceBlockers(change).length > 0) return [];
  const review = `reviewed: ${nameOfChange(change)} # only for these two files: you have checked the rest yourself`;
  const isOpen = change.untold === undefined && (needsReview || risksOf(change).length > 0);
  const isWide = verdict === 'unknown' && risksOf(change).some(({ cause }) => cause === 'wideRollout');
  const grave = graveRisk(change);
  const needsRelease =
    offered?.procedure.id === 'minReady' && isParallel(change.after.setup) && !makesPause(change.statement);
  return [
    ...(offered ? wordsOfProcedure(offered.procedure) : []),
    ...(needsRelease ? [KUBERNETES_WORDS] : []),
    ...wordsOfOutage(allRuns(offered ?? given)),
    ...words,
    ...exceptionLines({
      accepts: [...rehearsal.toAccept, ...(grave ? [objectionOf(grave)?.name ?? grave.cause ?? ''] : [])],
    }),
    ...failingClusters.map(({ cluster }) => cluster.words),
    ...(isWide && failingClusters.every(({ cluster }) => cluster.words !== GATE_WORDS) ? [GATE_WORDS] : []),
    ...(verdict === 'unknown' && isOpen ? [review] : []),
  ];
}

/** A longer pause of a StatefulSet stands in its own file. */
function wordsOfProcedure({ id, steps }: Procedure): readonly string[] {
  if (id === 'minReady') return [];
  const pauseMs = Math.max(...steps.map(({ pace }) => pace.minReadyMs));
  return [
    `restarts: ${id === 'allAtOnce' ? 'allAtOnce' : 'leaderLast'}`,
    ...(pauseMs > BY_HAND.minReadyMs ? [`pause: ${pauseMs / 1000}s`] : []),
  ];
}

function wordsOfOutage(runs: readonly ProcedureRun[]): readonly string[] {
  const { troubles, everybodyMs } = figuresOf(runs);
  if (troubles.length === 0 || !troubles.every(isAcceptable)) return [];
  return [
    ...(troubles.some((one) => one !== 'endedSessions') ? [`outage: ${Math.ceil(everybodyMs / 1000)}s`] : []),
    ...(troubles.includes('endedSessions') ? ['sessionsMayEnd: true'] : []),
  ];
}
