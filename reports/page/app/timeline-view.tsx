import type { JSX } from 'preact';
import type { PageProps, RunProps } from './page.ts';
import { SPEEDS } from './player.ts';
import { Summary } from './promises.tsx';
import { Runs } from './compared-runs.tsx';
import { Description } from './description.tsx';
import { TimelineCanvas } from './timeline-canvas.tsx';
import { type TimelineHandle, useTimeline } from './use-timeline.ts';
import { WhatIf } from './what-if.tsx';
import { MESSAGE_KINDS, type MessageKind } from '../model/message-kinds.ts';
import { footOf, HEAD, placeLanes } from '../timeline/scene.ts';

export function TimelineView({ page, run }: RunProps): JSX.Element {
  const handle = useTimeline(page, run);
  const { title, description } = run.drawn.run;
  const { menu } = page.state;
  const height = HEAD + placeLanes(run.drawn, 0, 0).hidden + footOf(run.drawn, run.chances);
  return (
    <section class="timeline" aria-label="Timeline">
      <h2 tabIndex={-1}>{title}</h2>
      <Summary page={page} run={run} />
      <Description text={description} />
      <Runs page={page} />
      <div class="toolbar">
        <Legend page={page} />
        <TimeAxis page={page} />
      </div>
      <div class="canvas" style={{ '--lanes': `${height}px` }}>
        <TimelineCanvas page={page} run={run} handle={handle} />
        {menu !== undefined && page.isSimulated && <WhatIf page={page} menu={menu} />}
      </div>
      <footer>
        <Playback page={page} />
        <OverviewStrip {...handle} />
        {page.isSimulated && <button onClick={() => page.offerFaults()}>What if …</button>}
      </footer>
    </section>
  );
}

/** Plays the run as a film, in compact time. */
function Playback({ page }: PageProps): JSX.Element {
  const { isPlaying, speed } = page.state;
  return (
    <>
      <button class="play" onClick={() => page.play()}>
        {isPlaying ? 'Pause' : 'Play'}
      </button>
      <select
        aria-label="Speed"
        value={String(speed)}
        onChange={({ currentTarget }) => {
          page.set({ speed: Number(currentTarget.value) });
          currentTarget.blur();
        }}
      >
        {SPEEDS.map((each) => (
          <option value={String(each)}>{each}×</option>
        ))}
      </select>
    </>
  );
}

/** A strip that shows the whole run. A click or a drag on it moves the visible part of the timeline. */
function OverviewStrip({ overview, move }: TimelineHandle): JSX.Element {
  const centreAt = (x: number): void => {
    const width = overview.current?.clientWidth ?? 1;
    move((view) => view.centre(x / width));
  };
  return (
    <canvas
      ref={overview}
      class="overview"
      role="img"
      aria-label="The whole run: who leads, the faults, and how much is committed"
      title="Drag to move the visible part. Keys: A, D, W, S; 0 shows all."
      onPointerDown={({ offsetX, pointerId }) => {
        overview.current?.setPointerCapture(pointerId);
        centreAt(offsetX);
      }}
      onPointerMove={({ offsetX, pointerId }) => {
        if (overview.current?.hasPointerCapture(pointerId) === true) centreAt(offsetX);
      }}
    />
  );
}

const TITLES: Readonly<Record<MessageKind, string>> = {
  votes: 'Votes',
  sync: 'Synchronization',
  proposals: 'Proposals',
  acks: 'Acks',
  commits: 'Commits',
  clients: 'Clients',
  pings: 'Pings',
  streams: 'Between processes',
};

/** The kinds of messages as they are drawn. Each can be hidden. */
function Legend({ page }: PageProps): JSX.Element {
  const { hidden } = page.state;
  const toggle = (kind: MessageKind): void => {
    const next = new Set(hidden);
    if (!next.delete(kind)) next.add(kind);
    page.set({ hidden: next });
  };
  if (page.logs !== undefined)
    return (
      <div class="legend">
        <span>
          <span class="line votes" /> Votes, where their receivers logged them
        </span>
      </div>
    );
  const hasStreams = page.run?.drawn.run.messages.kind.includes(MESSAGE_KINDS.indexOf('streams')) === true;
  return (
    <div class="legend" role="group" aria-label="Messages">
      {MESSAGE_KINDS.filter((kind) => kind !== 'streams' || hasStreams).map((kind) => (
        <button aria-pressed={!hidden.has(kind)} onClick={() => toggle(kind)}>
          <span class={`line ${kind}`} />
          {TITLES[kind]}
        </button>
      ))}
      <span title="The client got an error, for example because the znode exists.">
        <span class="answer" /> Error
      </span>
      <span title="The client lost its connection before it got an answer.">
        <span class="answer unknown" /> Unknown
      </span>
      {page.run?.drawn.visits[0] !== undefined && <span class="proposals">▬ Section</span>}
      {page.run?.drawn.fakeCalls[0] !== undefined && <span class="proposals">▪ Call of a fake</span>}
    </div>
  );
}

const AXES = [
  ['compact', 'Compact time', 'Quiet stretches are short'],
  ['clock', 'Clock time', 'Every second has the same width'],
] as const;

function TimeAxis({ page }: PageProps): JSX.Element {
  return (
    <div class="switch" role="group" aria-label="Time">
      {AXES.map(([axis, title, meaning]) => (
        <button title={meaning} aria-pressed={page.state.axis === axis} onClick={() => page.set({ axis })}>
          {title}
        </button>
      ))}
    </div>
  );
}
