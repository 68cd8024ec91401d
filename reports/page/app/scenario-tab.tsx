import type { JSX } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import { REPAIRED } from '../../../protocol/release/release.ts';
import { DEFAULT_VERSION, VERSIONS } from '../../../protocol/release/versions.ts';
import type * as EditorBundle from '../editor/editor.ts';
import type { Mark } from '../editor/editor.ts';
import { unpack } from '../model/packed.ts';
import type { PageProps } from './page.ts';
import { type DraftState, NEW_DRAFT, ScenarioDraft } from './scenario-draft.ts';

/** The name under which the bundle of the editor leaves its exports. See reports/build/page.ts. */
declare const zabsimEditor: typeof EditorBundle | undefined;

async function loadEditor(): Promise<typeof EditorBundle> {
  if (typeof zabsimEditor !== 'undefined') return zabsimEditor;
  const script = document.createElement('script');
  script.text = await unpack(document.getElementById('editor')?.textContent.trim() ?? '');
  document.head.append(script);
  return zabsimEditor as unknown as typeof EditorBundle;
}

/** The text of the scenario in an editor. It is only hidden while another tab is open, so that no typing is lost. */
export function ScenarioTab({ page, isShown }: PageProps & { readonly isShown: boolean }): JSX.Element {
  const parent = useRef<HTMLDivElement>(null);
  const [draft, setDraft] = useState<ScenarioDraft>();
  const [state, setState] = useState(NEW_DRAFT);
  useEffect(() => {
    const started = loadEditor().then(({ Editor }) =>
      parent.current === null ? undefined : new ScenarioDraft(page, Editor, parent.current, setState),
    );
    void started.then(setDraft);
    return () => void started.then((one) => one?.close());
  }, [page]);
  return (
    <section class={isShown ? 'scenario-tab shown' : 'scenario-tab'} data-state={state.kind}>
      <div class="scenario-tools" hidden={!isShown}>
        <Releases state={state} onChange={(release) => void draft?.setRelease(release)} />
      </div>
      <p class={`draft-state ${state.kind}`} aria-live="polite" hidden={!isShown && state.kind !== 'wrong'}>
        {state.isRecording ? RECORDING : STATES[state.kind]}
      </p>
      {/* The keys of the page, such as the arrows, belong to the editor here. */}
      <div class="editor" ref={parent} hidden={!isShown} onKeyDown={(event) => event.stopPropagation()} />
      {isShown && state.marks.length > 0 && (
        <Problems marks={state.marks} goTo={(mark) => draft?.goTo(mark)} />
      )}
    </section>
  );
}

const STATES: Readonly<Record<DraftState['kind'], string>> = {
  shown:
    'The page shows the run of this text. Each change runs it again. Ctrl-Space proposes keys and values. Settings of zoo.cfg go under “ensemble”.',
  changed: 'Running this text …',
  wrong: 'The scenario has a mistake. The page still shows the run before your change.',
};
const RECORDING = 'This run repeats a recording, which fits only this text. So the text cannot be changed.';

function Releases({
  state,
  onChange,
}: {
  state: DraftState;
  onChange: (release: string) => void;
}): JSX.Element {
  const { release = DEFAULT_VERSION, isRecording } = state;
  const names = new Set([
    ...(VERSIONS.includes(release) ? [] : [release]),
    REPAIRED,
    ...VERSIONS.toReversed(),
  ]);
  return (
    <label>
      Release{' '}
      <select
        value={release}
        disabled={isRecording}
        onChange={({ currentTarget }) => onChange(currentTarget.value)}
      >
        {[...names].map((name) => (
          <option key={name} value={name}>
            {name}
          </option>
        ))}
      </select>
    </label>
  );
}

const Problems = ({ marks, goTo }: { marks: readonly Mark[]; goTo: (mark: Mark) => void }): JSX.Element => (
  <ol class="problems" aria-label="Problems of the text">
    {marks.map((mark) => (
      <li>
        <button onClick={() => goTo(mark)}>
          <b class={mark.severity === 'error' ? 'bad' : undefined}>
            Line {mark.line}, {mark.severity}:
          </b>{' '}
          {mark.message}
        </button>
      </li>
    ))}
  </ol>
);
