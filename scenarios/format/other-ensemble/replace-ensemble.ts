import { type EnsembleConfig, isStandalone, type ServerSpec } from '../../../protocol/config.ts';
import type { Sid } from '../../../protocol/ids.ts';
import { joinedLines, otherLinesOf, pairsIn } from '../../../protocol/other-lines.ts';
import { zooCfgChangeOf } from '../../../sim/model/catalogues/zoo-cfg-change.ts';
import { counted, duration } from '../../../sim/kernel/numbers.ts';
import type { ClientPlan } from '../../../sim/model/plan/client-plan.ts';
import type { Ending, Fault, Trigger } from '../../../sim/model/plan/fault-plan.ts';
import { FOR_EVER } from '../../../sim/model/plan/plan-defaults.ts';
import { expectationKind, expectationText } from '../../../sim/model/expectations/catalogue.ts';
import type { Caption, Expectation, RunPlan } from '../../../sim/model/plan/plan.ts';
import { withShortHosts } from '../names.ts';
import { defaultSettlingMs } from '../phases.ts';
import { fieldsWithSubstitutes, withSubstitutes, withTimeline } from '../../../sim/model/plan/edit-plan.ts';
import { scenarioNames } from '../../../sim/model/plan/text/names.ts';
import { definitionOf } from '../../../sim/model/catalogues/fault-kinds.ts';
import { withTimes } from '../distribution.ts';
import { moved } from '../../../sim/model/plan/move-times.ts';

/**
 * Moves a scenario to the servers of another ensemble:
 * - Every server gets a substitute. Roles such as `leader` need none.
 * - The `otherLines` that the scenario adds are part of what it tests, so they apply beside those of the zoo.cfg.
 * - The user's own scenario keeps its times and all its expectations: they are what the user wants to know.
 * - Any other was written for its own timeouts, and is `borrowed`. It slows down by the factor `stretch`, so that long
 *   faults still exceed them. Of its expectations, only the limits for outages and latencies stay.
 *
 * `config` is the path of the zoo.cfg, as the user wrote it. If the other ensemble lacks servers that the scenario
 * needs, the result says so in `needs`.
 */
export function replaceEnsemble(
  plan: RunPlan,
  { zooCfg, config, substitutes }: { zooCfg: EnsembleConfig; config: string; substitutes: Substitutes },
  addedLines = '',
  borrowed?: { readonly stretch: number },
): { readonly plan: RunPlan } | { readonly needs: string } {
  const otherLines = joinedLines(addedLines, zooCfg.otherLines);
  const ensemble = { ...zooCfg, otherLines, servers: withShortHosts(zooCfg.servers) };
  const { ensemble: own, clocks, serverReleases, sites, startLater } = plan;
  /** The servers that must have a substitute. A server needs none just because a client connects to it. */
  const needed = new Set<Sid>([...clocks.map(({ sid }) => sid), ...(startLater ?? [])]);
  const substituteOf = (sid: Sid): Sid => {
    needed.add(sid);
    return substitutes.get(sid) ?? sid;
  };
  const stretched = stretchTimes(plan, borrowed?.stretch ?? 1);
  const timeline = stretched.timeline
    .map((entry) => withSubstitutes(entry, substituteOf))
    .map((entry) => ({ ...entry, fault: withKeptLines(entry.fault, zooCfg.otherLines, addedLines) }));
  const kept = borrowed ? plan.expectations.filter(isLimit) : plan.expectations;
  const expectations = kept.map((one) =>
    movedExpectation(one, substituteOf, [own.servers, ensemble.servers]),
  );
  const missing = own.servers.findLast(
    ({ sid, learnerType }) => !substitutes.has(sid) && (needed.has(sid) || learnerType === 'OBSERVER'),
  );
  if (missing !== undefined) return { needs: countUpTo(missing, own.servers) };
  const isOneForOne = substitutes.size === own.servers.length && substitutes.size === ensemble.servers.length;
  if (sites !== undefined && !isOneForOne)
    return { needs: `exactly the ${counted(own.servers.length, 'server')} that its sites have` };
  const replaced: RunPlan = {
    ...stretched,
    config,
    // The zxids that a scenario begins with, and its credentials, are in no zoo.cfg.
    ensemble: { ...ensemble, initialCounter: own.initialCounter, credentials: own.credentials },
    clocks: clocks.map((clock) => ({ ...clock, sid: substituteOf(clock.sid) })),
    ...(sites && { sites: sites.map((site) => ({ ...site, servers: site.servers.map(substituteOf) })) }),
    ...(startLater && { startLater: startLater.map(substituteOf) }),
    clients: stretched.clients.map((client) => ({
      ...client,
      servers: serversOf(client, own.servers, ensemble.servers, substitutes),
    })),
    expectations,
    settlingMs: Math.max(plan.settlingMs, defaultSettlingMs(ensemble)),
    serverReleases: serverReleases?.flatMap(({ sid, release }) => {
      const substitute = substitutes.get(sid);
      return substitute === undefined ? [] : [{ sid: substitute, release }];
    }),
    // A borrowed scenario's captions explain what happens in its own ensemble.
    captions: borrowed ? undefined : plan.captions?.map((one) => movedCaption(one, substituteOf)),
    recorded: undefined,
  };
  const description = `${plan.description}\n${differences(plan, replaced, zooCfg, borrowed?.stretch)}`.trim();
  return { plan: withTimeline({ ...replaced, description }, timeline) };
}

