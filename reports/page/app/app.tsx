import type { JSX } from 'preact';
import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks';
import { Header } from './header.tsx';
import { Help } from './help.tsx';
import { handleKey } from './keyboard.ts';
import { Panel } from './panel.tsx';
import { shownTurn } from './playground/controls.ts';
import { Playground } from './playground/playground.tsx';
import { TimelineView } from './timeline-view.tsx';
import { useTheme } from './use-theme.ts';
import { Verdict } from './verdict.tsx';
import type { AttachedProps } from './page.ts';

export function App({ page, attached }: AttachedProps): JSX.Element {
  const [, setState] = useState(page.state);
  // The first run starts right after the first render. `useEffect` would subscribe too late to see that change.
  useLayoutEffect(() => page.subscribe(() => setState(page.state)), [page]);
  useEffect(() => {
    const onKey = (event: KeyboardEvent): void => handleKey(page, event);
    addEventListener('keydown', onKey);
    return () => removeEventListener('keydown', onKey);
  }, [page]);
  const { isDark, error, task, isHelpOpen } = page.state;
  useTheme(isDark);
  useKeptFocus();
  const turn = shownTurn(page);
  return (
    <main
      onDragOver={(event) => event.preventDefault()}
      onDrop={(event) => {
        event.preventDefault();
        const file = event.dataTransfer?.files[0];
        if (file !== undefined && page.isSimulated)
          void file.text().then((text) => page.openFile(file.name, text));
      }}
    >
      <Header page={page} attached={attached} />
      {page.run !== undefined && turn === undefined && <Verdict page={page} run={page.run} />}
      {error !== undefined && <p role="alert">{error}</p>}
      {task !== undefined && (
        <p role="status">
          {task.text} … {task.share !== undefined && <progress value={task.share} />}{' '}
          {task.canCancel === true && <button onClick={() => page.cancelExplanation()}>Cancel</button>}
        </p>
      )}
      {page.run !== undefined && turn !== undefined && <Playground page={page} run={page.run} turn={turn} />}
      {page.run !== undefined && turn === undefined && (
        <div
          class={
            page.state.runs.some(({ drawn }) => drawn.run.stories?.length) ? 'columns with-story' : 'columns'
          }
        >
          <TimelineView page={page} run={page.run} />
          <Panel page={page} run={page.run} />
        </div>
      )}
      {isHelpOpen && <Help page={page} />}
    </main>
  );
}

/** If a change removes the control that has the focus, the heading of the run gets it. */
function useKeptFocus(): void {
  const focused = useRef<Element | null>(null);
  if (document.activeElement !== document.body) focused.current = document.activeElement;
  useLayoutEffect(() => {
    if (focused.current?.isConnected === false && document.activeElement === document.body)
      document.querySelector<HTMLElement>('h2[tabindex]')?.focus({ preventScroll: true });
  });
}
