import { Fragment, type JSX } from 'preact';
import { useLayoutEffect, useState } from 'preact/hooks';
import { grouped } from '../../../sim/kernel/numbers.ts';
import { addressOfAttached } from '../app/address.ts';
import type { PageProps } from '../app/page.ts';
import { useTheme } from '../app/use-theme.ts';
import { GroupTable } from './group-table.tsx';
import type { Fact, List, Overview } from './overview.ts';
import { BarPlot, longestIn } from './plots.tsx';

/** The answer at the top, the rows on the left, and what was tested on the right. */
export function OverviewView({ page, overview }: PageProps & { readonly overview: Overview }): JSX.Element {
  const { command, groups, facts, plots, lists } = overview;
  const [isDark, setIsDark] = useState(page.state.isDark);
  useTheme(isDark);
  useLayoutEffect(() => page.set({ isDark }), [page, isDark]);
  useLayoutEffect(() => {
    document.title = `${command}: overview`;
  }, [command]);
  return (
    <main class="many">
      <header>
        <h1>
          Zabsim <small>overview of {command}</small>
        </h1>
        <button onClick={() => setIsDark(!isDark)}>{isDark ? 'Light' : 'Dark'}</button>
      </header>
      <div class="many-body">
        <div class="many-results">
          <Answer overview={overview} />
          {groups.map((group) => (
            <GroupTable group={group} scaleMs={longestIn(groups)} />
          ))}
          {lists.filter(hasLinks).map((list) => (
            <Names list={list} />
          ))}
        </div>
        <div class="many-tested">
          <Facts facts={facts} />
          {plots.map((plot) => (
            <BarPlot plot={plot} />
          ))}
          {lists
            .filter((list) => !hasLinks(list))
            .map((list) => (
              <Names list={list} />
            ))}
        </div>
      </div>
    </main>
  );
}

/** A list with links is shown among the results. Any other list is shown beside "What was tested". */
const hasLinks = ({ items }: List): boolean =>
  items.some(({ run, address }) => (run ?? address) !== undefined);

const Answer = ({
  overview: { headline, tone, answer, counts },
}: {
  readonly overview: Overview;
}): JSX.Element => (
  <div class="many-answer">
    <h2 data-tone={tone}>{headline}</h2>
    {answer.map((text) => (
      <p>{text}</p>
    ))}
    {counts.length > 0 && (
      <ul class="many-counts" aria-label="Counts">
        {counts.map((one) => (
          <li data-tone={one.tone}>
            <b>{grouped(one.count)}</b> {one.label}
          </li>
        ))}
      </ul>
    )}
  </div>
);

const Facts = ({ facts }: { readonly facts: readonly Fact[] }): JSX.Element => (
  <section aria-label="What was tested">
    <h3>What was tested</h3>
    <dl>
      {facts.map(({ label, texts }) => (
        <Fragment key={label}>
          <dt>{label}</dt>
          <dd>
            {texts.map((text) => (
              <p>{text}</p>
            ))}
          </dd>
        </Fragment>
      ))}
    </dl>
  </section>
);

const Names = ({ list: { title, note, items } }: { readonly list: List }): JSX.Element => (
  <section aria-label={title}>
    <h3>
      {title} <small>{note}</small>
    </h3>
    <ul class="many-names">
      {items.map(({ name, run, address = run === undefined ? undefined : addressOfAttached(run) }) => (
        <li>{address === undefined ? name : <a href={address}>{name}</a>}</li>
      ))}
    </ul>
  </section>
);
