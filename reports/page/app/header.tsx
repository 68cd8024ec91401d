import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { VERSION } from '../../../sim/run/version.ts';
import { addressOf } from './address.ts';
import { GalleryButton } from './gallery.tsx';
import { startTour } from './keyboard.ts';
import type { AttachedProps, PageProps } from './page.ts';
import { shownTurn, showPlayground } from './playground/controls.ts';

export const Header = ({ page, attached }: AttachedProps): JSX.Element => (
  <header class="top">
    <h1>
      Zabsim <small>{VERSION}</small>
    </h1>
    {page.logs !== undefined ? (
      <span class="choice">From the logs of real servers. Nothing here is simulated.</span>
    ) : attached[0]?.real !== undefined ? (
      <Rounds page={page} attached={attached} />
    ) : (
      <Scenarios page={page} attached={attached} />
    )}
    <button class="keys" onClick={() => page.set({ isHelpOpen: true })}>
      Keys
    </button>
    <button class="theme" onClick={() => page.set({ isDark: !page.state.isDark })}>
      {page.state.isDark ? 'Light' : 'Dark'}
    </button>
  </header>
);

function Scenarios({ page, attached }: AttachedProps): JSX.Element {
  const request = page.run?.request;
  // Without this, each update of the page would put the run's seed back while the reader types.
  const [typedSeed, setTypedSeed] = useState<string>();
  const isInPlayground = shownTurn(page) !== undefined;
  return (
    <>
      <div class="choice">
        <GalleryButton page={page} attached={attached} />
        {!isInPlayground && (
          <label>
            Seed{' '}
            <input
              size={6}
              value={typedSeed ?? request?.seed ?? '1'}
              onInput={({ currentTarget }) => setTypedSeed(currentTarget.value)}
              onChange={({ currentTarget }) => {
                const seed = currentTarget.value.trim();
                if (request === undefined || seed === '') setTypedSeed(undefined);
                else void page.open({ ...request, seed }).then(() => setTypedSeed(undefined));
              }}
            />
          </label>
        )}
      </div>
      <div class="tools">
        {!isInPlayground && <button onClick={() => showPlayground(page)}>Playground</button>}
        <button onClick={() => void startTour(page)}>Tour</button>
        <CopyLink page={page} />
        <button title="As a scenario file, to run it again or to share it" onClick={() => void page.save()}>
          Save
        </button>
      </div>
    </>
  );
}

/** A page of runs on real servers offers only those runs, so that nobody mistakes a simulated run for a real one. */
const Rounds = ({ page, attached }: AttachedProps): JSX.Element => (
  <div class="choice">
    <strong>Real servers, ZooKeeper {attached[0]?.real?.release}</strong>
    <select
      aria-label="Round"
      onChange={({ currentTarget }) => {
        const chosen = attached[currentTarget.selectedIndex];
        if (chosen !== undefined) void page.open(chosen);
        currentTarget.blur();
      }}
    >
      {attached.map(({ scenario, real }) => (
        <option>
          {scenario}, round {real?.number}
        </option>
      ))}
    </select>
  </div>
);

const NOT_COPIED =
  'No link was copied, because the text in the editor has no run yet. Correct its mistake, or save it as a file.';

function CopyLink({ page }: PageProps): JSX.Element {
  const [isCopied, setIsCopied] = useState(false);
  const copy = async (): Promise<void> => {
    if (page.drafts.has(page.run?.request.scenario ?? '')) {
      page.set({ error: NOT_COPIED });
      return;
    }
    const address = (await addressOf(page)) ?? '';
    await navigator.clipboard.writeText(new URL(address, location.href).href);
    setIsCopied(true);
    setTimeout(() => setIsCopied(false), 2000);
  };
  return (
    <button title="To this run and this moment" onClick={() => void copy()}>
      {isCopied ? 'Copied' : 'Copy link'}
    </button>
  );
}
