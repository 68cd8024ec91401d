import { messageOf } from '../../../sim/kernel/errors.ts';
import { isSameRun } from '../model/compared-runs.ts';
import { isLink, type PageLink, readLink, writeLink } from '../model/link.ts';
import type { RunRequest } from '../run-request.ts';
import type { Page } from './page.ts';

/** The URL changes at most once in this time, because browsers refuse frequent changes. */
const INTERVAL_MS = 400;

/** The URL fragment that links to the run and the moment that the reader sees. */
export async function addressOf({
  run,
  sharedTexts,
  state: { moment, axis, visible },
}: Page): Promise<string | undefined> {
  if (run === undefined) return undefined;
  const text = sharedTexts.get(run.request.text ?? '');
  const request = text === undefined ? run.request : { ...run.request, text };
  return `#${await writeLink({ request, moment, axis, ...(visible !== undefined && { visible }) })}`;
}

/** The URL fragment for an embedded run, as an overview links to it. It can name a round of real servers too. */
export const addressOfAttached = (index: number): string => `#run=${index}`;

const attachedAt = (attached: readonly RunRequest[]): RunRequest | undefined =>
  attached[Number(new URLSearchParams(location.hash.slice(1)).get('run') ?? NaN)];

/** Whether the URL names a run. If it does not, a report of many runs shows its overview. */
export const namesRun = (attached: readonly RunRequest[]): boolean =>
  attachedAt(attached) !== undefined || isLink(location.hash);

/** Shows what the address says. Returns false if it names no run. */
export async function openAddress(page: Page, attached: readonly RunRequest[]): Promise<boolean> {
  const ofRow = attachedAt(attached);
  const link: PageLink | string | undefined =
    ofRow === undefined ? await readLink(location.hash).catch(messageOf) : { request: ofRow };
  // A damaged link opens no run at all, because the reader could mistake a default run for the linked one.
  if (typeof link === 'string') {
    page.set({ error: link });
    return true;
  }
  if (link === undefined) return false;
  const isLinked = (request: RunRequest): boolean => isSameRun(request, link.request);
  const open = page.state.runs.findIndex(({ request }) => isLinked(request));
  if (open >= 0) page.show(open);
  // Prefer the run that is embedded in the page, which may have data that a link cannot hold, such as its findings.
  else await page.open(attached.find(isLinked) ?? link.request);
  page.set({ axis: link.axis ?? 'compact' });
  // A link with a moment but no `visible` shows the whole run. A link with neither keeps the view of `openingOf`.
  if (link.moment !== undefined || link.visible !== undefined) page.set({ visible: link.visible });
  if (link.moment !== undefined) page.goTo(link.moment);
  return true;
}

/**
 * Keeps the address up to date, so that it is always a link to what the reader sees. The Back button returns
 * to the run that was shown before a new one was opened. While `isRunShown` is false, the address stays as it is.
 */
export function keepAddress(
  page: Page,
  attached: readonly RunRequest[],
  isRunShown = (): boolean => true,
): void {
  let known = page.state.runs;
  /** How many URLs are being opened. The reader may press Back or Forward again before a run has loaded. */
  let opening = 0;
  let timer: ReturnType<typeof setTimeout> | undefined;
  const write = async (how: 'pushState' | 'replaceState'): Promise<void> => {
    const address = await addressOf(page);
    if (opening === 0 && isRunShown()) history[how](null, '', address);
  };
  page.subscribe(() => {
    const { run } = page;
    // A round of real servers cannot be written into a link, so the URL stays as it is.
    if (opening > 0 || run === undefined || run.request.real !== undefined) return;
    const isNew = !known.some(({ request }) => isSameRun(request, run.request));
    known = page.state.runs;
    if (isNew) void write('pushState');
    else
      timer ??= setTimeout(() => {
        timer = undefined;
        void write('replaceState');
      }, INTERVAL_MS);
  });
  addEventListener('popstate', () => {
    clearTimeout(timer);
    timer = undefined;
    opening++;
    void openAddress(page, attached).finally(() => {
      opening--;
      known = page.state.runs;
    });
  });
}
