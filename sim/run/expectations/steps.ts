/** Reports the steps of clients (the activities under `does`) that never took effect, as is done for faults. */
import type { RequestBody } from '../../../protocol/client-packets.ts';
import { ErrorCode, errorName } from '../../../protocol/errors.ts';
import { counted, duration } from '../../kernel/numbers.ts';
import type { Activity } from '../../model/plan/client-plan.ts';
import { definitionOf, kindOf, OPERATION_KINDS } from '../../model/catalogues/operations.ts';
import type { Expectation, RunPlan } from '../../model/plan/plan.ts';
import { repeatedStepName, singleStepName, stepText } from '../../model/plan/steps.ts';
import { errorOfAnswer, hasReply, outcomeOfAnswer } from '../../model/trace/answers.ts';
import { type Decision, held, notTested, type PartOutcome } from '../../model/trace/outcome.ts';
import type { Processes } from '../../world/process/processes.ts';
import { SimulatedClient } from '../../world/process/simulated-client.ts';
import { clientIndex, type Party } from '../../model/trace/party.ts';
import { expectationKind } from '../../model/expectations/catalogue.ts';
import type { EndedRequest, RunObserver } from '../../model/expectations/run-observer.ts';
import { hasResult, lackedSession } from '../../model/expectations/requests.ts';
import { Conflicts } from './conflicts.ts';

/** Tells which activity of a client has made a request, if that activity does not repeat. */
export type StepOf = (party: Party, body: RequestBody) => Activity | undefined;

export const stepsIn =
  ({ clients }: Processes): StepOf =>
  (party, body) => {
    const client = clients[clientIndex(party)];
    return client instanceof SimulatedClient ? client.singleSteps?.get(body) : undefined;
  };

interface Step {
  readonly client: string;
  readonly activity: Activity;
  /** A step that runs in each session of the client has several requests. */
  readonly requests: EndedRequest[];
}

export interface JudgedSteps {
  readonly steps: readonly PartOutcome[];
  /** How many single writes were refused as the scenario intends, such as a create of a znode that's already there. */
  readonly needlessWrites: number;
}

/** Returns a function that gives the steps' outcomes after the run. Equal steps of several clients get one outcome. */
export function watchSteps(plan: RunPlan, run: RunObserver, stepOf: StepOf): () => JudgedSteps {
  const expectationsOf = byClient(plan.expectations);
  const conflicts = new Conflicts(plan, run);
  const repeated = new RepeatedSteps(conflicts);
  const groups = new Map<string, Step[]>();
  const ofClients = plan.clients.map(({ name, activities, code }) => {
    const single = code === undefined ? activities.filter(({ repeat }) => repeat.kind === 'once') : [];
    const steps = new Map(
      single.map((activity): [Activity, Step] => [activity, { client: name, activity, requests: [] }]),
    );
    for (const [activity, step] of steps) groups.getOrInsertComputed(stepText(activity), () => []).push(step);
    return steps;
  });
  plan.clients.forEach(({ name, activities, code }, index) => {
    if (activities.length === 0 || code !== undefined) return;
    const expectations = expectationsOf(name);
    run.onRequest(name, (request) => {
      const activity = stepOf(request.party, request.body);
      if (activity === undefined) repeated.add(request, expectations);
      else ofClients[index]?.get(activity)?.requests.push(request);
    });
  });
  return () => ({
    steps: [
      ...[...groups].map(([text, steps]) => partOf(text, steps, expectationsOf, conflicts)),
      ...repeated.parts,
    ],
    needlessWrites: [...groups.values()]
      .flatMap((steps) => steps.flatMap(({ requests }) => requests))
      .filter((request) => kindOf(request.body) === 'writes' && hasResult('failed', request))
      .filter((request) => isDone(request) || conflicts.isSettled(request)).length,
  });
}

const WORDS = new Map(
  OPERATION_KINDS.map(definitionOf).flatMap(({ word, requests }) => requests.map((op) => [op, word])),
);

/** The word that a scenario has for the request. */
const wordOf = ({ op }: RequestBody): string => WORDS.get(op) ?? op;

/** Judges the steps that repeat. Refusals are normal, so a step is "not tested" only if it was refused every time. */
class RepeatedSteps {
  readonly #decisions = new Map<string, Decision>();
  readonly #conflicts: Conflicts;

  constructor(conflicts: Conflicts) {
    this.#conflicts = conflicts;
  }

