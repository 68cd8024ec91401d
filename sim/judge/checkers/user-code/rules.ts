/** The ways in which user code can break its promises, with the wording of their evidence. */
import { isSequential } from '../../../../protocol/database/path.ts';
import { clockTime, type Micros, micros } from '../../../kernel/time.ts';
import type { Party } from '../../../model/trace/party.ts';
import { rule, withoutValues } from '../rule.ts';
import type { EndedWatch } from '../state/application.ts';

// ------------------------------------------------------------------------------------------------ mutual-exclusion

interface SectionOverlap {
  readonly section: string;
  readonly first: { readonly party: Party; readonly since: Micros };
  readonly second: { readonly party: Party; readonly since: Micros };
  /** How long both clients were allowed to be in the section. */
  readonly allowed: Micros;
  /** Whether `allowed` applied, because a disruption such as a lost session had hit one of the two clients. */
  readonly wasExcused: boolean;
  /** Another client changed the holder's znode, and the holder neither watches nor polls it. */
  readonly wasBypassed: boolean;
  readonly until: Micros;
  /** The last pause of the first client inside the section. `to` is Infinity if the pause has not ended. */
  readonly pause: { readonly from: Micros; readonly to: Micros } | undefined;
  /** When the fault `stretch` began to hold up the work of the first client. */
  readonly stretchedAt: Micros | undefined;
  /** When a session of the first client expired while that client was in the section. */
  readonly expiredAt: Micros | undefined;
}

const NO_CAUSE = '`overlap` does not apply: the checker found no disruption that excuses this entry';

const BYPASSED =
  "`overlap` does not apply: another client changed the holder's znode, and the holder neither watches nor polls it";

const ifAlwaysShort = (section: string): string =>
  `if it can never take that long, say mayBeShort("${section}")`;

export const sectionOverlap = rule<SectionOverlap>(
  'section-overlap',
  (
    { section, first, second, allowed, wasExcused, wasBypassed, until, pause, expiredAt, stretchedAt },
    { who, when },
  ) => {
    const stay = wasExcused
      ? `stayed in it for more than ${clockTime(allowed)}, until ${clockTime(until)}`
      : 'was still in it';
    const pauseEnd = pause === undefined || pause.to > until ? '' : `, until ${clockTime(pause.to)}`;
    return [
      `${who(second.party)} entered \`${section}\` ${when(second.since)}`,
      `but ${who(first.party)}, which had entered it ${when(first.since)}, ${stay}`,
      ...(allowed > 0 && !wasExcused ? [wasBypassed ? BYPASSED : NO_CAUSE] : []),
      ...(stretchedAt === undefined || !wasExcused
        ? []
        : [
            `Zabsim stretched the work of ${who(first.party)} ${when(stretchedAt)}; ${ifAlwaysShort(section)}`,
          ]),
      ...(pause === undefined ? [] : [`${who(first.party)} was paused ${when(pause.from)}${pauseEnd}`]),
      ...(expiredAt === undefined
        ? []
        : [`the servers ended the session of ${who(first.party)} ${when(expiredAt)}`]),
    ];
  },
  ({ section, pause, expiredAt }) => ({
    section: withoutValues(section),
    wasPaused: pause !== undefined,
    hasExpired: expiredAt !== undefined,
  }),
);

// ------------------------------------------------------------------------------------------------ rising-tokens

export interface TokenUse extends ValueUse {
  readonly token: number;
}

export const tokenDoesNotRise = rule<{
  readonly resource: string;
  readonly use: TokenUse;
  readonly last: TokenUse;
}>(
  'token-does-not-rise',
  ({ resource, use, last }, { who, when }) => [
    `\`${resource}\` accepted the token ${use.token} of ${who(use.party)} ${when(use.at)}`,
    `but it had accepted the token ${last.token} of ${who(last.party)} ${when(last.at)}`,
  ],
  ({ resource }) => ({ resource: withoutValues(resource) }),
);

// ------------------------------------------------------------------------------------------------ deadlines-met

export interface Deadline {
  /** The client that has set the deadline. */
  readonly party: Party;
  /** Any client may meet the deadline (`somebodyWithin`). */
  readonly isShared: boolean;
  /** Only a pause of the client's own process stops the clock of the deadline (`alwaysWithin`). */
  readonly isFirm?: boolean;
  /** The name of the report or section that meets the deadline. */
  readonly name: string;
  readonly since: Micros;
  readonly limit: Micros;
}

export const deadlineMissed = rule<Deadline & { readonly dueAt: Micros }>(
  'deadline-missed',
  ({ party, isShared, isFirm, name, since, limit, dueAt }, { who, when }) => {
    const delay = micros(dueAt - limit - since);
    const excused = isFirm
      ? `; the ${clockTime(delay)} in which it was paused do not count`
      : `; the limit counts from ${clockTime(micros(dueAt - limit))}`;
    return [
      `${who(party)} said ${when(since)} that ${isShared ? 'somebody' : 'it'} would reach \`${name}\` within ${clockTime(limit)}${isFirm ? ', also during faults' : ''}`,
      `but ${isShared ? 'nobody had reported or' : 'it had neither reported nor'} entered \`${name}\` ${when(dueAt)}${delay > 0 ? excused : ''}`,
    ];
  },
  ({ name, isShared, isFirm }) => ({ name: withoutValues(name), isShared, ...(isFirm && { isFirm }) }),
);

