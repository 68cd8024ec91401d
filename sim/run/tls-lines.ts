/** Recognizes runs in which real servers would act on the client ports in a server line, while simulated ones don't. */
import type { ServerSpec } from '../../protocol/config.ts';
import { configurationIn } from '../../protocol/membership.ts';
import { FEATURES, hasFeature } from '../../protocol/release/features.ts';
import { type EventHandlers, SelectiveReader } from '../judge/checkers/trace-reader.ts';
import { firstVersionOf } from '../model/plan/plan-release.ts';
import type { RunPlan } from '../model/plan/plan.ts';
import type { PartOutcome } from '../model/trace/outcome.ts';
import { isServer, partySid } from '../model/trace/party.ts';
import { leftOut } from './left-out.ts';

const hasTlsPort = (lines: readonly ServerSpec[]): boolean =>
  lines.some(({ secureClientAddress }) => secureClientAddress !== undefined);

/** Whether QuorumPeer.processReconfig of 3.10.0 closes a port, or moves the TLS port that stands in for a plain one. */
const losesPort = (old: ServerSpec, next: ServerSpec): boolean =>
  (old.clientAddress !== undefined && next.clientAddress === undefined) ||
  (old.secureClientAddress !== undefined &&
    old.secureClientAddress !== next.secureClientAddress &&
    (next.secureClientAddress === undefined || old.clientAddress === undefined));

export class TlsLines extends SelectiveReader {
  readonly handlers: EventHandlers = {
    started: (party, { zooCfg, version }) => {
      if (!isServer(party)) return;
      const sid = partySid(party);
      this.#versions.set(sid, version ?? firstVersionOf(this.#plan, sid));
      // A restart with another zoo.cfg keeps the client addresses in the plan, although the real file may lack them.
      if (zooCfg === undefined || this.#lines !== this.#plan.ensemble.servers)
        this.#checkReader(sid, "doesn't start with a TLS port in a server line");
    },
    proposed: (_leader, { txn: { body } }) => {
      if (body.type === 'reconfig') this.#onReconfig(configurationIn(body).servers);
    },
  };
  readonly #plan: RunPlan;
  readonly #versions = new Map<ServerSpec['sid'], string>();
  /** The server lines that were proposed last, or else those of the plan. */
  #lines: readonly ServerSpec[];
  /** What a real server would have done first, in words. */
  #difference: string | undefined;

  constructor(plan: RunPlan) {
    super();
    this.#plan = plan;
    this.#lines = plan.ensemble.servers;
  }

  get outcomes(): readonly PartOutcome[] {
    if (this.#difference === undefined) return [];
    const part = { kind: 'setting', name: 'the client ports in the server lines' } as const;
    return leftOut(this.#plan, part, `${this.#difference}, which isn't simulated`, 'serverLines');
  }

  #onReconfig(lines: readonly ServerSpec[]): void {
    const before = this.#lines;
    this.#lines = lines;
    for (const next of lines) {
      this.#checkReader(next.sid, 'drops its leader when a reconfig has a TLS port');
      const old = before.find(({ sid }) => sid === next.sid);
      const version = this.#versions.get(next.sid);
      if (old && version !== undefined && hasFeature(version, 'tlsPortsInLines') && losesPort(old, next))
        this.#difference ??= `server ${next.sid} runs ${version}, and so closes a client port that its new line lacks`;
    }
  }

  #checkReader(sid: ServerSpec['sid'], does: string): void {
    const version = this.#versions.get(sid);
    if (version !== undefined && hasTlsPort(this.#lines) && !hasFeature(version, 'tlsPortsInLines'))
      this.#difference ??= `server ${sid} runs ${version}, and a server before ${FEATURES.tlsPortsInLines} ${does}`;
  }
}
