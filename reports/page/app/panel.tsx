import type { JSX } from 'preact';
import { useEffect, useRef } from 'preact/hooks';
import { micros } from '../../../sim/kernel/time.ts';
import { afterStepText, splitBrainText } from '../../text/metrics/split-brain-text.ts';
import { withoutYaml } from '../model/recorded-run.ts';
import type { Lesson as Teaching } from '../model/tour.ts';
import { Difference } from './compared-runs.tsx';
import { TimeLink } from './links.tsx';
import { Load } from './load.tsx';
import { MomentPanel } from './moment-panel.tsx';
import { Outages } from './outages.tsx';
import type { Tab } from './page-state.ts';
import type { PageProps, RunProps } from './page.ts';
import { Promises } from './promises.tsx';
import { Narration } from './narration.tsx';
import { ScenarioTab } from './scenario-tab.tsx';
import { WriteTable } from './write-table.tsx';

const PANELS: Readonly<
  Record<Tab, readonly [title: string, panel: (props: RunProps) => JSX.Element | null]>
> = {
  moment: ['This moment', MomentPanel],
  narration: ['Narration', Narration],
  promises: ['Promises', Promises],
  outages: ['Outages', Outages],
  load: ['Load', Load],
  difference: ['Difference', Difference],
  // `Panel` draws the editor itself, because the editor stays mounted while another tab is open.
  scenario: ['Scenario', () => null],
};

export function Panel({ page, run }: RunProps): JSX.Element {
  const { lesson, followed } = page.state;
  const { captions } = run.drawn.run;
  const tabs = (Object.keys(PANELS) as readonly Tab[]).filter(
    (tab) =>
      (tab !== 'load' || page.logs === undefined) &&
      (tab !== 'difference' || run.difference !== undefined) &&
      ((tab !== 'promises' && tab !== 'scenario') || page.logs === undefined),
  );
  const shown = tabs.includes(page.state.tab) ? page.state.tab : 'moment';
  const [, Shown] = PANELS[shown];
  const hasEditor = useRef(false);
  hasEditor.current ||= shown === 'scenario';
  return (
    <aside>
      <div role="tablist" aria-label="Details">
        {tabs.map((tab) => (
          <button role="tab" aria-selected={tab === shown} onClick={() => page.set({ tab })}>
            {PANELS[tab][0]}
          </button>
        ))}
      </div>
      <div class="details">
        <SplitBrain page={page} run={run} />
        {lesson !== undefined && <Lesson page={page} lesson={lesson} />}
        {lesson === undefined && captions !== undefined && shown !== 'scenario' && (
          <button class="captions" onClick={() => page.teach(captions)}>
            Explain this run in {captions.length} steps
          </button>
        )}
        {followed > 0 && <WriteTable page={page} run={run} zxid={followed} />}
        {shown !== 'moment' && <Heard page={page} run={run} />}
        {hasEditor.current && <ScenarioTab page={page} isShown={shown === 'scenario'} />}
        <Shown page={page} run={run} />
      </div>
    </aside>
  );
}

/** Describes a split brain, which the verdict only names. It stands above every tab, because it explains them all. */
function SplitBrain({ page, run }: RunProps): JSX.Element | null {
  const { result } = run.drawn.run;
  const split = result?.splitBrains?.[0];
  if (result === undefined || split === undefined) return null;
  const link = (ms: number): JSX.Element => <TimeLink page={page} at={micros(Math.round(ms * 1000))} />;
  return (
    <p class="split-brain">
      The split began at {link(split.fromMs)}
      {withoutYaml(run.drawn.run, afterStepText(split))}.{' '}
      {split.toMs !== undefined && <>It ended at {link(split.toMs)}. </>}
      {splitBrainText(result)?.details}
    </p>
  );
}

/** Gives screen readers the sentence of the current moment, in the tabs that do not show that sentence. */
function Heard({ page, run }: RunProps): JSX.Element {
  const { who = '', text = '' } = run.sentences.findLast(({ at }) => at <= page.state.moment) ?? {};
  return (
    <p class="heard" aria-live="polite">
      {who} {text}
    </p>
  );
}

/** One stop of the tour, or one caption of the scenario. */
function Lesson({ page, lesson: { stops, index } }: PageProps & { readonly lesson: Teaching }): JSX.Element {
  const next = useRef<HTMLButtonElement>(null);
  useEffect(() => {
    if (!page.state.isPlaying) next.current?.focus();
  }, []);
  const stop = stops[index];
  const isLast = index === stops.length - 1;
  return (
    <section class="lesson" aria-label="Tour">
      <div aria-live="polite">
        {stop?.title !== undefined && <h3>{stop.title}</h3>}
        <p>{stop?.text}</p>
      </div>
      <div class="steps-of-tour">
        <small>
          {index + 1} of {stops.length}
        </small>
        <button disabled={index === 0} onClick={() => page.teach(stops, index - 1)}>
          Back
        </button>
        <button
          ref={next}
          class="next"
          onClick={() => (isLast ? page.set({ lesson: undefined }) : page.teach(stops, index + 1))}
        >
          {isLast ? 'Done' : 'Next'}
        </button>
      </div>
    </section>
  );
}
