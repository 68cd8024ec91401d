import { z } from 'zod';
import { jsonIn } from '../../sim/kernel/errors.ts';
import { knewOnlyFirst } from './names.ts';

/**
 * The recording of a run of `zabsim serve`, as JSON lines. The first line holds the seed and the scenario, the last one
 * the fingerprint of the run. Each line in between is an input from outside, such as a client's request.
 */
const tapeHead = z.object({
  zabsimTape: z.literal(1),
  /** The version of Zabsim that has made the recording. */
  version: z.string(),
  build: z.string().optional(),
  seed: z.string(),
  /** The text of a scenario file that needs no other file. */
  scenario: z.string(),
  /** Only in the tapes of format/tape/code-tape.ts. */
  code: z
    .object({
      clients: z.array(z.string()),
      places: z.record(z.string(), z.record(z.string(), z.array(z.number()).readonly())).optional(),
    })
    .optional(),
});

/** The virtual time of a line, in µs. */
const at = z.number().int().nonnegative();
const number = z.number().int();
/** A frame, as it was received. */
const bytes = z.base64();
const text = z.string();
const ms = z.number().nonnegative();
const assertion = z.discriminatedUnion('type', [
  z.object({ type: z.literal('entered'), section: text, overlapMs: ms }),
  z.object({ type: z.literal('left'), section: text }),
  z.object({ type: z.literal('tokenUsed'), resource: text, token: number }),
  z.object({ type: z.literal('reported'), name: text, value: text, isOnce: z.literal(true).optional() }),
  z.object({ type: z.literal('expected'), name: text, withinMs: ms, isShared: z.literal(true).optional() }),
  z.object({ type: z.literal('contradicted'), check: text, because: text }),
]);
const tapeLine = z.union([
  z.tuple([at, z.literal('send'), number, bytes]),
  z.tuple([at, z.literal('connect'), number, number, bytes]),
  z.tuple([at, z.literal('close'), number]),
  /** A fault is written as in a timeline: `crash: leader, restartAfter: 3s`. */
  z.tuple([at, z.literal('fault'), z.string()]),
  z.tuple([at, z.literal('say'), text, assertion]),
  z.tuple([at, z.literal('heal')]),
  z.tuple([at, z.literal('advanced')]),
  z.tuple([at, z.literal('end'), z.string()]),
]);
export type TapeHead = z.infer<typeof tapeHead>;
export type TapeLine = z.infer<typeof tapeLine>;

/** Undefined if the line is damaged. */
export function tapeHeadIn(line: string): TapeHead | undefined {
  const head = tapeHead.safeParse(jsonIn(line)).data;
  // The scenario of a tape has no `recorded` that would tell its version.
  if (head === undefined || !knewOnlyFirst(head.version) || /^roleInOn:/m.test(head.scenario)) return head;
  return { ...head, scenario: `${head.scenario}\nroleInOn: first\n` };
}

export const tapeLineIn = (line: string): TapeLine | undefined => tapeLine.safeParse(jsonIn(line)).data;
