import type { JSX } from 'preact';
import { counterOf, formatZxid } from '../../../protocol/zxid.ts';
import { compareLogs, type Entry, epochSpans, type LoggingServer } from '../model/logs.ts';

const COLUMNS = 13;
const MAX_ROWS = 9;

/** The logs of all servers side by side. */
export function LogTable({ servers }: { readonly servers: readonly LoggingServer[] }): JSX.Element {
  const { doLogsDiffer, zxids, later, rows } = compareLogs(servers, COLUMNS);
  if (zxids.length === 0) return <p class="hint">No txn has been logged yet.</p>;
  const shown = new Set(rows.flatMap(({ cells }) => cells.map(({ entry }) => entry)));
  return (
    <>
      {/* Many logs scroll, also by keyboard. */}
      <div class="all-logs" tabIndex={servers.length > MAX_ROWS ? 0 : undefined}>
        <table class="logs">
          <caption>
            {doLogsDiffer ? 'Where the logs differ' : 'The end of each log'}
            {later > 0 && <small> {later} more txns follow</small>}
          </caption>
          <thead>
            <tr>
              <td />
              {epochSpans(zxids).map(([epoch, txns]) => (
                <th scope="colgroup" colSpan={txns}>
                  {txns > 2 ? 'epoch ' : ''}
                  {epoch}
                </th>
              ))}
            </tr>
            <tr>
              <td />
              {zxids.map((zxid) => (
                <th scope="col" title={formatZxid(zxid)}>
                  {counterOf(zxid) % 1000}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {rows.map(({ name, cells }) => (
              <tr>
                <th scope="row">{name}</th>
                {cells.map(({ zxid, entry }) => (
                  <td title={`${formatZxid(zxid)}: ${entry}`}>
                    <Mark entry={entry} />
                  </td>
                ))}
              </tr>
            ))}
          </tbody>
        </table>
      </div>
      <ul class="log-legend">
        {ENTRIES.filter((entry) => shown.has(entry)).map((entry) => (
          <li>
            <Mark entry={entry} /> {entry}
          </li>
        ))}
      </ul>
    </>
  );
}

const ENTRIES: readonly Entry[] = [
  'applied',
  'on disk',
  'in memory',
  'to be cut off',
  'in a snapshot',
  'missing',
];

const Mark = ({ entry }: { readonly entry: Entry }): JSX.Element => (
  <span class={`entry ${entry.replaceAll(' ', '-')}`} />
);