/** A restart with `otherLines` replaces only the lines that the scenario has added, and keeps the others. */
function withKeptLines(fault: Fault, ofFile: string, addedLines: string): Fault {
  const { settings } = zooCfgChangeOf(fault);
  if (settings?.otherLines === undefined) return fault;
  const added = pairsIn(addedLines);
  const kept = otherLinesOf([...pairsIn(ofFile)].filter(([key]) => !added.has(key)));
  return { ...fault, settings: { ...settings, otherLines: joinedLines(kept, settings.otherLines) } } as Fault;
}

const isLimit = (expectation: Expectation): boolean =>
  expectationKind(expectation.kind).isLimit?.(expectation) === true;

/** The same expectation about the substitutes. A text that the scenario has written itself stays as it is. */
function movedExpectation(
  expectation: Expectation,
  substituteOf: (sid: Sid) => Sid,
  [own, others]: readonly [readonly ServerSpec[], readonly ServerSpec[]],
): Expectation {
  const { server } = 'server' in expectation ? expectation : {};
  const other = {
    ...expectation,
    ...(server !== undefined && { server: substituteOf(server) }),
    ...(expectation.kind === 'event' && { fields: fieldsWithSubstitutes(expectation, substituteOf) }),
  };
  const isWritten = expectation.text !== expectationText(expectation, scenarioNames(own, []));
  return isWritten ? other : { ...other, text: expectationText(other, scenarioNames(others, [])) };
}

function movedCaption(caption: Caption, substituteOf: (sid: Sid) => Sid): Caption {
  if (!('when' in caption)) return caption;
  const { when } = caption;
  const server = when.server === undefined ? undefined : substituteOf(when.server);
  return { ...caption, when: { ...when, server, fields: fieldsWithSubstitutes(when, substituteOf) } };
}

/** Says how many servers of its type an ensemble needs to have `last`: `4 participants` for the fourth one. */
function countUpTo(last: ServerSpec, servers: readonly ServerSpec[]): string {
  const count = servers.filter(
    ({ sid, learnerType }) => learnerType === last.learnerType && sid <= last.sid,
  ).length;
  return counted(count, last.learnerType.toLowerCase());
}

/** The sentences that are added to the description, to say how the scenario has changed on the other ensemble. */
function differences(
  own: RunPlan,
  { config = '', ensemble, expectations }: RunPlan,
  zooCfg: EnsembleConfig,
  factor = 1,
): string {
  const ofFile = pairsIn(zooCfg.otherLines);
  const added = otherLinesOf([...pairsIn(ensemble.otherLines)].filter(([key]) => !ofFile.has(key)));
  const timeout = pacingTimeout(ensemble);
  const times = [ensemble, own.ensemble].map((one) => duration(PACING_MS[timeout](one))).join(' instead of ');
  const applying =
    expectations.length === 0 ? 'do not apply' : 'do not apply, except for limits of outages and latencies';
  return [
    `Here it happens to the servers of ${config}.`,
    ...(added === '' ? [] : [`The scenario adds ${added}.`]),
    ...(factor === 1
      ? []
      : [
          `Their ${timeout} is ${times}, so everything takes ${String(Number(factor.toFixed(1)))} times as long. \`zabsim downtime\` tells how long clients wait beyond a fault.`,
        ]),
    ...(expectations.length === own.expectations.length
      ? []
      : [`The scenario's expectations are about its own ensemble and ${applying}.`]),
  ].join(' ');
}

const PACING_MS = {
  syncLimit: ({ syncLimit, tickTime }: EnsembleConfig) => syncLimit * tickTime,
  minSessionTimeout: ({ minSessionTimeout }: EnsembleConfig) => minSessionTimeout,
};

