import type { EnsembleConfig } from '../../../../protocol/config.ts';
import { type ServerSettings, type SettingName, settingOn } from '../../../../protocol/settings.ts';
import { epochOf, makeZxid, type Zxid } from '../../../../protocol/zxid.ts';
import { firstVersionOf, versionOf } from '../../../model/plan/plan-release.ts';
import type { RunPlan } from '../../../model/plan/plan.ts';
import { type Party, partySid } from '../../../model/trace/party.ts';
import { type EventHandlers, TraceReader } from '../trace-reader.ts';

type Flag = 'localSessionsEnabled' | 'readOnlyModeEnabled';

/** A leader's zoo.cfg and version, and the zxid after which its txns begin. */
interface Term {
  readonly after: Zxid;
  readonly config: EnsembleConfig;
  readonly version: string;
}

/** Knows the zoo.cfg and the version with which each server started, so that it's checked against its own settings. */
export class ZooCfgs extends TraceReader {
  readonly handlers: EventHandlers = {
    started: (party, { zooCfg, version }) => {
      if (version !== undefined) this.#installed.set(party, version);
      if (zooCfg === undefined) return;
      if (!this.of(party).forceSync) this.#unsynced.add(party);
      this.#replaced.set(party, zooCfg);
      if (!this.used.includes(zooCfg)) this.used.push(zooCfg);
    },
    // A standalone server begins no new epoch, so its term starts after its last zxid.
    established: (party, { epoch, lastZxid, standalone }) => {
      const version = this.#installed.get(party) ?? firstVersionOf(this.#plan, partySid(party));
      if (this.#replaced.has(party) || this.#installed.has(party) || version !== this.#version)
        this.#terms.push({
          after: standalone ? lastZxid : makeZxid(epoch, 0),
          config: this.of(party),
          version,
        });
    },
    packets: ['connectResponse'],
    delivered: (party, { from, packet }) => {
      if (packet.type === 'connectResponse') this.#ofConnections.set(party, this.of(from));
    },
  };
  /** The files that servers have had so far. */
  readonly used: EnsembleConfig[];
  readonly #plan: RunPlan;
  readonly #first: EnsembleConfig;
  /** The version of the plan's release. */
  readonly #version: string;
  /** The versions that restarts have given to servers. */
  readonly #installed = new Map<Party, string>();
  readonly #replaced = new Map<Party, EnsembleConfig>();
  /** The terms of the leaders that may differ from the plan in their zoo.cfg or version. */
  readonly #terms: Term[] = [];
  /** The servers that had forceSync=no in an earlier process. */
  readonly #unsynced = new Set<Party>();
  readonly #ofConnections = new Map<Party, EnsembleConfig>();

  constructor(plan: RunPlan) {
    super();
    this.#plan = plan;
    this.#first = plan.ensemble;
    this.#version = versionOf(plan.release);
    this.used = [plan.ensemble];
  }

  of(server: Party): EnsembleConfig {
    return this.#replaced.get(server) ?? this.#first;
  }

  /** The file of the leader that has proposed this txn. */
  ofTxn(zxid: Zxid): EnsembleConfig {
    return this.#termOf(zxid)?.config ?? this.#first;
  }

  /** The value that the leader used when it proposed this txn, even if it comes from the default of its release. */
  settingOfTxn<Name extends SettingName>(zxid: Zxid, name: Name): NonNullable<ServerSettings[Name]> {
    return settingOn(this.#termOf(zxid)?.version ?? this.#version, this.ofTxn(zxid), name);
  }

  #termOf(zxid: Zxid): Term | undefined {
    if (this.#terms.length === 0) return undefined;
    return this.#terms.findLast(({ after }) => epochOf(after) === epochOf(zxid) && after < zxid);
  }

  /** The zoo.cfg of the server that has last answered a connect request of this client. */
  ofServerOf(client: Party): EnsembleConfig {
    return this.#ofConnections.get(client) ?? this.#first;
  }

  /** Whether the log of this server may have txns that no fsync has covered, although it has flushed them. */
  hasSkippedFsyncs(server: Party): boolean {
    return this.#unsynced.has(server) || !this.of(server).forceSync;
  }

  /** Whether any server has had this setting on so far. Its effects, such as a local session, may outlast it. */
  wasOn(flag: Flag): boolean {
    for (const config of this.used) if (config[flag]) return true;
    return false;
  }
}
