import { describe, expect, it } from 'vitest';
import { TraceReader } from '../../reports/formats/trace/trace-entry.ts';
import { parseTraceFilter } from '../../reports/formats/trace/trace-filter.ts';
import { traceText } from '../../reports/formats/trace/trace-formats.ts';
import { RunRecorder } from '../../reports/page/engine/run-recorder.ts';
import { MESSAGE_KINDS } from '../../reports/page/model/message-kinds.ts';
import { javaCautions } from '../../reports/text/findings/cautions.ts';
import { joinTested } from '../../scenarios/fuzz/campaign/tested.ts';
import type { Tested } from '../../scenarios/stored/tested.ts';
import { runSimulation } from '../../sim/run/simulation.ts';
import { call, connect, LISTEN, runPrograms, send } from '../support/stream-programs.ts';

describe('the traffic between Java processes', () => {
  const { recorded } = runPrograms({
    db: { started: () => [LISTEN] },
    shop: { started: () => [connect()], connected: () => [send(1, 'ping'), call('close', 1)] },
  });

  it('is in the text of the trace', () => {
    let text = '';
    const writer = traceText(recorded, (more) => void (text += more));
    const reader = new TraceReader(new Map([[writer, parseTraceFilter('streams', recorded)]]));
    runSimulation(recorded, '1', { sinks: [reader], messages: reader });
    reader.finish();
    expect(
      text
        .replaceAll(/^ *[\d.]+s +|#\d+/gm, '')
        .replaceAll(/ +/g, ' ')
        .trim()
        .split('\n'),
    ).toEqual([
      'shop connected to db:80',
      'shop → db 4 bytes (port 80)',
      'db ← shop 4 bytes (port 80)',
      'db saw that shop had closed the connection (port 80)',
    ]);
  });

  it('is among the messages of the page', () => {
    const recorder = new RunRecorder();
    runSimulation(recorded, '1', { messages: recorder });
    const { kind, from, to, type, types } = recorder.recorded.messages;
    const index = kind.indexOf(MESSAGE_KINDS.indexOf('streams'));
    expect([from[index], to[index], types[type[index] ?? 0]]).toEqual([-3, -2, '4 bytes (port 80)']);
  });
});

it('names each address that the runs of a campaign could not reach once', () => {
  const run = (client: string, ...addresses: string[]): Tested => ({
    index: 0,
    parts: [],
    uncontrolled: [],
    unreachable: addresses.map((address) => ({ client, address, hint: 'add it' })),
  });
  expect(javaCautions(joinTested(run('b', 'x:1', 'y:2'), run('a', 'x:1')) ?? {})).toMatchObject([
    { what: 'a could not reach x:1.', why: ['add it'] },
    { what: 'b could not reach y:2.', why: ['add it'] },
  ]);
});
