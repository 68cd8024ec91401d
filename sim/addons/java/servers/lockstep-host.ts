import * as fs from 'node:fs';
import { withDefaultsOfJars } from '../plan/jar-defaults.ts';
import { dirname, join } from 'node:path';
import { assert, defined } from '../../../../protocol/assert.ts';
import type { Sid } from '../../../../protocol/ids.ts';
import { nearestVersion } from '../../../../protocol/release/versions.ts';
import type { CallKind } from '../../../model/catalogues/call-faults.ts';
import type { Micros } from '../../../kernel/time.ts';
import { JvmFailure, SealedJvm } from '../jvm/sealed-jvm.ts';
import { hostOf } from '../../../model/plan/client-plan.ts';
import { amountOfStated } from '../../../model/plan/data-times.ts';
import type { RecordedServers, RunPlan } from '../../../model/plan/plan.ts';
import type {
  AskServer,
  Lockstep,
  OnReached,
  ServerBuild,
  ServersPlan,
  JvmSetup,
} from '../../../model/plan/real-recording.ts';
import { dialWildcards, jarFor } from '../plan/real-refusals.ts';
import { RealServersError, ThreadNeverYields } from './errors.ts';
import { InspectorProcesses } from './inspector-processes.ts';
import type { LockstepClasses } from './lockstep-classes.ts';
import { commandLine, folderName, LOG_FILE, ServerFiles } from './server-files.ts';
import { LockstepSettings } from '../plan/real-settings.ts';
import { REAL_SERVERS } from '../proxy/real-server-kind.ts';

interface RunOptions {
  readonly round?: number;
  /** Whether the servers write their logs. That costs time, and changes nothing in the run. */
  readonly hasLogs?: boolean;
  /** Whether a server with `wildcard` has 0.0.0.0 in its zoo.cfg. By default it has if a release suffers from that. */
  readonly hasWildcards?: boolean;
  /** Gets the answers of the last run, which repeat it without Java. */
  readonly answers?: string[] | undefined;
  /** The same for the run of `Lockstep.longer`. */
  readonly longerAnswers?: string[];
  readonly onReached?: OnReached;
  /** Gets each call that a fault could strike. That costs time, and changes nothing in the run. */
  readonly onCall?: (call: MadeCall) => void;
}

export interface MadeCall {
  readonly sid: Sid;
  /** The wall clock of the server. */
  readonly wall: Micros;
  readonly kind: CallKind;
  /** ZooKeeper's methods on the stack, the innermost first. */
  readonly methods: readonly string[];
}

/** Calls.java writes these lines. They are taken out of an answer, because a step for each would change the run. */
const LISTED_CALL = /@call (\w+) (.*)\n/g;

/** One JVM that runs real servers in virtual time, one run after the other. */
export class LockstepHost {
  readonly classes: LockstepClasses;
  readonly #folder: string;
  readonly #jvm: SealedJvm;
  #servers = new Map<Sid, ServerFiles>();
  readonly #inspectors: InspectorProcesses;

  /** The JVM works in a new folder below `parent`. It starts with the first run. */
  constructor(classes: LockstepClasses, parent: string) {
    this.classes = classes;
    this.#folder = fs.mkdtempSync(join(parent, 'jvm-'));
    this.#jvm = new SealedJvm(classes.options, classes.releases, this.#folder);
    this.#inspectors = new InspectorProcesses(this.#jvm, this.#folder);
  }

  /** As the jars name them, such as `3.8.0`. */
  get releases(): readonly string[] {
    return this.classes.releases.map(({ release }) => release);
  }

  get builds(): readonly ServerBuild[] {
    return this.classes.releases.map(({ release, hasNetty }) => ({ release, hasNetty }));
  }

  get properties(): readonly string[] {
    return this.classes.properties ?? [];
  }

