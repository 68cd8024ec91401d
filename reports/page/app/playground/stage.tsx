import type { JSX } from 'preact';
import { flightsAt } from '../../model/in-flight.ts';
import { serverOfClient, timesWithoutWrites } from '../../model/playground/client.ts';
import {
  type Action,
  actionsFor,
  type ServerCondition,
  workingQuorum,
} from '../../model/playground/servers.ts';
import type { Page, PageProps } from '../page.ts';
import { type Circle, Flights } from '../ring.tsx';
import { injectFault } from './controls.ts';
import type { TurnProps } from './turn-props.ts';

const WIDTH = 480;
const HEIGHT = 318;
const RADIUS = 44;
/** The style sheet puts the buttons of each server next to these places. */
const PLACES: readonly Circle[] = [
  { x: WIDTH / 2, y: 56, radius: RADIUS },
  { x: WIDTH / 5, y: 262, radius: RADIUS },
  { x: (WIDTH * 4) / 5, y: 262, radius: RADIUS },
];
const CLIENT: Circle = { x: WIDTH / 2, y: 188, radius: 26 };

/** The servers around their client, with the buttons that break and repair them. */
export const Stage = (props: TurnProps): JSX.Element => (
  <div class="stage">
    <Picture {...props} />
    {props.servers.map((server) => (
      <Buttons {...props} server={server} />
    ))}
  </div>
);

/** The second half of a double click is ignored, because it would repair what the first half has broken. */
const injectOnClick =
  (page: Page, fault: string | undefined) =>
  ({ detail }: MouseEvent): void => {
    if (fault !== undefined && detail < 2) injectFault(page, fault);
  };

/** Adds the server to the label of an action, unless the action is for all servers. */
const withTarget = ({ label = '', isForAll }: Partial<Action>, { name }: ServerCondition): string =>
  isForAll ? label : `${label} ${name}`;

function Buttons({ page, turn, server }: TurnProps & { readonly server: ServerCondition }): JSX.Element {
  return (
    <div class="actions" role="group" aria-label={server.name}>
      <b>{server.name}</b>
      {actionsFor(server).map((action) => (
        <button
          class={action.repairs ? 'repairs' : undefined}
          aria-label={withTarget(action, server)}
          aria-disabled={action.fault === undefined || turn.isLast}
          title={action.meaning}
          onClick={injectOnClick(page, action.fault)}
        >
          {action.label}
        </button>
      ))}
    </div>
  );
}

const stateOf = ({ role, isCutOff }: ServerCondition): string => (isCutOff ? `${role}, cut off` : role);

function Picture({ page, run, moment, servers }: TurnProps): JSX.Element {
  const { run: recorded, lanes } = run.drawn;
  const placed = servers.map((server, index) => ({ server, circle: PLACES[index] ?? CLIENT }));
  const client = lanes.find(({ kind }) => kind === 'client');
  const host = placed.find(({ server }) => server.name === serverOfClient(recorded, moment));
  const canWrite = !timesWithoutWrites(recorded).some(({ from, to }) => from <= moment && moment < to);
  const circles = new Map(placed.map(({ server, circle }) => [server.party, circle]));
  const [leader, ...followers] = workingQuorum(servers).flatMap(({ party }) => circles.get(party) ?? []);
  const flights = flightsAt(recorded, run.drawn.axis('compact').messages.inFlight(moment), moment).filter(
    ({ kind, isHeld }) => !isHeld && (kind === 'votes' || kind === 'sync'),
  );
  const label = [
    ...servers.map((server) => `${server.name}: ${stateOf(server)}`),
    `${client?.name ?? ''}: ${host === undefined ? 'not connected' : `connected to ${host.server.name}`}`,
  ].join('. ');
  return (
    <svg viewBox={`0 0 ${WIDTH} ${HEIGHT}`} role="img" aria-label={label}>
      <polygon points={PLACES.map(({ x, y }) => `${x},${y}`).join(' ')} />
      {leader !== undefined &&
        followers.map((circle) => <Link from={leader} to={circle} isBusy={canWrite} />)}
      {host !== undefined && <Link from={CLIENT} to={host.circle} isBusy={canWrite} />}
      {placed.map(({ server, circle }) => (
        <Server server={server} circle={circle} page={page} />
      ))}
      <g class={canWrite ? 'client' : 'client hit'} transform={`translate(${CLIENT.x} ${CLIENT.y})`}>
        <rect x="-47" y="-21" width="94" height="42" rx="9" />
        <text class="name" y="-2">
          {client?.name}
        </text>
        <text y="13">{canWrite ? 'writes' : 'cannot write'}</text>
      </g>
      <g class="flights">
        <Flights run={run} flights={flights} circles={circles} />
      </g>
    </svg>
  );
}

interface LinkProps {
  readonly from: Circle;
  readonly to: Circle;
  /** Writes pass through this connection. */
  readonly isBusy: boolean;
}

const Link = ({ from, to, isBusy }: LinkProps): JSX.Element => (
  <line class={isBusy ? 'busy' : undefined} x1={from.x} y1={from.y} x2={to.x} y2={to.y} />
);

interface ServerProps extends PageProps {
  readonly server: ServerCondition;
  readonly circle: Circle;
}

/** A click on a server repairs it if it has a fault, and otherwise crashes it. Its buttons serve the keyboard. */
function Server({ server, circle: { x, y, radius }, page }: ServerProps): JSX.Element {
  const actions = actionsFor(server);
  const action: Partial<Action> = actions.find(({ repairs }) => repairs) ?? actions[0] ?? {};
  return (
    <g
      class={`server is-${server.role}`}
      transform={`translate(${x} ${y})`}
      onClick={injectOnClick(page, action.fault)}
    >
      <title>{withTarget(action, server)}</title>
      {server.isCutOff && <circle class="fence" r={radius + 9} />}
      <circle r={radius} />
      <text class="name" y="-1">
        {server.name}
      </text>
      <text y="15">{server.role}</text>
      {server.isCutOff && <text y="28">cut off</text>}
    </g>
  );
}
