import type { JSX } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import type { Party } from '../../../sim/model/trace/party.ts';
import { type Flight, flightsAt } from '../model/in-flight.ts';
import { type Lane, segmentAt } from '../model/lanes.ts';
import { messageName, shortMessageName } from '../timeline/draw-messages.ts';
import { intersect } from '../timeline/pen.ts';
import type { RunProps } from './page.ts';
import { isIn } from '../../../sim/kernel/groups.ts';

const WIDTH = 364;
const HEIGHT = 246;
const CENTRE = { x: WIDTH / 2, y: 108 };
const CLIENTS_Y = 220;
/** With more servers or clients there is no room for their names. */
const MAX_NAMES = 9;

/** A server or a client as it is drawn. */
export interface Circle {
  readonly x: number;
  readonly y: number;
  readonly radius: number;
}

/** The servers in a ring at the moment that the reader looks at, and the messages between them. */
export function Ring({ page, run }: RunProps): JSX.Element {
  const { moment, hidden, axis } = page.state;
  const { lanes, faults, run: recorded } = run.drawn;
  const servers = lanes.filter(({ kind }) => kind === 'server');
  const clients = lanes.filter(({ kind }) => kind === 'client');
  const circles = circlesOf(servers, clients);
  const messages = run.drawn.axis(axis).messages.inFlight(moment);
  const flights = flightsAt(recorded, messages, moment).filter(({ kind }) => !hidden.has(kind));
  const active = faults.filter(({ from, to }) => from <= moment && moment < to);
  const propsOf = (lane: Lane, { length }: readonly Lane[]): PartyProps => ({
    lane,
    moment,
    circle: circles.get(lane.party) ?? { ...CENTRE, radius: 0 },
    isTarget: active.some(({ targets }) => isIn(targets, lane.party)),
    hasName: length <= MAX_NAMES,
  });
  const svg = useRef<SVGSVGElement>(null);
  useLayoutEffect(() => hideCovered([...(svg.current?.querySelectorAll('text') ?? [])]));
  const count = `${messages.length} ${messages.length === 1 ? 'message' : 'messages'} on the way`;
  return (
    <svg ref={svg} class="ring" viewBox={`0 0 ${WIDTH} ${HEIGHT}`} role="img" aria-label={count}>
      <Flights run={run} flights={flights} circles={circles} />
      {servers.map((lane) => (
        <g onClick={() => page.set({ server: lane.party })}>
          <Server {...propsOf(lane, servers)} />
        </g>
      ))}
      {clients.map((lane) => (
        <Client {...propsOf(lane, clients)} />
      ))}
    </svg>
  );
}

/** Hides each label that overlaps a later one, as the timeline does. */
function hideCovered(labels: readonly SVGTextElement[]): void {
  const taken: DOMRect[] = [];
  for (const [label, box] of labels.map((one) => [one, one.getBoundingClientRect()] as const).reverse()) {
    const isFree = !taken.some((other) => intersect(box, other));
    label.style.visibility = isFree ? '' : 'hidden';
    if (isFree) taken.push(box);
  }
}

function circlesOf(servers: readonly Lane[], clients: readonly Lane[]): ReadonlyMap<Party, Circle> {
  const radius = Math.min(20, 190 / servers.length);
  const clientRadius = Math.min(6, WIDTH / clients.length / 2);
  return new Map([
    ...servers.map(({ party }, index): [Party, Circle] => {
      const angle = (index / servers.length) * 2 * Math.PI - Math.PI / 2;
      return [party, { x: CENTRE.x + 94 * Math.cos(angle), y: CENTRE.y + 66 * Math.sin(angle), radius }];
    }),
    ...clients.map(({ party }, index): [Party, Circle] => {
      const x = (WIDTH * (index + 0.5)) / clients.length;
      return [party, { x, y: CLIENTS_Y, radius: clientRadius }];
    }),
  ]);
}

interface PartyProps {
  readonly lane: Lane;
  readonly moment: number;
  readonly circle: Circle;
  readonly isTarget: boolean;
  readonly hasName: boolean;
}

