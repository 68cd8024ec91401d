/**
 * Makes the plan that repeats an episode. Only numbers are taken from the logs and the zoo.cfg, so the plan has no host
 * name, address, path or session id. The plan goes through the loader of scenarios, so that it can be saved and loaded
 * again.
 */
import { pick } from 'es-toolkit/object';
import type { EnsembleConfig } from '../../../../protocol/config.ts';
import { MAX_SERVERS, type Sid, sid as toSid } from '../../../../protocol/ids.ts';
import { DEFAULT_VERSION, versionNamed } from '../../../../protocol/release/versions.ts';
import {
  defaultOf,
  definitionOf,
  type ServerSettings,
  SETTING_NAMES,
  type SettingName,
  withDefaults,
} from '../../../../protocol/settings.ts';
import { settingText } from '../../../../sim/model/plan/text/settings.ts';
import { loadText } from '../../../format/loader.ts';
import type { RunPlan } from '../../../../sim/model/plan/plan.ts';
import { duration } from '../../../../sim/kernel/numbers.ts';
import { fileKey, timeText } from '../../../../sim/kernel/quantities.ts';
import { byTimeout, type Workload } from '../data/workload.ts';
import { type Fact, USUAL_SIZE } from '../facts.ts';
import type { Incident } from '../incident.ts';
import { clientsOf, GUESSED } from './clients.ts';
import { type Episode, isCutOff, loggedMsOf } from './episode.ts';
import { BEGINNING_MS, BOOT_MS, leadershipAt, faultPhaseMsOf, nameOf, timelineOf } from './timeline.ts';
import type { WhatIfOptions } from './what-if.ts';

/** All that is known of the real ensemble. */
export interface RealEnsemble {
  readonly incident: Incident;
  readonly facts: readonly Fact[];
  readonly config?: EnsembleConfig | undefined;
  readonly workload?: Workload | undefined;
}

export interface Planned {
  readonly plan: RunPlan;
  /** The release of the real servers, if it is known. Otherwise the plan has the default one. */
  readonly release: string | undefined;
  /** What is guessed or differs from reality. Each note follows the words "The scenario has". */
  readonly notes: readonly string[];
}

/** Messages use this name for a scenario that is not saved. */
export const DEFAULT_SCENARIO_FILE = 'outage.yaml';

/** The scenario goes on for this long after the episode, so that an election can end and clients can come back. */
const TAIL_MS = 8000;
/** A `--what-if` with longer timeouts prolongs the scenario by at most this, so that its runs stay quick. */
const LONGEST_DETECTION_MS = 600_000;

export function planOf(
  real: RealEnsemble,
  episode: Episode,
  change?: WhatIfOptions,
): Planned | { readonly problem: string } {
  const { incident, facts } = real;
  const workload = workloadOf(real);
  const known = knownSettings(real, workload);
  const settings = withDefaults({ ...known, ...change?.settings });
  const faultPhaseMs = Math.round(faultPhaseMsOf(episode, facts)) + TAIL_MS;
  // The scenario is prolonged for longer timeouts, because the ensemble then notices a fault later than it did.
  const laterMs = Math.min(
    LONGEST_DETECTION_MS,
    Math.max(0, detectionMs(settings) - detectionMs(withDefaults(known))),
  );
  const clients = clientsOf(workload, faultPhaseMs);
  const servers = serversOf(real, episode);
  const release = versionNamed(incident.release ?? '');
  const written = {
    name: 'outage',
    description: descriptionOf(episode),
    generated: true,
    release: change?.release ?? release ?? DEFAULT_VERSION,
    ensemble: {
      servers,
      ...Object.fromEntries(changedIn(settings).map((name) => [fileKey(name), settingText(name, settings)])),
    },
    processes: { boot: timeText(BOOT_MS) },
    clients: clients.written,
    timeline: timelineOf(incident, episode, facts),
    duration: timeText(BEGINNING_MS + faultPhaseMs + laterMs),
  };
  const loaded = loadText(DEFAULT_SCENARIO_FILE, JSON.stringify(written, undefined, 1));
  if (!loaded.ok) return { problem: loaded.problems[0]?.message ?? '' };
  const guessed = (['tickTime', 'initLimit', 'syncLimit'] as const).filter(
    (name) => incident.settings[name] === undefined,
  );
  const notes = [
    servers.length > incident.servers.length && `${servers.length} servers (a guess)`,
    guessed.length > 0 &&
      `${guessed.map((name) => `${name}=${settings[name]}`).join(', ')} (a guess; a zoo.cfg would tell)`,
    episode.faults.some(({ isGuess }) => isGuess) && 'a guess at what made a server silent',
    !real.workload?.sessions.length &&
      workload.sessions.length > 0 &&
      'sessions like those that expired (a guess)',
    episode.isShortened && `only the first ${duration(episode.to - episode.from)}`,
  ];
  return { plan: loaded.plan, release, notes: [...notes.filter((note) => note !== false), ...clients.notes] };
}

