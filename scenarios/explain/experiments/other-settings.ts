/** How a run tries another value of a setting. `downtime` and `logs --what-if` use this table. */
import type { EnsembleConfig } from '../../../protocol/config.ts';
import type { RunPlan } from '../../../sim/model/plan/plan.ts';

interface SettingInPlan {
  /** The values in the plan: times in ms, counts, or bytes. There are several only for session timeouts. */
  readonly valuesIn: (plan: RunPlan) => readonly number[];
  /** Returns the plan with this setting changed. `to` maps the old value to the new one, in the unit of a zoo.cfg. */
  readonly changed: (plan: RunPlan, to: (value: number) => number) => RunPlan;
}

/** The session timeout that a server grants (ZooKeeperServer.processConnectRequest). */
export const grantedMs = (askedMs: number, config: EnsembleConfig): number =>
  Math.min(Math.max(askedMs, config.minSessionTimeout), config.maxSessionTimeout);

const whole = (value: number): number => Math.max(1, Math.floor(value));

const ofServers = (name: 'cnxTimeout' | 'maxNotificationInterval'): SettingInPlan => ({
  valuesIn: ({ ensemble }) => [ensemble[name]],
  changed: (plan, to) => ({
    ...plan,
    ensemble: { ...plan.ensemble, [name]: whole(to(plan.ensemble[name])) },
  }),
});

/** A limit that is counted in ticks. To lower it below one tick, tickTime is halved instead. */
const inTicks = (name: 'syncLimit' | 'initLimit'): SettingInPlan => ({
  valuesIn: ({ ensemble }) => [ensemble[name] * ensemble.tickTime],
  changed({ ensemble, ...plan }, to) {
    const { tickTime, initLimit, syncLimit } = ensemble;
    const parts = to(ensemble[name]) < 1 ? 2 : 1;
    const ticks = {
      tickTime: Math.ceil(tickTime / parts),
      initLimit: parts * initLimit,
      syncLimit: parts * syncLimit,
    };
    return { ...plan, ensemble: { ...ensemble, ...ticks, [name]: whole(parts * to(ensemble[name])) } };
  },
});

export const OTHER_SETTINGS = {
  syncLimit: inTicks('syncLimit'),
  initLimit: inTicks('initLimit'),
  cnxTimeout: ofServers('cnxTimeout'),
  maxNotificationInterval: ofServers('maxNotificationInterval'),
  dnsCache: {
    valuesIn: ({ dns }) => [dns?.cacheMs ?? 0],
    changed: ({ dns, ...plan }, to) => ({
      ...plan,
      dns: dns && {
        ...dns,
        cacheMs: whole(to(dns.cacheMs)),
        negativeCacheMs: whole(to(dns.negativeCacheMs)),
      },
    }),
  },
  dataSize: {
    valuesIn: ({ data }) => [data?.bytes ?? 0],
    changed: ({ data, ...plan }, to) => ({
      ...plan,
      data: data && { bytes: whole(to(data.bytes)), znodes: whole(to(data.znodes)) },
    }),
  },
  sessionTimeout: {
    valuesIn: ({ clients, ensemble }) => [
      ...new Set(clients.map(({ sessionTimeoutMs }) => grantedMs(sessionTimeoutMs, ensemble))),
    ],
    // The bounds of the servers are widened, so that they grant the new timeouts.
    changed({ ensemble, ...plan }, to) {
      const clients = plan.clients.map((client) => ({
        ...client,
        sessionTimeoutMs: whole(to(grantedMs(client.sessionTimeoutMs, ensemble))),
      }));
      const timeouts = clients.map(({ sessionTimeoutMs }) => sessionTimeoutMs);
      const minSessionTimeout = Math.min(ensemble.minSessionTimeout, ...timeouts);
      const maxSessionTimeout = Math.max(ensemble.maxSessionTimeout, ...timeouts);
      return { ...plan, clients, ensemble: { ...ensemble, minSessionTimeout, maxSessionTimeout } };
    },
  },
} as const satisfies Record<string, SettingInPlan>;