function Server({ lane, moment, circle: { x, y, radius }, isTarget, hasName }: PartyProps): JSX.Element {
  const state = segmentAt(lane, moment);
  const hasStarted =
    state !== undefined && state.role !== 'UNKNOWN' && (state.role !== 'DOWN' || state.from > 0);
  const role = hasStarted ? state.role.toLowerCase() : 'not-started';
  const side = Math.abs(x - CENTRE.x) < 12 ? 0 : Math.sign(x - CENTRE.x);
  const nameY = side === 0 ? y - Math.sign(CENTRE.y - y) * (radius + 10) + 3 : y + 4;
  return (
    <>
      <title>{lane.name}</title>
      {isTarget && role !== 'down' && <circle class="target" cx={x} cy={y} r={radius + 6} />}
      <circle class={role} cx={x} cy={y} r={radius} />
      <text
        class={`sid ${role}`}
        x={x}
        y={y + radius * 0.22}
        font-size={4 + radius * 0.45}
        text-anchor="middle"
      >
        {role === 'down' ? '✕' : String(lane.party)}
      </text>
      {hasName && (
        <text x={x + side * (radius + 11)} y={nameY} text-anchor={ANCHORS[side + 1]}>
          {lane.name}
        </text>
      )}
    </>
  );
}

/** The anchors of names on the left, in the middle, and on the right. */
const ANCHORS = ['end', 'middle', 'start'] as const;

const Client = ({ lane, circle: { x, y, radius }, isTarget, hasName }: PartyProps): JSX.Element => (
  <>
    {isTarget && <circle class="target" cx={x} cy={y} r={radius + 5} />}
    <rect x={x - radius + 1} y={y - 5} width={2 * radius - 2} height="10" rx="2" />
    {hasName && (
      <text x={x} y={y + 18} text-anchor="middle">
        {lane.name}
      </text>
    )}
  </>
);

interface FlightsProps extends Pick<RunProps, 'run'> {
  readonly flights: readonly Flight[];
  readonly circles: ReadonlyMap<Party, Circle>;
}

/** The messages on their way, each as a line from its sender to where it is. */
export function Flights({ run, flights, circles }: FlightsProps): JSX.Element {
  const shapes = flights.flatMap((flight) => {
    const from = circles.get(flight.from);
    const to = circles.get(flight.to);
    return from === undefined || to === undefined ? [] : [shapeOf(flight, from, to)];
  });
  return (
    <>
      {shapes.map(({ flight, path, x, y }) => {
        const { kind, messages, isHeld } = flight;
        const name = messageName(run.drawn.run, messages[0] ?? 0);
        const hasName = !isHeld && kind !== 'clients';
        // A message's name is on the side that faces the middle of the ring.
        const side = x < CENTRE.x ? 1 : -1;
        return (
          <g class={kind}>
            <title>{messages.length === 1 ? name : `${name} and ${messages.length - 1} more`}</title>
            <path d={path} />
            {!isHeld && <circle cx={x} cy={y} r="4" />}
            {isHeld && messages.length > 1 && (
              <text x={x} y={y + 3} text-anchor="middle">
                {messages.length}
              </text>
            )}
            {hasName && (
              <text x={x + 8 * side} y={y - 6} text-anchor={ANCHORS[side + 1]}>
                {shortMessageName(run.drawn.run, messages[0] ?? 0)}
              </text>
            )}
          </g>
        );
      })}
    </>
  );
}

interface Shape {
  readonly flight: Flight;
  readonly path: string;
  /** The position of the message's dot. For held-up messages, it is the position of their count. */
  readonly x: number;
  readonly y: number;
}

/** The two directions of a link lie side by side. A held message stops at a bar next to its sender. */
function shapeOf(flight: Flight, from: Circle, to: Circle): Shape {
  const length = Math.hypot(to.x - from.x, to.y - from.y);
  const dx = (to.x - from.x) / length;
  const dy = (to.y - from.y) / length;
  const pointAt = (distance: number, aside = 4): readonly [x: number, y: number] => [
    from.x + dx * distance - dy * aside,
    from.y + dy * distance + dx * aside,
  ];
  const begin = from.radius + 3;
  const head = begin + (flight.isHeld ? 9 : flight.progress * (length - begin - to.radius - 6));
  const line = `M${pointAt(begin).join(' ')}L${pointAt(head).join(' ')}`;
  const bar = `M${pointAt(head, 0).join(' ')}L${pointAt(head, 8).join(' ')}`;
  const [x, y] = pointAt(flight.isHeld ? head + 8 : head);
  return { flight, path: flight.isHeld ? line + bar : line, x, y };
}