/** The timeout after which a fault is noticed. A standalone server has no timeouts but those of sessions. */
const pacingTimeout = (ensemble: EnsembleConfig): keyof typeof PACING_MS =>
  isStandalone(ensemble) ? 'minSessionTimeout' : 'syncLimit';

export function stretchFactor(plan: RunPlan, ensemble: EnsembleConfig): number {
  const timeoutMs = PACING_MS[pacingTimeout(ensemble)];
  return Math.max(1, timeoutMs(ensemble) / timeoutMs(plan.ensemble));
}

/** A client's servers in the other ensemble. It gets all if it had all, or if none has a reachable substitute. */
function serversOf(
  client: ClientPlan,
  own: readonly ServerSpec[],
  others: readonly ServerSpec[],
  substitutes: Substitutes,
): readonly Sid[] {
  const reachable = others.filter(({ clientPort }) => clientPort > 0).map(({ sid }) => sid);
  const known = client.servers
    .flatMap((sid) => substitutes.get(sid) ?? [])
    .filter((sid) => reachable.includes(sid));
  const isChosen = client.servers.length < own.length && known.length > 0;
  return isChosen ? known : reachable;
}

/** The server of another ensemble that takes the place of each server of a scenario, if there is one. */
export type Substitutes = ReadonlyMap<Sid, Sid>;

/**
 * Chooses the substitutes. If the other ensemble has all server names of the scenario, servers are matched by name.
 * Otherwise the participants are matched in the order of their sids, and so are the observers.
 */
export function matchServers(own: readonly ServerSpec[], others: readonly ServerSpec[]): Substitutes {
  const byName = matchNames(own, others);
  if (byName.size === own.length) return byName;
  const locations = (['PARTICIPANT', 'OBSERVER'] as const).flatMap((type) => {
    const [before, after] = [own, others].map((servers) => inOrder(servers, type));
    return (before ?? []).flatMap(({ sid }, index) => {
      const other = after?.[index];
      return other === undefined ? [] : [[sid, other.sid] as const];
    });
  });
  return new Map(locations);
}

function matchNames(own: readonly ServerSpec[], others: readonly ServerSpec[]): Substitutes {
  const nameOf = scenarioNames(own, []);
  const nameOfOther = scenarioNames(others, []);
  const pairs = own.flatMap(({ sid, learnerType }) => {
    const other = others.find(
      (server) => server.learnerType === learnerType && nameOfOther(server.sid) === nameOf(sid),
    );
    return other === undefined ? [] : [[sid, other.sid] as const];
  });
  return new Map(pairs);
}

const inOrder = (servers: readonly ServerSpec[], type: ServerSpec['learnerType']): readonly ServerSpec[] =>
  servers.filter(({ learnerType }) => learnerType === type).toSorted((a, b) => a.sid - b.sid);

/**
 * The same scenario, `factor` times as slow: everything begins later and faults last longer. What a fault does
 * to a link, a disk or a clock stays the same, and so do session timeouts and the intervals between requests.
 */
function stretchTimes(plan: RunPlan, factor: number): RunPlan {
  if (factor === 1) return plan;
  const longer = (ms: number): number => (ms === FOR_EVER ? ms : Math.round(ms * factor * 1000) / 1000);
  const later = moved(plan, longer);
  const timeline = later.timeline.map((entry) => ({
    ...entry,
    trigger: stretchTrigger(entry.trigger, longer),
    fault: stretchFault(entry.fault, longer),
    ending: stretchEnding(entry.ending, longer),
  }));
  return withTimeline(later, timeline);
}

type Longer = (ms: number) => number;

function stretchTrigger(trigger: Trigger, longer: Longer): Trigger {
  if (trigger.kind === 'every') return { ...trigger, interval: withTimes(trigger.interval, longer) };
  return trigger.kind === 'at' ? trigger : { ...trigger, delayMs: longer(trigger.delayMs) };
}

const stretchEnding = (ending: Ending | undefined, longer: Longer): Ending | undefined =>
  ending?.kind === 'for' ? { ...ending, ms: longer(ending.ms) } : ending;

/** Stretches the parameters of a fault that are durations, such as `restartAfter`, `down` and `within`. */
function stretchFault(fault: Fault, longer: Longer): Fault {
  const lengths = Object.entries(definitionOf(fault.kind).parameters ?? {})
    .filter(([, { type }]) => type === 'time' || type === 'timeAboveZero')
    .map(([name]) => name);
  const stretched = Object.entries(fault).map(([name, value]: [string, unknown]) => [
    name,
    lengths.includes(name) && typeof value === 'number' ? longer(value) : value,
  ]);
  return Object.fromEntries(stretched) as Fault;
}
