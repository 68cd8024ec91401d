import type { JSX } from 'preact';
import { formatZxid, type Zxid } from '../../../protocol/zxid.ts';
import { namesOf } from '../model/recorded-run.ts';
import { microsText } from '../model/round-time.ts';
import { type Leg, writePath } from '../model/write-path.ts';
import type { RunProps } from './page.ts';

const NAMES: Readonly<Record<Leg['kind'], string>> = {
  request: 'request',
  forward: 'forwarded request',
  proposal: 'proposal',
  ack: 'ack',
  commit: 'commit',
  reply: 'reply',
  wait: 'works',
};

/** The way of one write, and how long each part of it took. */
export function WriteTable({ page, run, zxid }: RunProps & { readonly zxid: number }): JSX.Element {
  const nameOf = namesOf(run.drawn.run);
  const legs = writePath(run.drawn.run.messages, zxid);
  const took = (legs.at(-1)?.endedAt ?? 0) - (legs[0]?.startedAt ?? 0);
  return (
    <section class="write" aria-label="One write">
      <h3>
        The write {formatZxid(zxid as Zxid)} took {microsText(took)}
        <button aria-label="Stop following this write" onClick={() => page.follow(0)}>
          ✕
        </button>
      </h3>
      <table>
        <tbody>
          {legs.map(({ kind, from, to, startedAt, endedAt }) => (
            <tr>
              <th scope="row">
                <button onClick={() => page.goTo(startedAt)}>
                  {kind === 'wait'
                    ? `${nameOf(from)} works`
                    : `${nameOf(from)} → ${nameOf(to)}: ${NAMES[kind]}`}
                </button>
              </th>
              <td>{microsText(endedAt - startedAt)}</td>
              <td class="share">
                <span
                  class={kind}
                  style={{
                    marginLeft: `${String((100 * (startedAt - (legs[0]?.startedAt ?? 0))) / took)}%`,
                    width: `${(100 * (endedAt - startedAt)) / took}%`,
                  }}
                />
              </td>
            </tr>
          ))}
        </tbody>
      </table>
    </section>
  );
}
