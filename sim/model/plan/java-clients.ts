/** The interface between a run and the JVM of its Java clients. sim/addons/java/clients implements it. */
import { CONFIG_NODE } from '../../../protocol/database/path.ts';
import type { EventQueue } from '../../kernel/event-queue.ts';
import type { Random } from '../../kernel/random.ts';
import type { Micros } from '../../kernel/time.ts';
import type { UncontrolledCall } from '../trace/java-evidence.ts';
import { clientIndex, type Party } from '../trace/party.ts';
import type { TraceSink } from '../trace/trace-events.ts';
import type { ClientCode, CodeView } from './client-code.ts';
import type { JavaMain } from './client-plan.ts';
import type { EndCheckPlan, OperationLocations, RecordedClasses, RunPlan } from './plan.ts';
import type { UnreachableAddress } from '../trace/unreachable.ts';
import type { RunResult } from '../trace/result.ts';

export const hasJava = ({ clients }: RunPlan): boolean => clients.some(({ java }) => java !== undefined);

/** Replaces `{name}` and `{n}`. A failure file may list a group's clients one by one, so `n` comes from the name. */
export const withOwnName = (text: string, name: string): string =>
  text.replaceAll('{name}', () => name).replaceAll('{n}', /-(\d+)$/.exec(name)?.[1] ?? '1');

/** The main class of the processes that `sim.processes` starts. Setups.java writes their arguments. */
export const SETUP_MAIN = 'zabsim.SetupMain';
/** The name of the check that stands for `sim.atEnd`. */
export const AT_END = 'atEnd';
/** The checks that a failed assertion of Java code fails. A crash of that code fails them too. */
export const OF_ASSERTIONS: readonly string[] = ['code-survives', AT_END];

/**
 * The part of a Java test that says whether any of its checks could fail. It holds if the test says `testsProgress`.
 */
export const ABILITY_TO_FAIL = { kind: 'clients', name: 'the ability of the test to fail' } as const;

export const hasAtEnd = ({ clients }: RunPlan): boolean =>
  clients.some(({ java }) => java?.main === SETUP_MAIN && java.args[1] === AT_END);

/** Returns a name for the program of a Java client. Clients that get the same name run the same code. */
export const programOf = ({ main, args }: JavaMain): string =>
  main === SETUP_MAIN ? `sim.processes("${args[0]}")` : main;

/**
 * Whether a Java client's request is on the config znode. Curator's EnsembleTracker watches that znode after each
 * connection, which tells nothing about the user's program.
 */
export const isOfTracker = ({ clients }: RunPlan, party: Party, path: string | undefined): boolean =>
  path === CONFIG_NODE && clients[clientIndex(party)]?.java !== undefined;

/** The values of `--class-path` and `--maven`, as the user has written them. Printed commands repeat them. */
export interface ClassOptions {
  readonly classPath?: string | undefined;
  readonly maven?: readonly string[] | undefined;
}

/** Returns the two options without the keys whose value is undefined. */
export const classOptionsOf = ({ classPath, maven }: ClassOptions = {}): {
  classPath?: string;
  maven?: readonly string[];
} => ({
  ...(classPath !== undefined && { classPath }),
  ...(maven !== undefined && { maven }),
});

/** The Java classes that these options name. This is never read from a file, so no scenario can execute code. */
export interface JavaClients extends ClassOptions {
  readonly recorded: RecordedClasses;
  /** Returns the plan with these classes. Only one run of it can be active: starting a run ends the previous one. */
  attach(plan: RunPlan): RunPlan;
  open(init: JavaRunInit): JavaRun;
  /** Runs the plan with this seed, and returns a plan that repeats that run without Java. */
  record(plan: RunPlan, seed: string): RunPlan;
  /** Whether a new JVM gives the run the same fingerprint. The first JVM is kept, because its JIT is warm. */
  isRepeatable(plan: RunPlan, run: { readonly seed: string; readonly fingerprint: string }): boolean;
  /** Ends the JVM. A later run starts another one. */
  close(): void;
}

export interface JavaRunInit {
  readonly plan: RunPlan;
  readonly random: Random;
  readonly now: () => Micros;
  readonly quietTime: EventQueue['quietTime'];
}

/** The Java clients of one run. */
export interface JavaRun extends TraceSink {
  readonly code: ReadonlyMap<string, ClientCode>;
  readonly view: CodeView;
  readonly places: OperationLocations;
  /** The promises that the code asks for by calling their methods of the Java class Sim. */
  readonly usedPromises: ReadonlySet<string>;
  /** The clients whose code has tested nothing, each with the reason. */
  readonly idleClients: ReadonlyMap<string, string>;
  /** How often each assertion that the code waits for has held, by the source location of the wait. */
  readonly awaitedAssertions: ReadonlyMap<string, number>;
  readonly addresses: { readonly unreachable: readonly UnreachableAddress[] };
  readonly uncontrolled: readonly UncontrolledCall[];
  /** Runs `sim.atEnd`, and looks for errors that the code has left unhandled. Undefined if there is neither. */
  checkEnd(): readonly EndCheckPlan[] | undefined;
  /** What the clients add to the result of their run. */
  evidenceFor(
    result: RunResult,
  ): Pick<
    RunResult,
    'outcome' | 'outcomes' | 'classPath' | 'maven' | 'javaClients' | 'swallowed' | 'unshared'
  >;
}
