import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { repeatTitle } from '../../text/run/reproduce.ts';
import { addressOfAttached } from '../app/address.ts';
import type { Group, Row, Tone } from './overview.ts';
import { SpreadPlot } from './plots.tsx';
import { StripPlot } from './strip-plot.tsx';

/** A mark for each tone, so that rows can be told apart without their colour. */
const MARKS: Readonly<Record<Tone, string>> = { bad: '✘', warning: '!', good: '✔', plain: '' };

const SPREAD_TITLE = 'outage over the seeds';

interface GroupProps {
  readonly group: Group;
  /** The longest outage of all groups, so that their plots of outages have the same scale. */
  readonly scaleMs: number;
}

export function GroupTable({ group, scaleMs }: GroupProps): JSX.Element {
  const { title, note, columns, rows, more, strips = [] } = group;
  const longestMs = rows.some(({ spread }) => spread) ? scaleMs : undefined;
  const hasCommands = rows.some(({ repeat }) => repeat);
  return (
    <section aria-label={title}>
      <h3>
        {title} <small>{note}</small>
      </h3>
      <table>
        <thead>
          <tr>
            {columns.map((column) => (
              <th scope="col">{column}</th>
            ))}
            {longestMs !== undefined && <th scope="col">{SPREAD_TITLE}</th>}
            {hasCommands && <th scope="col">Repeat</th>}
          </tr>
        </thead>
        {rows.map((row) => (
          <RowBody row={row} columns={columns} longestMs={longestMs} hasCommands={hasCommands} />
        ))}
      </table>
      {longestMs !== undefined && (
        <p class="many-legend">
          A bar ends at the median. Its line goes from the shortest outage to the longest, and ▸ has no end.
        </p>
      )}
      {strips.map((plot) => (
        <StripPlot plot={plot} />
      ))}
      {more !== undefined && <p class="many-more">{more}</p>}
    </section>
  );
}

interface RowProps {
  readonly row: Row;
  readonly columns: readonly string[];
  /** The end of the scale for the plots of outages. Undefined if no row of the group has such a plot. */
  readonly longestMs: number | undefined;
  readonly hasCommands: boolean;
}

function RowBody({ row, columns, longestMs, hasCommands }: RowProps): JSX.Element {
  const { tone, mark = MARKS[tone], name, text, next, cells, cellTones, spread, run, repeat } = row;
  const [isOpen, setIsOpen] = useState(false);
  return (
    <tbody data-tone={tone}>
      <tr>
        <th scope="row" data-mark={mark}>
          {run === undefined ? <b>{name}</b> : <a href={addressOfAttached(run)}>{name}</a>}
          {text !== undefined && <p>{text}</p>}
          {next.map((advice) => (
            <p class="many-next">{advice}</p>
          ))}
        </th>
        {cells.map((cell, index) => (
          <td data-label={columns[index + 1]} data-tone={cellTones?.[index]}>
            {cell}
          </td>
        ))}
        {longestMs !== undefined && (
          <td data-label={SPREAD_TITLE}>{spread && <SpreadPlot spread={spread} longestMs={longestMs} />}</td>
        )}
        {hasCommands && (
          <td>
            {repeat && (
              <button
                aria-expanded={isOpen}
                aria-label={`Command that repeats ${name}`}
                onClick={() => setIsOpen(!isOpen)}
              >
                Command
              </button>
            )}
          </td>
        )}
      </tr>
      {isOpen && repeat && (
        <tr>
          <td class="many-repeat" colSpan={columns.length + (longestMs === undefined ? 1 : 2)}>
            <RepeatLine repeat={repeat} />
          </td>
        </tr>
      )}
    </tbody>
  );
}

function RepeatLine({
  repeat: { command, fingerprint },
}: {
  readonly repeat: NonNullable<Row['repeat']>;
}): JSX.Element {
  const [label, setLabel] = useState('Copy');
  // A page that a CI server sends without TLS has no clipboard. The reader can then select the command with one click.
  const copy = async (): Promise<void> => navigator.clipboard.writeText(command);
  return (
    <div>
      <small>{repeatTitle(fingerprint)}:</small>
      <code>{command}</code>
      <button
        onClick={() =>
          void copy().then(
            () => setLabel('Copied'),
            () => setLabel('Select it to copy'),
          )
        }
      >
        {label}
      </button>
    </div>
  );
}
