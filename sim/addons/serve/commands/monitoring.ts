import { defined } from '../../../../protocol/assert.ts';
import type { Sid } from '../../../../protocol/ids.ts';
import { ServerStats } from '../../../world/process/external/server-stats.ts';
import type { Micros } from '../../../kernel/time.ts';
import { hostOf } from '../../../model/plan/client-plan.ts';
import type { RunPlan } from '../../../model/plan/plan.ts';
import type { SimulatedServer } from '../../../world/process/simulated-server.ts';
import { isServer, type Party, partySid } from '../../../model/trace/party.ts';
import type { TraceEvent, TraceSink } from '../../../model/trace/trace-events.ts';
import type { MonitoredServer } from './monitored-server.ts';
import { ProcessMetrics } from './server-metrics.ts';
import { versionIn } from './version.ts';

/** Keeps the statistics that the four-letter words and the admin commands report. */
export class Monitoring implements TraceSink {
  readonly #plan: RunPlan;
  readonly #fourLetterWords: readonly string[];
  readonly #stats: ReadonlyMap<Sid, ServerStats>;
  readonly #externalHosts: ReadonlySet<string>;
  readonly #processes = new Map<Sid, ProcessMetrics>();

  constructor(plan: RunPlan, fourLetterWords: readonly string[]) {
    this.#plan = plan;
    this.#fourLetterWords = fourLetterWords;
    this.#externalHosts = new Set(plan.clients.filter(({ external }) => external === true).map(hostOf));
    this.#stats = new Map(
      plan.ensemble.servers.map(({ sid }) => [
        sid,
        new ServerStats((op, err) => this.#processOf(sid).requests.onAnswer(op, err)),
      ]),
    );
  }

  onEvent(at: Micros, party: Party, event: TraceEvent): void {
    if (!isServer(party)) return;
    const sid = partySid(party);
    if (event.type === 'started') this.#processes.delete(sid);
    // The server starts a new ZooKeeperServer, whose statistics begin at zero.
    if (event.type === 'serving') this.statsOf(sid).reset();
    this.#processOf(sid).count(at, event);
  }

  #processOf(sid: Sid): ProcessMetrics {
    return this.#processes.getOrInsertComputed(sid, () => new ProcessMetrics());
  }

  statsOf(sid: Sid): ServerStats {
    return defined(this.#stats.get(sid), `server ${sid}`);
  }

  /**
   * A server as its commands see it. `port` is its real client port, and `realMs` is on the clock of its connections.
   */
  view(server: SimulatedServer, port: number, now: Micros, realMs: number): MonitoredServer {
    const { release, serverReleases = [] } = this.#plan;
    const { sid, spec, config } = server;
    return {
      server,
      spec,
      config,
      fourLetterWords: this.#fourLetterWords,
      version: versionIn(
        server.releaseName ?? serverReleases.find((own) => own.sid === sid)?.release ?? release,
      ),
      port,
      stats: this.statsOf(sid),
      abandoned: server.peer?.abandonedHosts.filter((host) => this.#externalHosts.has(host)).length ?? 0,
      process: this.#processOf(sid),
      now,
      realMs,
    };
  }
}
