import type { JSX } from 'preact';
import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks';
import { addressOfAttached, namesRun } from '../app/address.ts';
import { App } from '../app/app.tsx';
import type { AttachedProps } from '../app/page.ts';
import type { Overview } from './overview.ts';
import { OverviewView } from './overview-view.tsx';

/** The root of a report of many runs. The address decides what it shows, so links and the Back button work. */
export function OverviewOrRun({
  page,
  attached,
  overview,
}: AttachedProps & { readonly overview: Overview }): JSX.Element {
  const [isRun, setIsRun] = useState(namesRun(attached));
  /** The URL fragment of the row that was opened last. That row gets the focus on the return to the overview. */
  const opened = useRef('');
  const back = useRef<HTMLAnchorElement>(null);
  useLayoutEffect(() => {
    const follow = (): void => {
      if (attached.some((_, index) => addressOfAttached(index) === location.hash))
        opened.current = location.hash;
      setIsRun(namesRun(attached));
    };
    addEventListener('popstate', follow);
    return () => removeEventListener('popstate', follow);
  }, [attached]);
  useLayoutEffect(() => {
    if (isRun) return;
    // Back in the overview, the run is dropped, so that the next run neither waits for it nor shows it while loading.
    page.closeAll();
    page.abandonRuns();
    page.set({ runs: [] });
  }, [page, isRun]);
  // The browser takes the focus away when it has followed a link, so a layout effect would come too early.
  useEffect(() => {
    (back.current ?? document.querySelector<HTMLElement>(`a[href="${opened.current}"]`))?.focus();
  }, [isRun]);
  if (!isRun) return <OverviewView page={page} overview={overview} />;
  return (
    <>
      <nav class="to-overview" aria-label="Report">
        <a ref={back} href="#overview">
          ← Overview of {overview.command}
        </a>
      </nav>
      <App page={page} attached={attached} />
    </>
  );
}
