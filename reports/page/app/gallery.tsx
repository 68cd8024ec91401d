import type { JSX, TargetedKeyboardEvent } from 'preact';
import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks';
import { messageOf } from '../../../sim/kernel/errors.ts';
import { counted, sum } from '../../../sim/kernel/numbers.ts';
import { isSameRun } from '../model/compared-runs.ts';
import { bestEntry, type GalleryEntry, type GalleryGroup, searchGallery } from '../model/gallery.ts';
import type { RunRequest } from '../run-request.ts';
import type { AttachedProps } from './page.ts';

const nameOf = ({ scenario, seed, release }: RunRequest): string =>
  `${scenario}, seed ${seed}${release === undefined ? '' : `, ${release}`}`;

/** Names the open scenario, and opens the gallery. */
export function GalleryButton({ page, attached }: AttachedProps): JSX.Element {
  const [isOpen, setIsOpen] = useState(false);
  return (
    <>
      <button class="gallery-button" aria-haspopup="dialog" onClick={() => setIsOpen(true)}>
        <b>Gallery</b> <span>{page.run?.request.scenario}</span>
      </button>
      {isOpen && <Gallery page={page} attached={attached} onClose={() => setIsOpen(false)} />}
    </>
  );
}

/** The runs of this page, the library and the known defects, in groups. */
function Gallery({ page, attached, onClose }: AttachedProps & { readonly onClose: () => void }): JSX.Element {
  const dialog = useRef<HTMLDialogElement>(null);
  const [query, setQuery] = useState('');
  const { library } = page.state;
  useLayoutEffect(() => dialog.current?.showModal(), []);
  useEffect(() => {
    if (library === undefined)
      page.loadLibrary().catch((error: unknown) => page.set({ error: messageOf(error) }));
  }, []);

  const own = [...page.edits.values(), ...attached].map((request) => ({
    name:
      nameOf(request) +
      (page.edits.has(request.scenario) && !request.isEdited ? ', without your changes' : ''),
    title: request.isEdited ? 'With your changes' : '',
    request,
  }));
  const found = searchGallery([{ title: 'In this page', entries: own }, ...(library ?? [])], query);
  const count = sum(found, ({ entries }) => entries.length);
  const choose = (entry: GalleryEntry | undefined): void => {
    if (entry === undefined) return;
    const opener = dialog.current?.previousElementSibling;
    dialog.current?.close();
    // The gallery's button loses the focus, so that Space plays the run and does not open the gallery again.
    if (opener instanceof HTMLElement) opener.blur();
    void page.open(entry.request);
  };
  return (
    <dialog
      ref={dialog}
      class="gallery"
      aria-label="Gallery"
      onClose={onClose}
      onKeyDown={moveFocus}
      onClick={({ target, currentTarget }) => target === currentTarget && currentTarget.close()}
    >
      <form
        role="search"
        onSubmit={(event) => {
          event.preventDefault();
          choose(bestEntry(found, query));
        }}
      >
        <h2>Gallery</h2>
        <input
          type="search"
          aria-label="Search the gallery"
          placeholder="Search: disk, session, 3.8.4 …"
          value={query}
          onInput={({ currentTarget }) => setQuery(currentTarget.value)}
        />
        <small aria-live="polite">
          {library === undefined ? 'Reading the library …' : counted(count, 'scenario')}
        </small>
        <button type="button" onClick={() => dialog.current?.close()}>
          Close
        </button>
      </form>
      <Contents groups={found} />
      <div class="groups" key={query}>
        {found.map((group) => (
          <Group key={group.title} group={group} open={page.run?.request} choose={choose} />
        ))}
        {library !== undefined && count === 0 && <p>No scenario has all of these words.</p>}
      </div>
    </dialog>
  );
}

const idOf = ({ title }: GalleryGroup): string => `gallery-${title.replaceAll(/\W+/g, '-')}`;

function Contents({ groups }: { readonly groups: readonly GalleryGroup[] }): JSX.Element {
  const goTo = (group: GalleryGroup): void => {
    const section = document.getElementById(idOf(group));
    section?.scrollIntoView();
    section?.querySelector('button')?.focus({ preventScroll: true });
  };
  return (
    <nav aria-label="Groups">
      {groups.map((group) => (
        <button onClick={() => goTo(group)}>
          {group.title} <small>{group.entries.length}</small>
        </button>
      ))}
    </nav>
  );
}

interface GroupProps {
  readonly group: GalleryGroup;
  readonly open: RunRequest | undefined;
  readonly choose: (entry: GalleryEntry) => void;
}

const Group = ({ group, open, choose }: GroupProps): JSX.Element => (
  <section id={idOf(group)} aria-label={group.title}>
    <h3>{group.title}</h3>
    <ul>
      {group.entries.map((entry) => (
        <li>
          <button aria-current={isSameRun(entry.request, open)} onClick={() => choose(entry)}>
            <b>{entry.name}</b> <span>{entry.title}</span>{' '}
            {entry.facts !== undefined && <small>{entry.facts}</small>}
          </button>
        </li>
      ))}
    </ul>
  </section>
);

/** The arrow keys move the focus from the search field through the entries. The page's shortcuts get no keys. */
function moveFocus(event: TargetedKeyboardEvent<HTMLDialogElement>): void {
  event.stopPropagation();
  const direction = { ArrowDown: 1, ArrowUp: -1 }[event.key];
  const stops = [...event.currentTarget.querySelectorAll<HTMLElement>('input, li button')];
  const index = stops.findIndex((stop) => stop === event.target);
  if (direction === undefined || index < 0) return;
  event.preventDefault();
  stops[index + direction]?.focus();
}
