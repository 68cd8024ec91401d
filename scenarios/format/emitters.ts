/** Reads the role in the `on` of an event. */
import { ROLE_WORDS, type Role, type Target } from '../../sim/catalogues/targets.ts';
import type { TimelineEntry, When } from '../../sim/plan/fault-plan.ts';
import type { SourceLocation } from './source-location.ts';

/** A fault strikes one process, but an event may come from each that has the role. */
const ALL_OF: Partial<Record<Target['kind'], Role>> = {
  anyFollower: 'followers',
  anyObserver: 'observers',
  anyServer: 'allServers',
  anyClient: 'clients',
};

export function asEmitters(target: Target): Target {
  const all = ALL_OF[target.kind];
  return all === undefined ? target : { kind: all };
}

type Timing = Pick<TimelineEntry, 'trigger' | 'ending'>;

/**
 * Replaces `on: any follower` with `on: followers`, and so on. So no plan that is read today has such a role, and a
 * failure file that has one is of 0.5.0 or earlier. There it meant the first follower, and the file must still repeat.
 */
export function withAllEmitters(
  { trigger, ending }: Timing,
  isRecorded: boolean,
  location: SourceLocation,
): Timing {
  const read = <Event extends When>(event: Event, key: string): Event => {
    if (event.on?.kind === 'nextServer')
      location
        .at(key, 'on')
        .needless('in `on`, `next server` is always the first server', 'its name, or `all`');
    const all = event.on && ALL_OF[event.on.kind];
    if (event.on === undefined || all === undefined) return event;
    if (!isRecorded) return { ...event, on: asEmitters(event.on) };
    location
      .at(key, 'on')
      .needless('in a failure file, only the first process with this role counts', `\`${ROLE_WORDS[all]}\``);
    return event;
  };
  return {
    trigger: trigger.kind === 'when' ? read(trigger, 'when') : trigger,
    ending: ending?.kind === 'untilEvent' ? read(ending, 'until') : ending,
  };
}
