import { JUDGED_BY } from '../judge/checkers/promise-names.ts';
import { refuseUnknownOptions } from '../kernel/nearest-word.ts';
import { inspect } from 'node:util';
import type { Intent } from '../model/trace/outcome.ts';
import type { CodeEvent, EventOf } from '../model/trace/trace-events.ts';
import type { CodeProcess } from './runtime/code-process.ts';
import { recordCall } from './runtime/source-locations.ts';
import { type Time, toMilliseconds } from './time.ts';

/**
 * The second argument of a client function. The first argument is its ZooKeeper client.
 *
 * Users write contexts of their own, to run the same function in production. So a member that is added later must not
 * be required there. But code that calls it must not have to check for `undefined` either, and only an optional member
 * of the type `any` allows both. `Partial` still gives types to the parameters in a context that has such a member.
 */
export type ClientContext = Omit<SimulatedContext, AddedLater> &
  Partial<Pick<SimulatedContext, AddedLater>> &
  Partial<Record<AddedLater, any>>;

type AddedLater = 'alwaysWithin' | 'group' | 'needsNoRival' | 'mayBeShort' | 'mayCatch';

/** The context that Zabsim gives to a client. It has all members. */
export interface SimulatedContext {
  /** The name of the client. */
  readonly name: string;
  /** The client's servers, such as `zk1:2181,zk2:2181`. Code with its own library needs this string. */
  readonly connectString: string;
  /** Returns a `Promise` that resolves after this virtual time. */
  readonly sleep: (time: Time) => Promise<void>;
  /**
   * Enters a critical section. `mutual-exclusion` checks that only one client is in it at a time. `overlap` is how long
   * two clients may both be in the section, because a leader learns only after a delay that it was replaced.
   * `reentrant` says what it means if this process is in the section already: with `true` the holder enters again.
   * Otherwise another task has entered, which breaks the check.
   */
  readonly enter: (
    section: string,
    options?: { readonly overlap?: Time; readonly reentrant?: boolean },
  ) => void;
  /** Leaves a critical section that the client has entered. */
  readonly leave: (section: string) => void;
  /** Records that a resource has accepted this fencing token. `rising-tokens` checks that its tokens only rise. */
  readonly useToken: (resource: string, token: number) => void;
  /**
   * Records that `name` has happened. This meets a deadline of that name, and your own checks can read the optional
   * `value`, which must be serializable as JSON.
   */
  readonly report: (name: string, value?: unknown) => void;
  /**
   * Sets a deadline: this client must report `name`, or enter a section of that name, within this time. `deadlines-met`
   * checks the deadline. The time starts again after each fault.
   */
  readonly within: (time: Time, name: string) => void;
  /**
   * Like `within`, but any client may meet the deadline, also by being in the section already. The deadline outlives
   * the process that has set it.
   */
  readonly somebodyWithin: (time: Time, name: string) => void;
  /** Like `within`, but the time also runs during faults, unless this process is paused. Use it to test a timeout. */
  readonly alwaysWithin: (time: Time, name: string) => void;
  /** Makes a report, and `only-once` checks that no client calls `once` with this name and value again. */
  readonly once: (name: string, value: string | number) => void;
  /**
   * Declares that waiting forever for this znode or its descendants is not a hang, which would fail `code-progresses`.
   * The default path is `/`.
   */
  readonly mayWait: (path?: string) => void;
  /**
   * Says that the sections, resources or deadlines that match a pattern such as `job-*` are tested together. If two
   * clients compete for one of these sections, all of them count as tested.
   */
  readonly group: (names: string) => void;
  /** Lets the sections or resources that match a pattern such as `*-cache` pass with only one client. */
  readonly needsNoRival: (names: string) => void;
  /** Says that the work in sections that match a pattern such as `job-*` is always short, and isn't to be stretched. */
  readonly mayBeShort: (names: string) => void;
  /**
   * Says that this client validates input with assertions, and may catch their errors. This covers the assertions in a
   * file such as `src/parse.js`, or those whose message contains the text.
   */
  readonly mayCatch: (fileOrMessage: string) => void;
}

