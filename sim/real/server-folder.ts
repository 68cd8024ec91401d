import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { defined } from '../../protocol/assert.ts';
import type { Sid } from '../../protocol/ids.ts';
import { messageOf } from '../kernel/errors.ts';
import { knownRelease } from '../plan/plan-release.ts';
import type { RunPlan } from '../plan/plan.ts';
import { jarFor } from '../plan/real-refusals.ts';
import type { Command, FileChange, Jvm, JvmSetup } from '../process/real/jvm.ts';
import { DataFiles } from './data-files.ts';
import { type JvmListener, JvmProcess } from './jvm-process.ts';
import type { Launcher } from './launcher.ts';
import type { RoundClock } from './round-clock.ts';
import { DATA_DIR, hostsFile, systemProperties, zooCfg } from './server-files.ts';
import { heapAndDataOptions, STATED_DATA_DIR } from './stated-data.ts';

interface ServerFolderInit {
  readonly plan: RunPlan;
  readonly sid: Sid;
  readonly launcher: Launcher;
  /** The folder of the round. */
  readonly folder: string;
  readonly clock: RoundClock;
  readonly listener: JvmListener;
}

/** The folder of one real server, and the JVMs that run in it, one after the other. */
export class ServerFolder implements Jvm {
  readonly #init: ServerFolderInit;
  readonly #folder: string;
  readonly #files: DataFiles;
  #jvm: JvmProcess | undefined;
  #setup: JvmSetup | undefined;
  /** ZooKeeper edits its zoo.cfg in a reconfiguration, so the file is only written when the plan changes it. */
  #zooCfg = '';
  /** The calls that wait until a JVM has ended, or until files have changed. */
  #waiting: (() => Promise<void> | void)[] | undefined;
  #work: Promise<void> = Promise.resolve();
  /** From the call that kills a JVM on, its reports do not count, although the signal may have to wait. */
  #killsAhead = 0;

  constructor(init: ServerFolderInit) {
    const { plan, sid, folder } = init;
    this.#init = init;
    this.#folder = folderOf(folder, sid);
    this.#files = new DataFiles((of) => join(folderOf(folder, of), DATA_DIR, 'version-2'), sid);
    mkdirSync(join(this.#folder, DATA_DIR, 'version-2'), { recursive: true });
    writeFileSync(join(this.#folder, DATA_DIR, 'myid'), `${sid}\n`);
    // zkServer-initialize.sh writes this file, so that the servers of a new ensemble vote.
    if (!plan.ensemble.dbAutocreate) writeFileSync(join(this.#folder, DATA_DIR, 'initialize'), '');
    writeFileSync(join(this.#folder, 'hosts'), hostsFile(hostsOf(plan)));
  }

  /** Resolves when the first JVM waits for its start, with the reason if it has ended instead. */
  async ready(): Promise<string | undefined> {
    await this.#jvm?.ready;
    return this.#jvm?.earlyError;
  }

  prepare(setup: JvmSetup): void {
    this.#inTurn(() => {
      const text = `# Edition ${setup.edition}\n${zooCfg(setup.config, this.#init.sid)}`;
      const isSame = text === this.#zooCfg && setup.release === this.#setup?.release;
      if (this.#jvm?.isWaiting === true && isSame) return undefined;
      this.#jvm?.kill();
      return this.#jvm === undefined
        ? this.#launch(setup, text)
        : this.#jvm.ended.then(() => this.#launch(setup, text));
    });
  }

  tellTime(): void {
    this.#jvm?.tellTime();
  }

  send(...command: Command): void {
    this.#inTurn(() => this.#jvm?.send(command));
  }

  signal(signal: 'SIGSTOP' | 'SIGCONT' | 'SIGKILL'): void {
    if (signal === 'SIGSTOP') return this.#inTurn(() => this.#jvm?.stop());
    if (signal === 'SIGCONT') return this.#inTurn(() => this.#jvm?.continue());
    this.#killsAhead++;
    this.#inTurn(() => {
      this.#jvm?.kill();
      this.#killsAhead--;
      return this.#jvm?.ended;
    });
  }

  changeFiles(change: FileChange): void {
    this.#inTurn(async () => {
      const { plan, listener } = this.#init;
      const { config, release = plan.release } = defined(this.#setup, 'the setup of a server');
      const damage = await this.#files.change(change, config, knownRelease(release));
      if (damage !== undefined) listener.onReport(JSON.stringify({ type: 'damaged', ...damage }));
    });
  }

  /** Ends the JVM, and drops the calls that wait. The folder may be kept, but not with gigabytes of stated data. */
  async close(): Promise<void> {
    this.#waiting?.splice(0);
    this.#jvm?.kill();
    await this.#work;
    this.#jvm?.kill();
    await this.#jvm?.ended;
    rmSync(join(this.#folder, STATED_DATA_DIR), { recursive: true, force: true });
  }

  #launch(setup: JvmSetup, text: string): void {
    const { plan, sid, launcher, clock, listener } = this.#init;
    if (text !== this.#zooCfg) writeFileSync(join(this.#folder, 'zoo.cfg'), text);
    this.#zooCfg = text;
    this.#setup = setup;
    const release = launcher.hooked[jarFor(setup.release, launcher.releases)] ?? launcher.hooked[0];
    const properties = [
      `zabsim.sid=${sid}`,
      `zabsim.wallStartMs=${clock.wallStartMs}`,
      'jdk.net.hosts.file=hosts',
      ...systemProperties(setup.config),
    ];
    const options = [
      ...heapAndDataOptions(plan.data),
      ...properties.map((property) => `-D${property}`),
      ...release.nextOptions(),
    ];
    this.#jvm = new JvmProcess(
      this.#folder,
      [...options, 'zabsim.ServerHooks', './zoo.cfg', ...hostsOf(plan)],
      clock,
      {
        ...listener,
        onReport: (line) => {
          if (this.#killsAhead === 0) listener.onReport(line);
        },
      },
    );
  }

  /** Runs the call at once if no earlier one is still at work, because packets must not wait for a Promise. */
  #inTurn(call: () => Promise<void> | void): void {
    if (this.#waiting !== undefined) return void this.#waiting.push(call);
    const work = call();
    if (work === undefined) return;
    this.#waiting = [];
    this.#init.clock.await(this);
    this.#work = this.#finish(work).catch((error: unknown) =>
      this.#init.listener.onFailure(messageOf(error)),
    );
  }

  async #finish(work: Promise<void>): Promise<void> {
    await work;
    for (let call; (call = this.#waiting?.shift()) !== undefined;) await call();
    this.#waiting = undefined;
    this.#init.clock.release(this);
  }
}

/** The name of a host comes from the user, so it is no part of a path. */
const folderOf = (round: string, sid: Sid): string => join(round, `server-${sid}`);

const hostsOf = ({ ensemble }: RunPlan): readonly string[] => [
  ...new Set(ensemble.servers.map(({ host }) => host)),
];
