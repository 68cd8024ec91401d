import type { JSX } from 'preact';
import { clockTime } from '../../../sim/kernel/time.ts';
import { headlineOf, isFailure, KINDS } from '../../text/findings/finding.ts';
import type { EvidenceStep } from '../model/evidence.ts';
import { Steps } from './links.tsx';
import type { PageProps, RunProps } from './page.ts';

/**
 * The runs that can be compared: with and without a fault that the reader has added, or with a known defect
 * and without it.
 */
export function Runs({ page }: PageProps): JSX.Element | null {
  const { runs, current } = page.state;
  if (runs.length < 2) return null;
  const difference = page.run?.difference;
  // Another run has texts of another height above the tabs. So scroll until the tapped tab is back where it was.
  const show = (index: number, { currentTarget: tab }: { currentTarget: Element }): void => {
    const { top } = tab.getBoundingClientRect();
    page.show(index);
    requestAnimationFrame(() => scrollBy(0, tab.getBoundingClientRect().top - top));
  };
  return (
    <div class="runs">
      <div role="tablist" aria-label="Runs">
        {runs.map((run, index) => (
          <button role="tab" aria-selected={index === current} onClick={(event) => show(index, event)}>
            <Mark run={run} /> {run.label}
            <Caveat run={run} />
          </button>
        ))}
      </div>
      {difference !== undefined && (
        <button
          class="diverges-at"
          onClick={() => {
            page.set({ tab: 'difference' });
            page.goTo(difference.at);
          }}
        >
          The runs diverge at {clockTime(difference.at)}
        </button>
      )}
    </div>
  );
}

/** The mark of the run's verdict. */
function Mark({ run }: Pick<RunProps, 'run'>): JSX.Element | null {
  const [first] = run.drawn.run.findings ?? [];
  if (first === undefined) return null;
  return (
    <b class={isFailure(first) ? 'bad' : undefined} title={headlineOf(first)}>
      {KINDS[first.kind].mark}
    </b>
  );
}

/** Adds "passes, with …" to the tab of a run with a warning, because its mark `!` does not say that it has passed. */
function Caveat({ run }: Pick<RunProps, 'run'>): JSX.Element | null {
  const [first] = run.drawn.run.findings ?? [];
  if (first === undefined || first.kind === 'held' || isFailure(first)) return null;
  return <> (passes, with {first.kind === 'harm' ? 'harm' : 'a caution'})</>;
}

/** Shows the first difference between this run and the one beside it. */
export function Difference({ page, run }: RunProps): JSX.Element | null {
  const { difference } = run;
  if (difference === undefined) return null;
  const { other, at, own, others } = difference;
  const { defect } = run.drawn.run;
  const switchTo = page.state.runs.findIndex(({ request }) => request === other);
  return (
    <div class="difference">
      {defect !== undefined && (
        <p>
          <b>{defect.issue}</b> (releases: {defect.versions}). {defect.does.join(' ')}
        </p>
      )}
      <p>
        Until {clockTime(at)} both runs are the same, event by event. The next events that only one of them
        has:
      </p>
      <section>
        <h3>{run.label}</h3>
        <OwnSteps page={page} steps={own} />
      </section>
      <section>
        <h3>{page.state.runs[switchTo]?.label}</h3>
        <OwnSteps page={page} steps={others} />
      </section>
      <button onClick={() => page.show(switchTo)}>Switch to “{page.state.runs[switchTo]?.label}”</button>
    </div>
  );
}

const OwnSteps = ({ page, steps }: PageProps & { readonly steps: readonly EvidenceStep[] }): JSX.Element =>
  steps.length === 0 ? <p>Nothing that the other run does not have.</p> : <Steps page={page} steps={steps} />;
