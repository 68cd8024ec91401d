import { clientParty, type Party, processOf, serverParty } from '../trace/party.ts';
import type { SitePlan } from './environment-plan.ts';
import type { RunPlan } from './plan.ts';

/** Where the servers and clients of a plan are. */
export class Sites {
  readonly #siteOf = new Map<Party, SitePlan>();

  constructor({ sites = [], clients }: Pick<RunPlan, 'sites' | 'clients'>) {
    const ofClient = new Map(sites.flatMap((site) => site.clients.map((name) => [name, site] as const)));
    for (const site of sites) for (const sid of site.servers) this.#siteOf.set(serverParty(sid), site);
    for (const [index, { name }] of clients.entries()) {
      const site = ofClient.get(name);
      if (site !== undefined) this.#siteOf.set(clientParty(index), site);
    }
  }

  /** Returns the servers of the site, and then its clients. */
  partiesIn(site: string): readonly Party[] {
    return [...this.#siteOf].filter(([, { name }]) => name === site).map(([party]) => party);
  }

  /** The same for the site of this server. A server in no site is alone. */
  partiesWith(server: Party): readonly Party[] {
    const site = this.#siteOf.get(server);
    return site === undefined ? [server] : this.partiesIn(site.name);
  }

  /** The extra latency between the sites of two processes. It is 0 if either process is in no site. */
  latencyMs(from: Party, to: Party): number {
    const a = this.#siteOf.get(processOf(from));
    const b = this.#siteOf.get(processOf(to));
    return a === undefined || b === undefined ? 0 : (latencyTo(a, b) ?? latencyTo(b, a) ?? 0);
  }
}

const latencyTo = ({ latencyMs }: SitePlan, { name }: SitePlan): number | undefined =>
  Object.hasOwn(latencyMs, name) ? latencyMs[name] : undefined;
