/** The samples of all commands, by what they need. A new option fails the test of option pairs until it's in one. */
import type { CommandSample } from './sample.ts';
import { CHECK, CHECK_KEYS } from './samples/check.ts';
import { DOWNTIME } from './samples/downtime.ts';
import { DOCTOR, WHY } from './samples/explain.ts';
import { FUZZ, FUZZ_ONLY, FUZZ_RESUME, FUZZ_RESUME_STRICT, MERGE } from './samples/fuzz.ts';
import { HUNT, REPLAY_PROGRAM } from './samples/hunt.ts';
import {
  DOCTOR_REAL,
  FUZZ_REAL,
  FUZZ_REAL_TIME,
  INIT,
  REPLAY_REAL,
  RUN_REAL,
  VIEW_REAL,
} from './samples/java.ts';
import {
  DOCTOR_JAVA,
  FUZZ_JAVA,
  REPLAY_JAVA,
  RUN_JAVA,
  RUN_JAVA_REAL,
  VIEW_JAVA,
} from './samples/java-clients.ts';
import { FUZZ_QUEUE, FUZZ_QUEUE_RESUME, WORKER } from './samples/queue.ts';
import { HISTORY, LOGS, NOTES } from './samples/real-world.ts';
import { REPLAY, RUN, RUN_COMPARISON, RUN_SWARM, RUN_WATCH } from './samples/run.ts';
import { CONTROL, SERVE } from './samples/serve.ts';
import { VIEW, VIEW_WATCH } from './samples/view.ts';

/** The commands that `.ci/run` pairs. They're quick, because they don't simulate anything. */
export const QUICK_SAMPLES: readonly CommandSample[] = [VIEW, CHECK];

/** These commands make runs, or start processes or servers. The project `addons` tests them. */
export const SLOW_SAMPLES: readonly CommandSample[] = [
  ...[VIEW_WATCH, CHECK_KEYS, SERVE, REPLAY, RUN, RUN_COMPARISON, RUN_SWARM, RUN_WATCH],
  ...[WHY, DOCTOR, HISTORY, NOTES, LOGS, DOWNTIME],
  ...[FUZZ, FUZZ_ONLY, FUZZ_RESUME, FUZZ_RESUME_STRICT, MERGE],
  ...[CONTROL, HUNT, REPLAY_PROGRAM],
];

/** The project `queue` tests these. */
export const QUEUE_SAMPLES: readonly CommandSample[] = [FUZZ_QUEUE, FUZZ_QUEUE_RESUME, WORKER];

/** The project `real` tests these. */
export const JAVA_SAMPLES: readonly CommandSample[] = [
  ...[RUN_REAL, REPLAY_REAL, VIEW_REAL, DOCTOR_REAL, FUZZ_REAL, FUZZ_REAL_TIME, INIT],
  ...[RUN_JAVA, RUN_JAVA_REAL, REPLAY_JAVA, VIEW_JAVA, DOCTOR_JAVA, FUZZ_JAVA],
];

export const ALL_SAMPLES = [...QUICK_SAMPLES, ...SLOW_SAMPLES, ...QUEUE_SAMPLES, ...JAVA_SAMPLES];
