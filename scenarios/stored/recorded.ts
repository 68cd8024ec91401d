import { z } from 'zod';

/** The key `recorded` of a failure file. The token with which a log names a failed run has the same fields. */
export const recordedRun = z.strictObject({
  seed: z.string({ error: 'a seed, in quotes' }),
  promise: z.string({ error: 'the name of a promise' }),
  rule: z.string().optional().describe('The rule of that promise, or a hash of the missed expectation.'),
  struck: z.array(z.string()).optional().describe('A hash of each fault that has struck in the run.'),
  version: z.string(),
  build: z.string().optional().describe('The build of Zabsim. Only the same one must give the same run.'),
  fingerprint: z.string().regex(/^[0-9a-f]{16}$/, { error: '16 hexadecimal digits' }),
  test: z.string().optional().describe('The command that runs the test whose code the clients had.'),
  around: z
    .strictObject({ scenario: z.string(), config: z.string().optional(), ownFaults: z.int().min(0) })
    .optional()
    .describe(
      'The scenario to which a campaign has added faults, and how many entries of the timeline are its own.',
    ),
  real: z
    .strictObject({
      zookeeper: z.string(),
      jars: z.string(),
      jdk: z.string(),
      properties: z.array(z.string()).optional(),
    })
    .optional()
    .describe(
      'The real servers of the run: their release, the hash of their classes, their JDK, and the values of --property.',
    ),
  java: z
    .strictObject({ classes: z.string(), jdk: z.string() })
    .optional()
    .describe('The Java clients of the run: the hash of their classes, and their JDK.'),
});
