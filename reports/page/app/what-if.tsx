import type { JSX } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import { clockTime } from '../../../sim/kernel/time.ts';
import { faultsFor } from '../model/compared-runs.ts';
import type { PageState } from './page-state.ts';
import type { PageProps } from './page.ts';

interface Props extends PageProps {
  readonly menu: NonNullable<PageState['menu']>;
}

/** Adds a fault at the moment that the reader looks at, and opens the new run beside the first. */
export function WhatIf({ page, menu: { x, y, target } }: Props): JSX.Element {
  const dialog = useRef<HTMLDivElement>(null);
  const [written, setWritten] = useState(`crash: ${target}`);
  const [problem, setProblem] = useState<string>();
  useEffect(() => dialog.current?.querySelector('button')?.focus(), []);

  const parties = page.run?.drawn.run.parties ?? [];
  const isClient = parties.some(({ name, kind }) => name === target && kind === 'client');
  // The menu stays open until the new run has ended. A second click in that time must not add the fault again.
  const isAdding = useRef(false);
  const add = async (fault: string): Promise<void> => {
    if (isAdding.current) return;
    isAdding.current = true;
    setProblem(await page.addFault(fault));
    isAdding.current = false;
  };
  return (
    <div
      ref={dialog}
      class="menu"
      role="dialog"
      aria-label="What if"
      style={{ left: `min(${x}px, 100% - 330px)`, top: `min(${y}px, 100% - 250px)` }}
    >
      <h3>What if, at {clockTime(page.state.moment)} …</h3>
      {faultsFor(target, isClient).map(({ label, fault }) => (
        <button onClick={() => void add(fault)}>{label}</button>
      ))}
      <form
        onSubmit={(event) => {
          event.preventDefault();
          void add(written);
        }}
      >
        <label>
          Or as in a scenario file
          <input
            value={written}
            aria-invalid={problem !== undefined}
            aria-describedby="fault-problem"
            onInput={({ currentTarget }) => {
              setWritten(currentTarget.value);
              setProblem(undefined);
            }}
          />
        </label>
        <p id="fault-problem" role="alert">
          {problem}
        </p>
        <button type="submit">Run it</button>{' '}
        <button type="button" onClick={() => page.set({ menu: undefined })}>
          Cancel
        </button>
      </form>
    </div>
  );
}
