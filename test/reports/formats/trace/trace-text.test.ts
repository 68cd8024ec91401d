import { expect, it } from 'vitest';
import { TraceReader } from '../../../../reports/formats/trace/trace-entry.ts';
import { parseTraceFilter } from '../../../../reports/formats/trace/trace-filter.ts';
import { traceText } from '../../../../reports/formats/trace/trace-formats.ts';
import { micros } from '../../../../sim/kernel/time.ts';
import { runSimulation } from '../../../../sim/run/simulation.ts';
import type { RunPlan } from '../../../../sim/model/plan/plan.ts';
import { at, crash, LEADER } from '../../../support/sim/faults.ts';
import { clientPlan, ensembleOf, runPlan, serverSpecs } from '../../../support/sim/plans.ts';

/** The trace of a run with seed 1, as `--trace-only` prints it. */
function traceOf(plan: RunPlan, only: string): string {
  let text = '';
  const writer = traceText(plan, (piece) => (text += piece));
  const reader = new TraceReader(new Map([[writer, parseTraceFilter(only, plan)]]));
  runSimulation(plan, '1', { checkers: false, sinks: [reader], messages: reader });
  reader.finish();
  return text;
}

it('shows an election message by message, in aligned columns', () => {
  expect(traceOf(runPlan(ensembleOf(serverSpecs(3))), 'election,..1s')).toMatchInlineSnapshot(`
    "   0.013000s  server1                   started election round 1
       0.013000s  server1                   voted for itself (epoch 0, zxid 0x0, round 1)
       0.013000s  server2                   started election round 1
       0.013000s  server2                   voted for itself (epoch 0, zxid 0x0, round 1)
       0.013000s  server3                   started election round 1
       0.013000s  server3                   voted for itself (epoch 0, zxid 0x0, round 1)
       0.015000s  server1 → server2  #1     initialMessage of server1
       0.015000s  server1 → server3  #2     initialMessage of server1
       0.015000s  server2 → server1  #3     initialMessage of server2
       0.015000s  server2 → server1  #4     notification LOOKING leader=server2 peerEpoch=0 zxid=0x0 round=1
       0.015000s  server2 → server3  #5     initialMessage of server2
       0.015000s  server3 → server1  #6     initialMessage of server3
       0.015000s  server3 → server1  #7     notification LOOKING leader=server3 peerEpoch=0 zxid=0x0 round=1
       0.015000s  server3 → server2  #8     initialMessage of server3
       0.015000s  server3 → server2  #9     notification LOOKING leader=server3 peerEpoch=0 zxid=0x0 round=1
       0.016000s  server2 ← server1  #1     initialMessage of server1
       0.016000s  server3 ← server1  #2     initialMessage of server1
       0.016000s  server1 ← server2  #3     initialMessage of server2
       0.016000s  server1 → server2  #10    notification LOOKING leader=server1 peerEpoch=0 zxid=0x0 round=1
       0.016000s  server1 ← server2  #4     notification LOOKING leader=server2 peerEpoch=0 zxid=0x0 round=1
       0.016000s  server3 ← server2  #5     initialMessage of server2
       0.016000s  server1 ← server3  #6     initialMessage of server3
       0.016000s  server1 → server3  #11    notification LOOKING leader=server1 peerEpoch=0 zxid=0x0 round=1
       0.016000s  server1 ← server3  #7     notification LOOKING leader=server3 peerEpoch=0 zxid=0x0 round=1
       0.016000s  server2 ← server3  #8     initialMessage of server3
       0.016000s  server2 → server3  #12    notification LOOKING leader=server2 peerEpoch=0 zxid=0x0 round=1
       0.016000s  server2 ← server3  #9     notification LOOKING leader=server3 peerEpoch=0 zxid=0x0 round=1
       0.016014s  server2                   voted for server3 (epoch 0, zxid 0x0, round 1)
       0.016014s  server2 → server3  #13    notification LOOKING leader=server3 peerEpoch=0 zxid=0x0 round=1
       0.016066s  server1                   voted for server2 (epoch 0, zxid 0x0, round 1)
       0.016066s  server1 → server2  #14    notification LOOKING leader=server2 peerEpoch=0 zxid=0x0 round=1
       0.016066s  server1 → server3  #15    notification LOOKING leader=server2 peerEpoch=0 zxid=0x0 round=1
       0.016109s  server1                   voted for server3 (epoch 0, zxid 0x0, round 1)
       0.016109s  server1 → server2  #16    notification LOOKING leader=server3 peerEpoch=0 zxid=0x0 round=1
       0.016109s  server1 → server3  #17    notification LOOKING leader=server3 peerEpoch=0 zxid=0x0 round=1
       0.017000s  server1 → server2  #10    lost: notification LOOKING leader=server1 peerEpoch=0 zxid=0x0 round=1
       0.017000s  server1 → server2  #14    lost: notification LOOKING leader=server2 peerEpoch=0 zxid=0x0 round=1
       0.017000s  server1 → server2  #16    lost: notification LOOKING leader=server3 peerEpoch=0 zxid=0x0 round=1
       0.017000s  server1 → server3  #11    lost: notification LOOKING leader=server1 peerEpoch=0 zxid=0x0 round=1
       0.017000s  server1 → server3  #15    lost: notification LOOKING leader=server2 peerEpoch=0 zxid=0x0 round=1
       0.017000s  server1 → server3  #17    lost: notification LOOKING leader=server3 peerEpoch=0 zxid=0x0 round=1
       0.017000s  server2 → server3  #12    lost: notification LOOKING leader=server2 peerEpoch=0 zxid=0x0 round=1
       0.017000s  server2 → server3  #13    lost: notification LOOKING leader=server3 peerEpoch=0 zxid=0x0 round=1
       0.018000s  server2 → server1  #18    initialMessage of server2
       0.018000s  server2 → server1  #19    notification LOOKING leader=server3 peerEpoch=0 zxid=0x0 round=1
       0.018000s  server3 → server1  #20    initialMessage of server3
       0.018000s  server3 → server1  #21    notification LOOKING leader=server3 peerEpoch=0 zxid=0x0 round=1
       0.018000s  server3 → server2  #22    initialMessage of server3
       0.018000s  server3 → server2  #23    notification LOOKING leader=server3 peerEpoch=0 zxid=0x0 round=1
       0.019000s  server1 ← server2  #18    initialMessage of server2
       0.019000s  server1 → server2  #24    notification LOOKING leader=server3 peerEpoch=0 zxid=0x0 round=1
       0.019000s  server1 ← server2  #19    notification LOOKING leader=server3 peerEpoch=0 zxid=0x0 round=1
       0.019000s  server1 ← server3  #20    initialMessage of server3
       0.019000s  server1 → server3  #25    notification LOOKING leader=server3 peerEpoch=0 zxid=0x0 round=1
       0.019000s  server1 ← server3  #21    notification LOOKING leader=server3 peerEpoch=0 zxid=0x0 round=1
       0.019000s  server2 ← server3  #22    initialMessage of server3
       0.019000s  server2 → server3  #26    notification LOOKING leader=server3 peerEpoch=0 zxid=0x0 round=1
       0.019000s  server2 ← server3  #23    notification LOOKING leader=server3 peerEpoch=0 zxid=0x0 round=1
       0.020000s  server2 ← server1  #24    notification LOOKING leader=server3 peerEpoch=0 zxid=0x0 round=1
       0.020000s  server3 ← server1  #25    notification LOOKING leader=server3 peerEpoch=0 zxid=0x0 round=1
       0.020000s  server3 ← server2  #26    notification LOOKING leader=server3 peerEpoch=0 zxid=0x0 round=1
       0.219055s  server1                   elected server3 (epoch 0, zxid 0x0, round 1)
       0.219055s  server1                   entered the FOLLOWING state
       0.220047s  server2                   elected server3 (epoch 0, zxid 0x0, round 1)
       0.220047s  server2                   entered the FOLLOWING state
       0.220088s  server3                   won the election (epoch 0, zxid 0x0, round 1)
       0.220088s  server3                   entered the LEADING state
    "
  `);
});