  /** A worker makes a host of its own from these. The owner of this host removes the folder. */
  get forWorkers(): { readonly classes: LockstepClasses; readonly folder: string } {
    return { classes: this.classes, folder: dirname(this.#folder) };
  }

  /** What a failure file records of these servers. */
  get recorded(): RecordedServers {
    const { jdk, releases, shownProperties: properties = [] } = this.classes;
    const build = { zookeeper: this.releases.join(), jars: releases.map(({ hash }) => hash).join(), jdk };
    return properties.length === 0 ? build : { ...build, properties };
  }

  /** The plan on these servers. It runs like any other, but each run that begins ends the one before. */
  attach(plan: RunPlan, options: RunOptions = {}): RunPlan {
    const recordedIn = (answers: string[] | undefined): Lockstep => ({
      round: options.round ?? 1,
      builds: this.builds,
      onReached: options.onReached,
      open: (opened) => this.#beginRun(opened, { ...options, answers }),
    });
    const lockstep = { ...recordedIn(options.answers), longer: recordedIn(options.longerAnswers) };
    const {
      releases,
      classes: { defaults = [] },
    } = this;
    return {
      ...withDefaultsOfJars(plan, { releases, defaults }),
      real: { kind: REAL_SERVERS, reports: [], lagMs: 0, lockstep },
    };
  }

  /** The folders of the servers of the last run. */
  get serverFolders(): readonly string[] {
    return [...this.#servers.values()].map(({ folder }) => folder);
  }

  /** A later run starts another JVM. */
  close(): void {
    this.#jvm.close();
  }

  #beginRun(plan: ServersPlan, options: RunOptions): AskServer {
    const { ensemble, data, dns, preempt, suspend, statedSettings: stated } = plan;
    const settings = new LockstepSettings(plan, this.builds);
    const { answers, onCall, hasLogs = false, hasWildcards = dialWildcards(this.releases) } = options;
    for (const { folder } of this.#servers.values()) fs.rmSync(folder, { recursive: true, force: true });
    const servers = new Map(
      ensemble.servers.map(({ sid }) => [
        sid,
        new ServerFiles(this.#folder, ensemble, sid, {
          path: folderName(sid),
          hasWildcards,
          settings,
          stated,
        }),
      ]),
    );
    this.#servers = servers;
    this.#jvm.beginRun();
    this.#inspectors.beginRun();
    const hosts = new Map(ensemble.servers.map(({ sid, host }) => [sid, host]));
    const ofPlan = [
      `-Dzabsim.hosts=${[...hosts.values()].join()}`,
      `-Dzabsim.dataBytes=${data?.bytes ?? 0}`,
      `-Dzabsim.snapshotBytes=${amountOfStated(data).bytes}`,
      ...(preempt === undefined ? [] : [`-Dzabsim.preempt=${preempt.join()}`]),
      ...(suspend === undefined ? [] : [`-Dzabsim.suspend=${suspend.join()}`]),
      ...(settings.securesClients ? [`-Dzabsim.javaHosts=${javaHostsOf(plan).join()}`] : []),
    ];
    const main = ['zabsim.ServerProcess', ...(dns === undefined ? [] : ['--dns'])];
    answers?.splice(0);
    const ask: AskServer = (sid, request) => {
      assert(servers === this.#servers, 'a later run has taken the real servers');
      const files = defined(servers.get(sid), `server ${sid}`);
      if (request.kind === 'change')
        return files.change(request.change, request.setup, nearestVersion(this.releases[0] ?? '')) ?? '';
      // The property is always there, because ProviderRegistry.initialize takes a lock for each one.
      const log = `-Dzabsim.log=${hasLogs ? join(folderName(sid), LOG_FILE) : ''}`;
      const host = hosts.get(sid) ?? '';
      if (request.kind === 'inspect')
        return this.#answerOf(host, () => this.#inspectors.inspect(sid, request));
      if (request.setup !== undefined)
        this.#start(sid, files, request.setup, [...ofPlan, log, `-Dzabsim.name=${host}`, ...main]);
      for (const command of request.commands) this.#jvm.send(sid, commandLine(command));
      if (onCall !== undefined && request.setup !== undefined)
        this.#jvm.send(sid, commandLine(['listCalls']));
      const answer = this.#answerOf(host, () => this.#jvm.turn(sid, request.turn));
      return onCall === undefined ? answer : withoutCalls(answer, { sid, wall: request.turn[1] }, onCall);
    };
    return answers === undefined ? ask : (sid, request) => (answers[answers.length] = ask(sid, request));
  }

  /** `more` has further options, the main class, and its first arguments. */
  #start(sid: Sid, files: ServerFiles, setup: JvmSetup, more: readonly string[]): void {
    const { options, words } = files.prepare(setup, this.properties);
    const release = Math.max(0, jarFor(setup.release, this.releases));
    this.#jvm.start(sid, release, ['-Dzabsim.lockstep=true', ...options, ...more, ...words]);
    this.#inspectors.onStart(sid, { program: release, config: setup.config, dataFolder: files.dataFolder });
  }

  /** After an error, the JVM is in an unknown state, so it ends. */
  #answerOf(host: string, turn: () => string): string {
    try {
      const answer = turn();
      const at = answer.indexOf('{"type":"failed"');
      if (at < 0) return answer;
      const { reason } = JSON.parse(answer.slice(at, answer.indexOf('\n', at))) as { reason: string };
      throw new RealServersError(`The real server ${host} failed: ${reason}.`);
    } catch (error) {
      this.close();
      throw error instanceof JvmFailure ? errorOf(error, host) : error;
    }
  }
}

const withoutCalls = (
  answer: string,
  turn: Pick<MadeCall, 'sid' | 'wall'>,
  onCall: (call: MadeCall) => void,
): string =>
  answer.replaceAll(LISTED_CALL, (_, kind: CallKind, stack: string) => {
    onCall({ ...turn, kind, methods: stack.split(' ') });
    return '';
  });

/** Servers demand a login only of these hosts, because no other client has SASL or TLS. */
function javaHostsOf({ clients }: ServersPlan): readonly string[] {
  const others = clients.filter(({ java }) => java === undefined).map(hostOf);
  return clients.map(hostOf).filter((host) => !others.includes(host));
}

function errorOf({ kind, message, frames }: JvmFailure, host: string): RealServersError {
  if (kind === 'stuck') return new ThreadNeverYields(host, message, frames);
  const what =
    kind === 'refused' ? `Zabsim has stopped the real server ${host}` : 'The JVM of the real servers failed';
  return new RealServersError(`${what}: ${message}.`);
}