  add(request: EndedRequest, expectations: readonly Expectation[]): void {
    const { body, answer, atEnd } = request;
    if (answer === undefined || atEnd === 'stuck') return;
    if (!hasReply(answer)) return;
    const name = repeatedStepName(wordOf(body), 'path' in body ? body.path : undefined);
    if (this.#decisions.get(name)?.outcome === 'held') return;
    // A client that waits for a lock gets NODEEXISTS again and again.
    const isUseful =
      answer.err === ErrorCode.NODEEXISTS ||
      isAccepted(request, expectations) ||
      this.#conflicts.isSettled(request);
    this.#decisions.set(name, isUseful ? accepted(request) : refused(request));
  }

  get parts(): readonly PartOutcome[] {
    return [...this.#decisions].map(([name, decision]) => ({ kind: 'clients', name, ...decision }));
  }
}

type ExpectationsOf = (client: string) => readonly Expectation[];

function byClient(expectations: readonly Expectation[]): ExpectationsOf {
  const lists = new Map<string | undefined, Expectation[]>();
  const listOf = (client: string | undefined): Expectation[] => lists.getOrInsertComputed(client, () => []);
  for (const one of expectations) listOf('client' in one ? one.client : undefined).push(one);
  return (client) => [...listOf(undefined), ...listOf(client)];
}

function partOf(
  text: string,
  steps: readonly Step[],
  expectationsOf: ExpectationsOf,
  conflicts: Conflicts,
): PartOutcome {
  const clients = steps.map(({ client }) => client);
  const part = { kind: 'clients', name: singleStepName(text, clients) } as const;
  // Clients that do the same thing at the same time are meant to race, so it's enough that one of them wins.
  const hasWinner = steps.some(({ requests }) => requests.some(isDone));
  const fates = steps.map((step) =>
    fateOf(
      step,
      (request) =>
        isAccepted(request, expectationsOf(step.client)) ||
        (hasWinner && conflicts.cameSecond(request)) ||
        conflicts.isSettled(request) ||
        conflicts.isPrecaution(request),
    ),
  );
  const missing = fates.find((fate) => fate?.outcome === 'notTested');
  if (missing !== undefined) return { ...part, ...missing };
  const [first, ...others] = fates.filter((fate) => fate !== undefined);
  if (first === undefined) return { ...part, ...notTested('its outcome is unknown'), remark: true };
  if (others.length === 0) return { ...part, ...first };
  const count = others.length + 1;
  return { ...part, ...held(`it was answered ${counted(count, 'time')}`, { count }) };
}

/** Judges one step. Undefined if it may have taken effect without its client knowing, which many scenarios intend. */
function fateOf(
  { activity, requests }: Step,
  counts: (request: EndedRequest) => boolean,
): Decision | undefined {
  const last = requests.at(-1);
  if (last === undefined)
    return notTested(
      activity.waitsForSession === true ? 'its client never got a session' : 'its client never came to it',
    );
  const done = requests.find(counts);
  if (done !== undefined) return accepted(done);
  if (last.atEnd === 'stuck') return notTested('it had no answer when the scenario ended');
  if (requests.some(mayHaveHappened)) return undefined;
  if (lackedSession(last) && activity.waitsForSession !== true && hasResult('CONNECTIONLOSS', last))
    return notTested(`${endingOf(last)} before its client had a session; leave out \`at\` to wait for one`);
  return refused(last);
}

const isAccepted = (request: EndedRequest, expectations: readonly Expectation[]): boolean =>
  isDone(request) ||
  expectations.some((wanted) => expectationKind(wanted.kind).reckonsWith?.(wanted, request));

const accepted = (request: EndedRequest): Decision =>
  held(`${endingOf(request)} at ${duration(request.atMs)}`, { count: 1, atMs: request.atMs });

const refused = (request: EndedRequest): Decision =>
  notTested(`${endingOf(request)}; if that is meant, expect \`answers: ${resultOf(request)}\``);

const resultOf = ({ answer }: EndedRequest): string =>
  answer === undefined ? 'unknown' : errorName(errorOfAnswer(answer));
const endingOf = (request: EndedRequest): string => `it ended with ${resultOf(request)}`;

/**
 * Whether this creates an empty persistent znode. Several clients often create such a parent, so NODEEXISTS is fine.
 */
function createsParent(body: RequestBody): boolean {
  return 'flags' in body && body.flags === 0 && body.data === null;
}

/** Whether the request has achieved its aim. NONODE is a normal answer to `exists`. */
function isDone({ body, answer, atEnd }: EndedRequest): boolean {
  if (answer === undefined || atEnd === 'stuck') return false;
  if (answer.err === ErrorCode.NONODE) return body.op === 'exists';
  if (answer.err === ErrorCode.NODEEXISTS) return createsParent(body);
  return outcomeOfAnswer(answer) === 'ok';
}

function mayHaveHappened({ answer }: EndedRequest): boolean {
  if (answer === undefined) return true;
  return answer.sent && outcomeOfAnswer(answer) === 'unknown';
}
