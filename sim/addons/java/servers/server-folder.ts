import { rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { defined } from '../../../../protocol/assert.ts';
import type { Sid } from '../../../../protocol/ids.ts';
import { messageOf } from '../../../kernel/errors.ts';
import type { RunPlan } from '../../../model/plan/plan.ts';
import type { Command, FileChange, JvmSetup } from '../../../model/plan/real-recording.ts';
import { jarFor } from '../plan/real-refusals.ts';
import type { Jvm } from '../proxy/jvm.ts';
import { type JvmListener, JvmProcess } from './jvm-process.ts';
import type { Launcher } from './launcher.ts';
import type { RoundClock } from './round-clock.ts';
import { hostsFile, ServerFiles } from './server-files.ts';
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
  readonly #files: ServerFiles;
  #jvm: JvmProcess | undefined;
  #setup: JvmSetup | undefined;
  /** The calls that wait until a JVM has ended. */
  #waiting: (() => Promise<void> | void)[] | undefined;
  #work: Promise<void> = Promise.resolve();
  /** From the call that kills a JVM on, its reports do not count, although the signal may have to wait. */
  #killsAhead = 0;

  constructor(init: ServerFolderInit) {
    const { plan, sid, folder } = init;
    this.#init = init;
    this.#files = new ServerFiles(folder, plan.ensemble, sid, { stated: plan.statedSettings });
    writeFileSync(
      join(this.#files.folder, 'hosts'),
      hostsFile(plan.ensemble.servers.map(({ host }) => host)),
    );
  }

  /** Resolves when the first JVM waits for its start, with the reason if it has ended instead. */
  async ready(): Promise<string | undefined> {
    await this.#jvm?.ready;
    return this.#jvm?.earlyError;
  }

  prepare(setup: JvmSetup): void {
    this.#inTurn(() => {
      const isSame = this.#files.hasZooCfgOf(setup) && setup.release === this.#setup?.release;
      if (this.#jvm?.isWaiting === true && isSame) return undefined;
      this.#jvm?.kill();
      return this.#jvm === undefined ? this.#launch(setup) : this.#jvm.ended.then(() => this.#launch(setup));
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
    this.#inTurn(() => {
      const { plan, listener } = this.#init;
      const report = this.#files.change(change, defined(this.#setup, 'the setup of a server'), plan.release);
      if (report !== undefined) listener.onReport(report);
    });
  }

  /** Ends the JVM, and drops the calls that wait. The folder may be kept, but not with gigabytes of stated data. */
  async close(): Promise<void> {
    this.#waiting?.splice(0);
    this.#jvm?.kill();
    await this.#work;
    this.#jvm?.kill();
    await this.#jvm?.ended;
    rmSync(join(this.#files.folder, STATED_DATA_DIR), { recursive: true, force: true });
  }

  #launch(setup: JvmSetup): void {
    const { plan, launcher, clock, listener } = this.#init;
    this.#setup = setup;
    const release = launcher.hooked[jarFor(setup.release, launcher.releases)] ?? launcher.hooked[0];
    const { options, words } = this.#files.prepare(setup, launcher.properties);
    const own = [`-Dzabsim.wallStartMs=${clock.wallStartMs}`, '-Djdk.net.hosts.file=hosts'];
    this.#jvm = new JvmProcess(
      this.#files.folder,
      [
        ...heapAndDataOptions(plan.data),
        ...own,
        ...options,
        ...release.nextOptions(),
        'zabsim.ServerHooks',
        ...words,
      ],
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
