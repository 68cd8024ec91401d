import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { type EvidenceStep, stepsOf, historySteps } from '../model/evidence.ts';
import { readQuery } from '../model/query.ts';
import { momentText } from '../model/round-time.ts';
import type { Sentence } from '../model/sentences.ts';
import type { SearchState } from './page-state.ts';
import type { PageProps, RunProps } from './page.ts';
import { Steps } from './links.tsx';

/** The timeline as text, and the search in it. */
export function Narration({ page, run }: RunProps): JSX.Element {
  const { search } = page.state;
  const query =
    page.logs === undefined ? readQuery(search.text) : { words: search.text.trim().toLowerCase() };
  return (
    <div class="narration">
      <label class="search">
        Search
        <input
          type="search"
          value={search.text}
          placeholder={page.logs === undefined ? '/znode, zxid, session or a word' : 'a word'}
          onInput={({ currentTarget }) => page.search(currentTarget.value)}
        />
      </label>
      {'about' in query ? (
        <Found page={page} run={run} search={search} />
      ) : (
        <Sentences
          run={run}
          page={page}
          sentences={run.sentences.filter((sentence) => contains(sentence, query.words))}
        />
      )}
    </div>
  );
}

const contains = ({ who = '', text }: Sentence, words: string): boolean =>
  `${who} ${text}`.toLowerCase().includes(words);

function Found({
  page,
  run,
  search: { text, found },
}: RunProps & { readonly search: SearchState }): JSX.Element {
  if (found === undefined) return <p>Searching …</p>;
  const { count, events, znodeHistory } = found;
  if (count === 0 && znodeHistory.length === 0) return <p>No event concerns {text}.</p>;
  return (
    <>
      {znodeHistory.length > 0 && (
        <ZnodeHistory key={text} page={page} path={text} steps={historySteps(znodeHistory, run.drawn.run)} />
      )}
      <p>
        {count > events.length && `The first ${events.length} of `}
        {count === 1 ? '1 event' : `${count.toLocaleString('en')} events`} in the trace
      </p>
      <Steps page={page} steps={stepsOf(events, run.drawn.run)} />
    </>
  );
}

const STEPS_AT_ONCE = 200;

function ZnodeHistory({
  page,
  path,
  steps,
}: PageProps & { readonly path: string; readonly steps: readonly EvidenceStep[] }): JSX.Element {
  const [shown, setShown] = useState(STEPS_AT_ONCE);
  return (
    <>
      <h3>History of {path}</h3>
      <Steps page={page} steps={steps.slice(0, shown)} />
      {steps.length > shown && (
        <button onClick={() => setShown(shown * 2)}>
          Show more of the {steps.length.toLocaleString('en')} steps
        </button>
      )}
    </>
  );
}

/** The logs of weeks have too many sentences for one list. */
const MAX_SENTENCES = 1000;

function Sentences({
  page,
  run,
  sentences,
}: RunProps & { readonly sentences: readonly Sentence[] }): JSX.Element {
  const current = sentences.findLast(({ at }) => at <= page.state.moment);
  if (sentences.length === 0) return <p>No sentence of the narration contains this.</p>;
  const first = Math.max(0, (current === undefined ? 0 : sentences.indexOf(current)) - MAX_SENTENCES / 2);
  const isCut = page.logs !== undefined && sentences.length > MAX_SENTENCES;
  return (
    <ol>
      {isCut && <li>Of {sentences.length.toLocaleString('en')} sentences, these are next to this moment.</li>}
      {(isCut ? sentences.slice(first, first + MAX_SENTENCES) : sentences).map((sentence) => (
        <li
          aria-current={sentence === current ? 'step' : undefined}
          class={sentence.type === 'fault' ? 'fault' : ''}
        >
          <button onClick={() => page.goTo(sentence.at)}>
            <time>{momentText(run.drawn.run, sentence.at)}</time>
            <span>
              {sentence.who !== undefined && <b>{sentence.who} </b>}
              {sentence.text}
              {sentence.source !== undefined && <small class="source">{sentence.source}</small>}
            </span>
          </button>
        </li>
      ))}
    </ol>
  );
}
