import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { duration, listed } from '../../../sim/kernel/numbers.ts';
import { micros } from '../../../sim/kernel/time.ts';
import { trialParagraphs } from '../../text/explanations/trial-text.ts';
import { TrialText } from './trial-text.tsx';
import { rolloutsText, supervisorText } from '../../text/metrics/supervision-text.ts';
import { absentServersText } from '../../text/metrics/absent-servers-text.ts';
import {
  type OutageWithReturns,
  returnsText,
  withReturns,
  faultsBeforeText,
} from '../../text/metrics/outages-text.ts';
import { expiredText } from '../../text/metrics/sessions-text.ts';
import type { LogsPage, PageOutage } from '../logs-page.ts';
import { TimeLink } from './links.tsx';
import type { PageProps, RunProps } from './page.ts';
import type { Wait } from '../../../sim/model/trace/wait.ts';
import { waitRows, waitTitle } from '../../text/explanations/wait-text.ts';

/** Lists the times in which clients could not write, with their causes. */
export function Outages({ page, run }: RunProps): JSX.Element | null {
  const { result, logs } = run.drawn.run;
  if (logs !== undefined) return <LoggedOutages page={page} logs={logs} />;
  if (result === undefined) return null;
  const { outages, operations, expiredSessions } = result;
  return (
    <div class="outages">
      {outages.length === 0 && <p>Clients could always write.</p>}
      {withReturns(outages).map((one) => (
        <OutageSection page={page} one={one} />
      ))}
      <p>
        {operations.ok.toLocaleString('en')} operations succeeded, {operations.failed.toLocaleString('en')}{' '}
        failed, and {operations.unknown.toLocaleString('en')} had an unknown outcome.{' '}
        {expiredSessions.length === 0
          ? 'No session expired.'
          : `Expired sessions: ${expiredSessions.length}.`}
      </p>
      {[
        ...expiredText(expiredSessions),
        ...rolloutsText(result),
        ...supervisorText(result),
        ...absentServersText(result),
      ].map((text) => (
        <p>{text}</p>
      ))}
    </div>
  );
}

function OutageSection({ page, one }: PageProps & { readonly one: OutageWithReturns }): JSX.Element {
  const { fromMs, toMs, ms, ensemble, clients, chain, neverWrites } = one.outage;
  const lack = neverWrites
    ? `${listed(clients)} had no service`
    : `${ensemble ? 'No client could' : `${listed(clients)} could not`} write`;
  return (
    <section>
      <h3>
        {lack} for {duration(ms)}
      </h3>
      <p>
        from <TimeLink page={page} at={micros(fromMs * 1000)} /> until{' '}
        <TimeLink page={page} at={micros(Math.round((fromMs + ms) * 1000))} />
        {toMs === undefined && ', when the fault phase ended'}
        {faultsBeforeText(one.outage)} {returnsText(one)}
      </p>
      {chain?.wait && <WaitParts wait={chain.wait} title={waitTitle(chain.wait)} />}
      {chain && trialParagraphs(chain).map((paragraph) => <TrialText {...paragraph} />)}
    </section>
  );
}

export const WaitParts = ({
  wait,
  title,
}: {
  readonly wait: Wait;
  readonly title: string | undefined;
}): JSX.Element => (
  <div class="outages wait">
    {title !== undefined && <p>{title}</p>}
    <Phases phases={waitRows(wait).map(({ text, ms }) => ({ name: text, ms }))} ms={wait.ms} />
  </div>
);

const Phases = ({ phases, ms: whole }: Pick<PageOutage, 'phases' | 'ms'>): JSX.Element => (
  <table>
    <tbody>
      {phases.map(({ name, ms }) => (
        <tr>
          <th scope="row">{name}</th>
          <td>{duration(ms)}</td>
          <td class="share">
            <span style={{ width: `${(100 * ms) / whole}%` }} />
          </td>
        </tr>
      ))}
    </tbody>
  </table>
);

const OUTAGES_AT_ONCE = 20;

/** The outages and other findings that `zabsim logs` has found in the logs of real servers. */
function LoggedOutages({ page, logs }: PageProps & { readonly logs: LogsPage }): JSX.Element {
  const [count, setCount] = useState(OUTAGES_AT_ONCE);
  const longest = logs.outages.toSorted((a, b) => b.ms - a.ms).slice(0, count);
  return (
    <div class="outages">
      {count < logs.outages.length && (
        <p>
          These are the {count} longest. <button onClick={() => setCount(count * 2)}>Show more</button>
        </p>
      )}
      {longest
        .toSorted((a, b) => a.fromMs - b.fromMs)
        .map((outage) => (
          <section>
            <h3>
              <button
                class="moment-link"
                title="Show it on the timeline"
                onClick={() => page.showOutage(outage)}
              >
                {outage.title}
              </button>
            </h3>
            <p>{outage.text}</p>
            <Phases phases={outage.phases} ms={outage.ms} />
          </section>
        ))}
      {logs.sections.map(({ title, items }) => (
        <section>
          <h3>{title}</h3>
          {items.map(({ text, advice }) => (
            <p>
              {text} {advice}
            </p>
          ))}
        </section>
      ))}
    </div>
  );
}