// ------------------------------------------------------------------------------------------------ only-once

export interface ValueUse {
  readonly party: Party;
  readonly at: Micros;
}

export const valueRepeated = rule<{
  readonly name: string;
  readonly value: string;
  readonly first: ValueUse;
  readonly second: ValueUse;
}>(
  'value-repeated',
  ({ name, value, first, second }, { who, when }) => [
    `${who(second.party)} reported \`${name}\` for ${value} ${when(second.at)}`,
    `but ${first.party === second.party ? 'it' : who(first.party)} had already done so ${when(first.at)}`,
  ],
  ({ name }) => ({ name: withoutValues(name) }),
);

// ------------------------------------------------------------------------------------------------ code-survives

export const codeFailed = rule<{ readonly party: Party; readonly error: string }>(
  'code-failed',
  ({ party, error }, { who, when }) => [`the code of ${who(party)} came to an end ${when()}`, error],
  ({ error }) => ({ error: withoutValues(error) }),
);

// ------------------------------------------------------------------------------------------------ the user's checks

export const ownCheckFailed = rule<{ readonly party: Party; readonly because: string }>(
  'own-check-failed',
  ({ party, because }, { who, when }) => [`${who(party)} made a report ${when()}`, because],
  ({ because }) => ({ because: withoutValues(because) }),
);

export const endCheckFailed = rule<{ readonly because: string }>(
  'end-check-failed',
  ({ because }, { when }) => [`it was checked at the end of the run, ${when()}`, because],
  ({ because }) => ({ because: withoutValues(because) }),
);

// ------------------------------------------------------------------------------------------------ code-progresses

// Only `nothing-can-wake` and `deleted-before-watch` can break the promise. Every rule here is also used for a client
// that only seems to hang, and whose code may be correct. So its text states only what the client has done.

/** A client, and the znode that it waits for. */
interface WaitFor {
  readonly party: Party;
  readonly path: string;
}

export const waitsForOwnZnode = rule<WaitFor & { readonly createdAt: Micros }>(
  'waits-for-own-znode',
  ({ party, path, createdAt }, { who, when }) => [
    `${who(party)} waits for its own znode ${path}`,
    `but that znode stays as long as its session: it was created ${when(createdAt)}`,
  ],
);

interface OwnedZnode {
  readonly path: string;
  readonly owner: Party;
}

/** The client waits for `first`, whose owner waits for the first of `others`. The last znode is the client's own. */
export const waitCycle = rule<{
  readonly party: Party;
  readonly first: OwnedZnode;
  readonly others: readonly OwnedZnode[];
}>('wait-cycle', ({ party, first, others }, { who, name }) => {
  const znode = ({ path, owner }: OwnedZnode): string => `${path} of ${name(owner)}`;
  return [
    `${who(party)} waits for ${znode(first)}`,
    `but ${name(first.owner)} waits for ${others.map(znode).join(', who waits for ')}`,
  ];
});

const WHY_FORGOTTEN = {
  deleteFailed: 'its delete has failed',
  neverDeleted: 'the client never deleted it',
  answerLost: 'the answer to that create was lost',
} as const;

export type WhyForgotten = keyof typeof WHY_FORGOTTEN;

export const forgottenZnode = rule<WaitFor & { readonly createdAt: Micros; readonly why: WhyForgotten }>(
  'forgotten-znode',
  ({ party, path, createdAt, why }, { who, when }) => [
    `${who(party)} owns ${path}, and has asked for ${isSequential(path) ? 'another place behind it' : 'it again'}`,
    `but that znode stays as long as its session: it was created ${when(createdAt)}, and ${WHY_FORGOTTEN[why]}`,
  ],
  ({ why }) => ({ why }),
);

export const deletedBeforeWatch = rule<WaitFor & { readonly since: Micros }>(
  'deleted-before-watch',
  ({ party, path, since }, { who }) => [
    `${who(party)} has awaited its watch on ${path} since ${clockTime(since)}`,
    'but that znode had been deleted before the watch was set',
  ],
);

/** `ended` is undefined if the read has never set a watch. */
export const nothingCanWake = rule<WaitFor & { readonly ended: EndedWatch | undefined }>(
  'nothing-can-wake',
  ({ party, path, ended }, { who, when }) => [
    `${who(party)} waits ${when()} with no watch, request or timer that could wake it`,
    `but ${ended === undefined ? `its read of ${path} has left no watch` : endedWatchText(ended)}`,
  ],
  ({ ended }) => ({ hadWatch: ended !== undefined, hasExpired: ended?.by === 'Expired' }),
);

export const missedChange = rule<{
  readonly party: Party;
  readonly ended: EndedWatch;
  /** The source location of the request that set the watch. */
  readonly location: string | undefined;
  readonly changedAt: Micros;
}>(
  'missed-change',
  ({ party, ended, location, changedAt }, { who, when }) => [
    `${who(party)} has not seen the change of ${ended.watch.path} ${when(changedAt)}`,
    `but ${endedWatchText(ended, location)}`,
  ],
  ({ ended }) => ({ hasExpired: ended.by === 'Expired' }),
);

function endedWatchText({ watch, by, at }: EndedWatch, location?: string): string {
  const end = by === 'Expired' ? 'ended with its session' : 'fired';
  return `its watch on ${watch.path}${location === undefined ? '' : ` (${location})`} ${end} at ${clockTime(at)}, and was not set again`;
}
