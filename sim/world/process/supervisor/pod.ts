import type { Random } from '../../../kernel/random.ts';
import { fromMs, type Micros, toMs, micros } from '../../../kernel/time.ts';
import { type HealthProbes, PROBE_KINDS, type ProbeKind } from '../../../model/catalogues/health-probes.ts';
import type { ProbeFailure, AwaitedReason } from '../../../model/trace/supervision.ts';
import type { SupervisorEvent } from '../../../model/trace/trace-events.ts';
import type { Server } from '../server.ts';
import type { ProcessContext } from '../simulated-process.ts';
import { ask } from './ask.ts';
import { BackOff } from './back-off.ts';
import { ProbeWorker } from './probe-worker.ts';

interface PodInit {
  readonly context: ProcessContext;
  readonly random: Random;
  readonly server: Server;
  readonly probes: HealthProbes;
  readonly onKilled: (probe: ProbeKind, why: ProbeFailure) => void;
}

/** What the kubelet knows of one server: its probes and its back-off. A pod outlives the processes in it. */
export class Pod {
  readonly #init: PodInit;
  readonly #backOff = new BackOff();
  readonly #workers = new Map<ProbeKind, ProbeWorker>();
  /** When each probe has passed. A time before the launch of the present process is ignored. */
  readonly #passedAt = new Map<ProbeKind, Micros>();

  constructor(init: PodInit) {
    this.#init = init;
    const { context, random, server, probes } = init;
    const { now } = context.queue;
    for (const kind of PROBE_KINDS) {
      const probe = probes[kind];
      if (probe === undefined) continue;
      const worker = new ProbeWorker({
        context,
        server,
        kind,
        probe,
        isEnabled: () => (kind === 'startup') === (this.#startedAt === undefined),
        onResult: (failure) => (failure === undefined ? this.#onPassed(kind) : this.#onFailed(kind, failure)),
      });
      // The kubelet's probe timer starts at an unknown time before the process, so the seed decides its phase.
      const phase = random.key('probes').draw(server.sid, now, 0, 0);
      worker.tickAt(micros(now + Math.floor(phase * fromMs(probe.periodMs))));
      this.#workers.set(kind, worker);
    }
  }

  get probes(): HealthProbes {
    return this.#init.probes;
  }

  /** Since when the server is ready, or undefined. Without probes, it is ready as soon as its JVM is launched. */
  get readySince(): Micros | undefined {
    return this.#passedSince('readiness', this.#startedAt);
  }

  /** Why the pod is not available. Undefined if the server has been ready for `minReadyMs`. */
  whyUnavailable(minReadyMs: number): AwaitedReason | undefined {
    const { context, server, probes } = this.#init;
    const { readySince } = this;
    if (readySince !== undefined)
      return context.queue.now < readySince + fromMs(minReadyMs) ? 'minReady' : undefined;
    if (!server.isUp) return 'down';
    const probe = this.#startedAt === undefined ? probes.startup : probes.readiness;
    return (probe && ask(probe, server, context.network)) ?? 'notProbed';
  }

  nextBackOffMs(): number {
    return this.#backOff.next(toMs(this.#init.context.queue.now));
  }

  stop(): void {
    for (const worker of this.#workers.values()) worker.stop();
  }

  get #startedAt(): Micros | undefined {
    return this.#passedSince('startup', this.#init.server.launchedAt);
  }

  /** Since when a probe has passed. If the pod has no such probe, it passes at `dueSince`. */
  #passedSince(kind: ProbeKind, dueSince: Micros | undefined): Micros | undefined {
    if (dueSince === undefined || !this.#workers.has(kind)) return dueSince;
    const passedAt = this.#passedAt.get(kind) ?? micros(-Infinity);
    return passedAt >= dueSince ? passedAt : undefined;
  }

  #onPassed(kind: ProbeKind): void {
    if (kind === 'liveness' || this.readySince !== undefined) return;
    const { now } = this.#init.context.queue;
    const readiness = this.#workers.get('readiness');
    this.#passedAt.set(kind, now);
    // The kubelet asks for readiness as soon as the process has started (manualTriggerCh in UpdatePodStatus).
    if (kind === 'startup' && readiness !== undefined) readiness.tickAt(now);
    else this.#record({ type: 'ready' });
  }

  #onFailed(probe: ProbeKind, why: ProbeFailure): void {
    if (probe === 'readiness') {
      if (this.readySince !== undefined) this.#record({ type: 'notReady' });
      this.#passedAt.delete(probe);
      return;
    }
    this.#record({ type: 'killed', probe, why });
    this.#init.server.stop();
    this.#init.onKilled(probe, why);
  }

  #record(event: SupervisorEvent): void {
    const { context, server } = this.#init;
    context.trace.record(context.queue.now, server.party, event);
  }
}