/**
 * Records how the code of one client uses its contexts, which shows the checks that the test relies on. For example,
 * code relies on `mutual-exclusion` if it reads `enter` from its context, or if the source text of its function calls
 * `enter`, even if that call is never reached.
 */
export class ContextUse {
  /** Advice on a second entry without `reentrant`. It explains the failure, since the code may be right. */
  readonly intentAdvice = new Set<string>();
  /** The assertions that the user's code may catch without failing the test, as it has named them in `mayCatch`. */
  readonly validations = new Set<string>();
  readonly #taken = new Set<string | symbol>();
  readonly #source: string;

  constructor(source: string) {
    this.#source = source;
  }

  /** Notes which members the code reads. A copy, as in `{ ...context }`, reads all of them, so it does not count. */
  watched(context: SimulatedContext): SimulatedContext {
    let isCopied = false;
    return new Proxy(context, {
      ownKeys: (target) => {
        isCopied = true;
        return Reflect.ownKeys(target);
      },
      get: (target, key): unknown => {
        if (!isCopied) this.#taken.add(key);
        return Reflect.get(target, key);
      },
    });
  }

  get promises(): readonly string[] {
    const parameter = /^[^(]*\(\s*\w+\s*,\s*(\w+)/.exec(this.#source)?.[1];
    const isCalled = (name: string): boolean =>
      parameter !== undefined && new RegExp(`\\b${parameter}\\.${name}\\(`).test(this.#source);
    return Object.entries(JUDGED_BY).flatMap(([name, promise]) =>
      this.#taken.has(name) || isCalled(name) ? [promise] : [],
    );
  }
}

/**
 * The messages of errors that user code does not catch become part of the trace, so rewording one of them changes
 * fingerprints.
 */
export function createContext(
  process: CodeProcess,
  connectString: string,
  use: ContextUse,
): SimulatedContext {
  const entries: { readonly section: string; readonly reentrant: boolean | undefined }[] = [];
  const state = (word: Intent) => (names: string) =>
    process.emit({ type: 'stated', word, names: textOf(word, names, 'job-*') });
  const emitWithLine = (event: CodeEvent): void => {
    recordCall(event);
    process.emit(event);
  };
  let lastSleep: Sleep | undefined;
  return use.watched({
    name: process.client,
    connectString,
    sleep: (time) => {
      const { turn } = process;
      lastSleep = { turn, ms: toMilliseconds(time, 'sleep'), leftSection: undefined };
      return sleep(process, lastSleep);
    },
    mayWait: (path = '/') => {
      if (typeof path !== 'string' || !path.startsWith('/'))
        throw new TypeError(`mayWait: expected a path such as '/ready', or nothing, not ${inspect(path)}`);
      process.emit({ type: 'waitAllowed', path: path.replace(/(?<=.)\/$/, '') });
    },
    group: state('group'),
    needsNoRival: state('needsNoRival'),
    mayBeShort: state('mayBeShort'),
    mayCatch: (text) => void use.validations.add(textOf('mayCatch', text, 'src/parse.js')),
    enter: (section, { overlap = 0, reentrant, ...others } = {}) => {
      refuseUnknownOptions('enter', others, ['overlap', 'reentrant']);
      if (reentrant !== undefined && typeof reentrant !== 'boolean')
        throw new TypeError(`reentrant: expected true or false, not ${inspect(reentrant)}`);
      const open = entries.findLast((entry) => entry.section === section);
      const said = reentrant ?? open?.reentrant;
      if (open !== undefined && said === undefined) use.intentAdvice.add(secondEntryText(section));
      const isOtherTask = open !== undefined && said !== true;
      entries.push({ section, reentrant: said });
      lastSleep = undefined;
      const overlapMs = toMilliseconds(overlap, 'overlap');
      emitWithLine({ type: 'entered', section, overlapMs, ...(isOtherTask && { isOtherThread: true }) });
    },
    leave: (section) => {
      const index = entries.findLastIndex((entry) => entry.section === section);
      if (index < 0) throw new Error(`${process.client} leaves \`${section}\`, but has not entered it`);
      entries.splice(index, 1);
      if (lastSleep?.turn === process.turn) lastSleep.leftSection = section;
      emitWithLine({ type: 'left', section });
    },
    useToken: (resource, token) => {
      refusePromise('useToken', token);
      if (!Number.isSafeInteger(token))
        throw new TypeError(`a fencing token is a whole number, not ${token}`);
      emitWithLine({ type: 'tokenUsed', resource, token });
    },
    within: (time, name) => emitWithLine(deadlineOf('within', time, name)),
    somebodyWithin: (time, name) =>
      emitWithLine({ ...deadlineOf('somebodyWithin', time, name), isShared: true }),
    alwaysWithin: (time, name) => emitWithLine({ ...deadlineOf('alwaysWithin', time, name), isFirm: true }),
    once: (name, value) => emitWithLine(onceOf(name, value)),
    report: (name, value = null) => {
      refusePromise('report', value);
      const json = JSON.stringify(value) as string | undefined;
      if (json === undefined) throw new TypeError(`${name}: this value cannot be written as JSON`);
      emitWithLine({ type: 'reported', name, value: json });
    },
  });
}

const secondEntryText = (section: string): string =>
  `a client has entered \`${section}\` while it was in that section already. If the holder may enter again, give \`enter\` the option { reentrant: true }`;

function textOf(call: string, given: unknown, example: string): string {
  if (typeof given === 'string' && given !== '') return given;
  throw new TypeError(`${call}: expected a text such as '${example}', not ${inspect(given)}`);
}

function deadlineOf(call: string, time: Time, name: string): EventOf<'expected'> {
  const withinMs = toMilliseconds(time, call);
  if (typeof name !== 'string' || withinMs < 0 || withinMs === Infinity)
    throw new TypeError(`${call}: expected a time and what the client will report: ${call}('10s', 'locked')`);
  return { type: 'expected', name, withinMs };
}

/** Other values are refused, because different ones may have the same JSON, as all Maps have. */
function onceOf(name: unknown, value: unknown): EventOf<'reported'> {
  refusePromise('once', value);
  const isExact = typeof value === 'string' || Number.isSafeInteger(value);
  if (typeof name !== 'string' || !isExact)
    throw new TypeError(
      "once: expected a name, and a text or a whole number below 2^53: once('invoice sent', 27)",
    );
  return { type: 'reported', name, value: JSON.stringify(value), isOnce: true };
}

function refusePromise(receiver: string, value: unknown): void {
  if (value instanceof Promise)
    throw new TypeError(`${receiver} was given a promise. Is an \`await\` missing?`);
}

interface Sleep {
  readonly turn: number;
  readonly ms: number;
  /** The section that the code left in the same turn in which it started this sleep. */
  leftSection: string | undefined;
}

/**
 * Fails the code if it leaves a section without awaiting the sleep inside. Such a section takes no virtual time, so
 * every lock would pass. Any other sleep that is not awaited only becomes a hint.
 */
function sleep(process: CodeProcess, started: Sleep): Promise<void> {
  const { waits } = process;
  let isAwaited = false;
  const earlier = waits.lastPromiseCall;
  const promise = new Promise<void>((resolve) => {
    const onDue = (): void => {
      resolve();
      if (isAwaited || call === undefined) return;
      if (started.leftSection === undefined)
        return void waits.missingAwaits.set(call, 'has not waited for a sleep');
      const error = new Error(
        `it left \`${started.leftSection}\` without waiting for its sleep. Is an \`await\` missing?`,
      );
      throw Object.assign(error, { stack: call.stack });
    };
    process.setTimer(started.ms, onDue, { isSleep: true });
  });
  // Undefined if a library has replaced the global `Promise`. Zabsim then cannot see whether the sleep is awaited.
  const call = waits.lastPromiseCall === earlier ? undefined : waits.lastPromiseCall;
  const { constructor } = promise;
  // `await`, `then` and `Promise.race` all read `constructor`, so a read shows that the code awaits the sleep.
  return Object.defineProperty(promise, 'constructor', {
    get: () => {
      isAwaited = true;
      if (call !== undefined) waits.missingAwaits.delete(call);
      return constructor;
    },
  });
}
