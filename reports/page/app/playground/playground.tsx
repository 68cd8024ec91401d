import type { JSX } from 'preact';
import { useEffect, useRef } from 'preact/hooks';
import { clockTime, micros } from '../../../../sim/kernel/time.ts';
import { accountOf } from '../../model/playground/client.ts';
import { FAULT_MEANINGS, headlineOf, serversAt } from '../../model/playground/servers.ts';
import type { Turn } from '../../model/playground/turn.ts';
import type { RunProps } from '../page.ts';
import { momentIn, showDetails, startOver, stopAt, undo } from './controls.ts';
import { Film } from './film.tsx';
import { Stage } from './stage.tsx';
import type { TurnProps } from './turn-props.ts';

/** Three servers to break, and what that does to a client. It shows far less than the full view of the same run. */
export function Playground({ page, run, turn }: RunProps & { readonly turn: Turn }): JSX.Element | null {
  const { run: recorded, lanes } = run.drawn;
  // Outages are known only when the run has ended, so the effect of a fault cannot be shown before that.
  if (recorded.result === undefined && run.request.faults.length > 0) return null;
  const moment = micros(momentIn(turn, page));
  const servers = serversAt(recorded, lanes, moment);
  const props = { page, run, turn, moment, servers };
  const isBeforeFaults = turn.steps.length === 0;
  return (
    <section class="playground" aria-label="Playground">
      <div class="headline">
        <h2 aria-live="polite" tabIndex={-1}>
          {isBeforeFaults
            ? 'Three servers, one client. Break something.'
            : headlineOf(serversAt(recorded, lanes, turn.from - 1), servers)}
        </h2>
        <p>{subtitleOf(props)}</p>
      </div>
      <Stage {...props} />
      {!isBeforeFaults && <Film {...props} />}
      <div class="telling">
        {isBeforeFaults ? <Invitation {...props} /> : <Consequences {...props} />}
        <div class="ways-on">
          {!isBeforeFaults && <button onClick={() => undo(page)}>Undo</button>}
          {!isBeforeFaults && <button onClick={() => startOver(page)}>Start over</button>}
          <button onClick={() => showDetails(page)}>Show every message</button>
        </div>
      </div>
    </section>
  );
}

/** The line below the headline. During a turn it is the current step, because a phone cannot show the list beside. */
function subtitleOf({ run, turn, moment }: TurnProps): string | undefined {
  if (turn.isLast) return 'This run has no time left for another fault. Start over to go on.';
  if (turn.steps.length === 0)
    return `This is ZooKeeper, simulated in your browser. ${run.drawn.run.description}`;
  if (moment === turn.to) return 'Break or repair another server, or replay what has happened.';
  return turn.steps.findLast(({ at }) => at <= moment)?.text;
}

function Invitation({ servers }: TurnProps): JSX.Element {
  const leader = servers.find(({ role }) => role === 'leader')?.name ?? 'a server';
  return (
    <section aria-label="What to try">
      <h3>What to try</h3>
      <p>
        Every write goes through the leader, and needs a quorum: two of the three servers. Crash{' '}
        <b>{leader}</b>, and watch the others elect a new leader. Then take a second server away.
      </p>
      <dl>
        {Object.entries(FAULT_MEANINGS).map(([label, meaning]) => (
          <>
            <dt>{label}</dt>
            <dd>{meaning}</dd>
          </>
        ))}
      </dl>
    </section>
  );
}

/** What has happened to the client, and the list of steps. Both grow while the turn plays. */
function Consequences({ page, run, turn, moment }: TurnProps): JSX.Element {
  const { run: recorded } = run.drawn;
  const client = recorded.parties.find(({ kind }) => kind === 'client')?.name;
  const title = `What happened to the client ${client ?? ''}`;
  const steps = turn.steps.filter(({ at }) => at <= moment);
  const list = useRef<HTMLOListElement>(null);
  useEffect(() => list.current?.scrollTo({ top: list.current.scrollHeight }), [steps.length]);
  return (
    <>
      {/* A screen reader waits for the end of the film, because the times change with every frame. */}
      <section class="account" aria-label={title} aria-live="polite" aria-busy={page.state.isPlaying}>
        <h3>{title}</h3>
        <dl>
          {Object.entries(accountOf(recorded, { from: turn.from, to: moment })).map(([subject, fact]) => (
            <>
              <dt>{subject}</dt>
              <dd class={fact.isHit ? 'hit' : undefined}>{fact.text}</dd>
            </>
          ))}
        </dl>
      </section>
      <section class="turn-steps" aria-label="Step by step">
        <h3>Step by step</h3>
        <ol ref={list}>
          {steps.map(({ at, about, text }, index) => (
            <li class={`about-${about}`} aria-current={index === steps.length - 1 ? 'step' : undefined}>
              <button onClick={() => stopAt(page, at)}>
                <time>{clockTime(at)}</time> <span>{text}</span>
              </button>
            </li>
          ))}
        </ol>
      </section>
    </>
  );
}
