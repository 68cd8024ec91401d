import { resolve } from 'node:path';
import { describe, expect, it } from 'vitest';
import { assert, defined } from '../../../protocol/assert.ts';
import { ErrorCode } from '../../../protocol/errors.ts';
import { FAULT_KINDS } from '../../../sim/model/catalogues/fault-kinds.ts';
import { runSimulation } from '../../../sim/run/simulation.ts';
import { fieldsOfEvent } from '../../../sim/model/trace/event-fields.ts';
import { definitionOf, EVENT_TYPES } from '../../../sim/model/trace/event-kinds.ts';
import type { FieldKind } from '../../../sim/model/trace/field-types.ts';
import { TRACE_KINDS } from '../../../sim/model/trace/packet-kinds.ts';
import { isClient, isServer, type Party, ENVIRONMENT } from '../../../sim/model/trace/party.ts';
import type { TraceEventType, TraceSink } from '../../../sim/model/trace/trace-events.ts';
import {
  COMMON_FIELDS,
  type Emitter,
  emitterText,
  EVENT_MEANINGS,
} from '../../support/manual/event-meanings.ts';
import { blocksOf } from '../../support/manual/examples.ts';
import { code, table, withTables, wrapped } from '../../support/manual/readme-table.ts';
import { loadFragment } from '../../support/manual/yaml-blocks.ts';
import { libraryPlan } from '../../support/scenarios/library-plan.ts';

const PAGE = 'reports/manual/events.md';
const UPDATE = 'npx vitest run test/reports/manual/events.test.ts -u';

function typesIn(event: TraceEventType, field: string): string {
  const kind = fieldsOfEvent(event).get(field);
  assert(typeof kind === 'object' && 'types' in kind, 'the field is compared by its type');
  return wrapped(kind.types.map(code).join(', '));
}

const VALUES = [
  '### Packets',
  typesIn('delivered', 'packet'),
  '### Txns',
  typesIn('applied', 'txn'),
  '### Requests',
  typesIn('invoked', 'body'),
  wrapped(
    'In requests and txns, the operations of a scenario have the names of ZooKeeper: `create` is `create2`, `set` ' +
      'is `setData`, and `get` is `getData`.',
  ),
  '### Error codes',
  wrapped(
    Object.entries(ErrorCode)
      .map(([name, number]) => `${code(name)} (${number})`)
      .join(', '),
  ),
];

/** The values of fields that scenarios compare by their type, by the name of the field. */
const LISTS: Readonly<Record<string, string>> = {
  packet: '[packet](#packets)',
  txn: '[txn](#txns)',
  body: '[request](#requests)',
};

function valuesText(field: string, kind: FieldKind): string {
  if (field === 'operation') return 'operation';
  if (field === 'call') return '[call](faults.md#single-calls)';
  if (kind === 'boolean') return '`true`, `false`';
  if (kind === 'party') return 'server or client';
  if (typeof kind === 'string') return kind;
  if ('types' in kind) return defined(LISTS[field], `the list of values for ${field}`);
  return kind.length === FAULT_KINDS.length ? '[fault](faults.md#all-faults)' : kind.map(code).join(', ');
}

/** The fields of an event that have neither a meaning nor a list of values of their own. */
const commonFieldsOf = (type: TraceEventType): readonly (readonly [string, FieldKind])[] =>
  [...fieldsOfEvent(type)].filter(
    ([field, kind]) => !(field in (EVENT_MEANINGS[type][2] ?? {})) && !Array.isArray(kind),
  );

function commonFields(): string {
  const rows = [...new Map(EVENT_TYPES.flatMap(commonFieldsOf))].map(([field, kind]) => [
    code(field),
    valuesText(field, kind),
    defined(COMMON_FIELDS[field], `the meaning of ${field}`),
  ]);
  return table(['field', 'type', 'meaning'], rows);
}

function linesOf(type: TraceEventType): readonly string[] {
  const [emitter, happens, own] = EVENT_MEANINGS[type];
  const meanings: Readonly<Record<string, string | undefined>> = { ...COMMON_FIELDS, ...own };
  const common = commonFieldsOf(type).map(([field]) => field);
  const others = [...fieldsOfEvent(type)]
    .filter(([field]) => !common.includes(field))
    .map(([field, kind]) => {
      const meaning = defined(meanings[field], `the meaning of ${type}.${field}`);
      const head = `  - ${code(field)} (${valuesText(field, kind)})`;
      return wrapped(meaning === '' ? head : `${head}: ${meaning}`, '    ');
    });
  return [
    wrapped(`- **${code(type)}**${emitterText(emitter)}. ${happens}`, '  '),
    ...(common.length === 0 ? [] : [`  - ${common.map(code).join(', ')}`]),
    ...others,
  ];
}

const allEvents = (): readonly string[] =>
  TRACE_KINDS.flatMap((kind) => {
    const lines = EVENT_TYPES.filter((type) => definitionOf(type).kind === kind).flatMap(linesOf);
    return lines.length === 0 ? [] : [`### The group ${code(kind)}`, lines.join('\n')];
  });

describe('the page of events', () => {
  it(`has every event of the catalogue, with its fields (otherwise run: ${UPDATE})`, async () => {
    const expected = await withTables(PAGE, [
      { name: 'values', update: UPDATE, rows: [VALUES.join('\n\n')] },
      { name: 'events', update: UPDATE, rows: [[commonFields(), ...allEvents()].join('\n\n')] },
    ]);
    await expect(expected).toMatchFileSnapshot(resolve(PAGE));
  });

  it.each(['five-lose-three', 'expiring-session', 'flipped-bit', 'incident-disk-full'])(
    'names who emits the events of %s',
    (name) => {
      const fits = (emitter: Emitter, party: Party): boolean => {
        if (emitter === 'simulator') return party === ENVIRONMENT;
        if (emitter === 'process') return isServer(party) || isClient(party);
        return emitter === 'client' || emitter === 'code' ? isClient(party) : isServer(party);
      };
      const wrong = new Set<TraceEventType>();
      const sink: TraceSink = {
        onEvent(_, party, { type }) {
          if (!fits(EVENT_MEANINGS[type][0], party)) wrong.add(type);
        },
      };
      runSimulation(libraryPlan(name), '1', { slices: false, sinks: [sink] });
      expect([...wrong]).toEqual([]);
    },
  );

  const triggers = blocksOf(PAGE).filter(({ language }) => language === 'yaml');

  it.each(triggers)('has an example in which every fault finds a target: $text', ({ text }) => {
    const loaded = loadFragment(`${text}duration: 40s\n`);
    const plan = defined(loaded.ok ? loaded.plan : undefined, 'an example that loads');
    const { verdict, faults } = runSimulation(plan, '1', { slices: false });
    expect(verdict).toBe('kept');
    expect(faults.map(({ struck }) => struck.length > 0)).toEqual(plan.timeline.map(() => true));
    expect(faults.filter(({ endedAtMs = 0 }) => endedAtMs >= plan.durationMs)).toEqual([]);
  });
});