const changedIn = (settings: ServerSettings): SettingName[] =>
  SETTING_NAMES.filter((name) => settings[name] !== defaultOf(name, settings));

const detectionMs = ({ tickTime, initLimit, syncLimit }: ServerSettings): number =>
  tickTime * (initLimit + syncLimit);

function descriptionOf(episode: Episode): string {
  if (episode.faults.length === 0)
    return 'A real ensemble, without faults: its logs show none that can be repeated.';
  const length = `${duration(loggedMsOf(episode))}${isCutOff(episode) ? ' or more' : ''}`;
  const harm = episode.outages.length === 0 ? 'No line shows an outage' : `Nobody could write for ${length}`;
  return `The faults in the logs of a real ensemble, from second ${BEGINNING_MS / 1000} on. ${harm}.`;
}

/** Without data folders, only the timeouts of expired sessions are known. */
function workloadOf({ workload, facts }: RealEnsemble): Workload {
  const expired = facts.flatMap((fact) => (fact.type === 'expired' ? [fact.timeoutMs] : []));
  const guessed = byTimeout(expired).map(({ timeoutMs }) => ({ timeoutMs, count: GUESSED.sessions }));
  const sessions = workload?.sessions.length ? workload.sessions : guessed;
  return {
    load: workload?.load,
    size: workload?.size,
    sessions: sessions.filter(({ timeoutMs }) => timeoutMs > 0),
  };
}

/**
 * Collects the settings of the real ensemble. Defaults are left out, because some of them follow tickTime and must
 * change with it. Settings with text are left out, because such a text is the digest of a password.
 */
function knownSettings({ incident, config }: RealEnsemble, { sessions }: Workload): Partial<ServerSettings> {
  const hasNoText = (name: SettingName): boolean => definitionOf(name).value.type !== 'text';
  const logged = Object.entries(incident.settings).filter(([, value]) => value > 0);
  const set: Partial<ServerSettings> = {
    ...(config && pick(config, changedIn(config).filter(hasNoText))),
    ...Object.fromEntries(logged),
  };
  // The bounds of session timeouts are widened to include the real timeouts, because the servers have granted those.
  const timeouts = sessions.map(({ timeoutMs }) => timeoutMs).toSorted((a, b) => a - b);
  const [shortest = Infinity, longest = 0] = [timeouts[0], timeouts.at(-1)];
  const { minSessionTimeout, maxSessionTimeout } = withDefaults(set);
  return {
    ...set,
    ...(shortest < minSessionTimeout && { minSessionTimeout: shortest }),
    ...(longest > maxSessionTimeout && { maxSessionTimeout: longest }),
  };
}

/**
 * Makes the servers of the scenario. Each name has the real id, but the ids are swapped so that the same servers lead:
 * with equal histories, the highest id wins an election.
 */
function serversOf({ incident, config }: RealEnsemble, episode: Episode): object[] {
  const observers = incident.servers.filter(({ isObserver }) => isObserver).map(({ sid }) => sid);
  const targets = episode.faults.flatMap(({ sid, peers = [] }) => [sid, ...peers]);
  const all = new Set([...incident.servers.map(({ sid }) => sid), ...targets]);
  // Without a zoo.cfg, servers are added up to the usual size, because excerpts often lack one. A single server stays
  // alone if it is standalone, or never had a term.
  const least =
    config === undefined && (all.size !== 1 || (incident.leaders.length > 0 && !incident.isStandalone))
      ? observers.length + USUAL_SIZE
      : 0;
  for (let sid = 1; all.size < least; sid++) all.add(toSid(sid));
  const sids = [...all].toSorted((a, b) => a - b);
  const voters = sids.filter((sid) => !observers.includes(sid)).toReversed();
  const later = incident.leaders.filter(({ from }) => from > episode.from && from <= episode.to);
  const leaders = [leadershipAt(incident, episode.from), ...later].flatMap((leader) => leader?.sid ?? []);
  // If there was no outage, a server without a fault must lead, because a fault of the leader would have caused one.
  const spared = episode.outages.length === 0 ? voters.filter((sid) => !targets.includes(sid)) : [];
  const ranking = [...new Set([...leaders, ...spared, ...voters])].filter((sid) => voters.includes(sid));
  const areValid = sids.every((sid) => sid < MAX_SERVERS);
  const idOf = (sid: Sid): number => (areValid ? sid : sids.indexOf(sid) + 1);
  return sids.map((sid) => ({
    name: nameOf(sid),
    id: idOf(voters[ranking.indexOf(sid)] ?? sid),
    role: observers.includes(sid) ? 'observer' : undefined,
    group: [...(config?.groups ?? [])].find(([, members]) => members.includes(sid))?.[0],
    weight: config?.groups && config.weights?.get(sid),
  }));
}
