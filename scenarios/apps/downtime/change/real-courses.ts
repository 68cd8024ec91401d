/** Repeats the runs of a route on real servers. */
import { inRoundFolder } from '../../real-servers/round-folder.ts';
import { makeRound } from '../../real-servers/rounds.ts';
import { checkRealPlan, type RoundsControl } from '../real-rows.ts';
import type { Change } from './change.ts';
import { byLeader, type Course, fixedPlan, runCourse, worstOf } from './course.ts';
import type { Tried } from './rehearsal.ts';

/** Rejects with the reason of the signal, with UsageError, or with RealServersError. */
export async function withRealCourses(
  change: Change,
  tried: Tried,
  rounds: number,
  { servers, signal, onProgress }: RoundsControl,
): Promise<Tried> {
  const real: Course[] = [];
  for (const course of byLeader(tried.courses).flatMap(([, courses]) => worstOf(courses) ?? [])) {
    const run = { scenario: course.plan.name, plan: fixedPlan(course), seed: course.seed };
    checkRealPlan(run.plan, servers);
    for (let number = 1; number <= rounds; number++) {
      const options = { number, signal, onProgress: (atMs: number) => onProgress(real.length + 1, atMs) };
      const { plan } = await inRoundFolder(run.scenario, signal, (folder) =>
        makeRound(run, servers, { ...options, folder }),
      );
      real.push(await runCourse(change, { ...course, plan }, { signal }));
    }
  }
  return { ...tried, real };
}
