/** Decides whether a known defect of Curator has caused a contradiction. In doubt, it has not. */
import { violates } from '../../checkers/rule.ts';
import { codeFailed, type Deadline, deadlineMissed, sectionOverlap } from '../../checkers/user-code/rules.ts';
import type { ClientThreads, LibraryDefect } from '../../trace/java-evidence.ts';
import type { Party } from '../../trace/party.ts';
import { type DefectId, libraryDefect } from './defects.ts';
import { isBy, isListing, type Process, requestsOf, type Scene } from './history.ts';
import { whyTwoLeaders } from './latch-signs.ts';
import {
  endedWithNullPath,
  ignoresLostSession,
  keepsTrying,
  threwForNullPath,
  whyBlocked,
  whyShared,
} from './lock-signs.ts';
import { countedTwice, leftEarly, whyWrongChildren } from './result-signs.ts';

type Threads = ClientThreads['threads'];

const ACQUIRES = /\.recipes\.locks\.(LockInternals\.attemptLock|InterProcessSemaphoreV2\.acquire)/;

export function curatorDefect(
  violation: { readonly rule: unknown },
  scene: Scene,
  threadsOf: (party: Party) => Threads,
): LibraryDefect | undefined {
  let id: DefectId | undefined;
  if (violates(violation, codeFailed)) id = whyThrown(scene.history.of(violation.facts.party), scene);
  if (violates(violation, deadlineMissed))
    id = whyLate(violation.facts, threadsOf(violation.facts.party), scene);
  if (violates(violation, sectionOverlap)) {
    const { section, first, second, allowed } = violation.facts;
    if (scene.history.processes.some((process) => ignoresLostSession(process, section, allowed)))
      return undefined;
    id = whyShared(section, [first, second], scene) ?? whyTwoLeaders(first, second, scene);
  }
  return id && libraryDefect(id);
}

/**
 * A wrong result explains a failed assertion, but no other exception. It explains none after the thread has slept or
 * waited, because the thread has then gone on to other work.
 */
function whyThrown(process: Process, scene: Scene): DefectId | undefined {
  if (process.uncaught === undefined) return undefined;
  const { thread, error, stack, isAssertion, waits } = process.uncaught;
  const requests = requestsOf(process, thread);
  if (threwForNullPath(requests, [error, ...stack].join('\n'))) return 'curator/null-path';
  if (!isAssertion) return undefined;
  const recent = requests.filter((request) => request.waits === waits);
  if (countedTwice(recent, scene)) return 'curator/counted-twice';
  if (leftEarly(recent, scene)) return 'curator/early-leave';
  const last = recent.findLast((one) => !isBy(one, 'participantForPath'));
  return last && whyWrongChildren(last, scene);
}

/** The thread that is due is stuck in a barrier or lock, has lost its task, or polls wrong children. */
function whyLate(deadline: Deadline, threads: Threads, scene: Scene): DefectId | undefined {
  // One stuck thread does not explain why no other process has met a deadline for somebody.
  if (deadline.isShared) return undefined;
  const process = scene.history.of(deadline.party);
  const swallowed = scene.swallowedBy(deadline.party);
  return dueThreads(deadline, process, threads).flatMap(({ name, state, stack }) => {
    if (ignoresTimeout(state, stack)) return 'curator/endless-enter' as const;
    const requests = requestsOf(process, name);
    if (endedWithNullPath(requests, swallowed)) return 'curator/null-path' as const;
    if (stack.some((frame) => ACQUIRES.test(frame)) || keepsTrying(requests, deadline.since))
      return whyBlocked(requests, scene) ?? [];
    const [before, last] = requests.filter((one) => one.at >= deadline.since && isListing(one)).slice(-2);
    return last !== undefined && last.path === before?.path ? (whyWrongChildren(last, scene) ?? []) : [];
  })[0];
}

/** `enter()` without a timeout calls `enter(-1, null)`, so it has two frames of that name. */
const ignoresTimeout = (state: string, stack: readonly string[]): boolean =>
  state === 'waits on a DistributedDoubleBarrier' &&
  stack.filter((frame) => frame.includes('.DistributedDoubleBarrier.enter(')).length === 1;

/**
 * The threads that have met this deadline before. At the first time, it is the thread that has set it, or that of a
 * LeaderSelector, and only if it is the newest deadline: nothing shows that an older one is about the same work.
 */
function dueThreads({ name }: Deadline, { statements }: Process, threads: Threads): Threads {
  const met = statements.filter((one) => one.name === name && one.event !== 'expected');
  if (met.length > 0) return threads.filter((one) => met.some(({ thread }) => thread === one.name));
  const setter = statements.findLast((one) => one.name === name)?.thread;
  return threads.filter((one) => {
    const isSelector = one.stack.some((frame) => frame.includes('.LeaderSelector.doWork'));
    const isOwn = (thread: string): boolean => thread === one.name || (isSelector && thread === setter);
    return statements.findLast(({ event, thread }) => event === 'expected' && isOwn(thread))?.name === name;
  });
}