it('shows the crash of a leader, and what the others notice', () => {
  const servers = serverSpecs(3);
  const clients = [clientPlan('alice', servers)];
  const plan = runPlan(ensembleOf(servers), { clients, timeline: [at(2000, crash([LEADER]))] });
  expect(traceOf(plan, '2s..2.0015s')).toMatchInlineSnapshot(`
    "   2.000000s                            Fault: crash → server3
       2.000000s  server3                   went down
       2.001000s  server1                   saw that server3 had closed the connection
       2.001000s  server2                   saw that server3 had closed the connection
       2.001000s  server2                   saw that server3 had closed the connection
       2.001000s  server2                   stopped serving clients: the leader closed the connection
       2.001000s  server1                   saw that server3 had closed the connection
       2.001000s  server1                   stopped serving clients: the leader closed the connection
       2.001025s  server1                   entered the ELECTION phase
       2.001025s  server1                   stopped following its leader: the leader closed the connection
       2.001025s  server1                   started election round 2
       2.001025s  server1                   voted for itself (epoch 1, zxid 0x100000001, round 2)
       2.001025s  server1 → server2  #57    notification LOOKING leader=server1 peerEpoch=1 zxid=0x100000001 round=2
       2.001036s  server2                   entered the ELECTION phase
       2.001036s  server2                   stopped following its leader: the leader closed the connection
       2.001036s  server2                   started election round 2
       2.001036s  server2                   voted for itself (epoch 1, zxid 0x100000001, round 2)
       2.001036s  server2 → server1  #58    notification LOOKING leader=server2 peerEpoch=1 zxid=0x100000001 round=2
    "
  `);
});

it('says that an observer has no vote', () => {
  const trace = traceOf(runPlan(ensembleOf(serverSpecs(3, 1))), 'server4,election,..1s');
  expect(trace).toContain('voted for nobody');
  expect(trace).toMatch(/server4 → server3 +#\d+ +notification LOOKING without a vote round=1/);
});

it('is written in large pieces', () => {
  const plan = runPlan(ensembleOf(serverSpecs(3)));
  const pieces: string[] = [];
  const trace = traceText(plan, (text) => pieces.push(text));
  for (let n = 0; n < 5000; n++) trace.onEntry({ at: micros(n), party: 1, event: { type: 'paused' } });
  trace.finish();
  expect(pieces.join('').trimEnd().split('\n')).toHaveLength(5000);
  expect(pieces.length).toBeLessThan(6);
});
