import { describe, expect, it } from 'vitest';
import { defined } from '../../../protocol/assert.ts';
import { formatZxid } from '../../../protocol/zxid.ts';
import { type ClusterServer, stateOf } from '../../../sim/run/cluster-state.ts';
import type { Cluster } from '../../../sim/run/cluster.ts';
import { ConnectedEnsemble, Ensemble } from '../../support/sim/ensemble.ts';
import { ensembleOf, runPlan, serverSpecs } from '../../support/sim/plans.ts';
import { createEphemeral, createNode } from '../../support/sim/requests.ts';

function stateOfServer(cluster: Cluster, sid: number): ClusterServer {
  const found = stateOf(cluster).servers.find((server) => server.sid === sid);
  return defined(found, `server ${sid}`);
}

function runningServer(cluster: Cluster, sid: number): Exclude<ClusterServer, { process: 'down' }> {
  const server = stateOfServer(cluster, sid);
  if (server.process === 'down') throw new Error(`server ${sid} is down`);
  return server;
}

const zxids = (log: ClusterServer['storage']['log']): readonly string[] =>
  log.map(({ zxid }) => formatZxid(zxid));

describe('the state of a cluster', () => {
  it('shows the votes that a server has received in an election', () => {
    const ensemble = new Ensemble(runPlan(ensembleOf(serverSpecs(3))));
    ensemble.until(() => ensemble.events('elected').length > 0);
    const { cluster } = ensemble;
    const { serverState, election } = runningServer(cluster, 3);
    expect(serverState).toBe('LOOKING');
    expect(election).toMatchObject({
      isLooking: true,
      round: 1,
      proposal: { leader: 3, zxid: 0, peerEpoch: 0 },
    });
    expect(election.recvset.map(({ from, leader }) => `${from} votes for ${leader}`)).toEqual([
      '3 votes for 3',
      '1 votes for 3',
    ]);
  });

  it('shows a write that is not committed yet: what is flushed, who has acknowledged it, and its messages', () => {
    const ensemble = new ConnectedEnsemble();
    ensemble.write(1);
    const { cluster } = ensemble;
    ensemble.submit(0, createNode('/new'));
    ensemble.until(() => zxids(runningServer(cluster, 1).storage.log).includes('0x100000005'));
    expect(formatZxid(runningServer(cluster, 1).storage.flushedZxid)).toBe('0x100000004');
    ensemble.until(() => stateOf(cluster).messages.some(({ packet }) => packet.type === 'ACK'));
    const { leader } = runningServer(cluster, 3);
    expect(leader?.learners.map(({ sid, phase }) => [sid, phase])).toEqual([
      [2, 'broadcast'],
      [1, 'broadcast'],
    ]);
    expect(leader?.outstandingProposals).toMatchObject([{ txn: { body: { path: '/new' } }, acks: [3] }]);
    expect(stateOf(cluster).messages).toMatchObject([{ from: 2, to: 3, packet: { type: 'ACK' } }]);
    expect(stateOf(cluster).clients[0]).toMatchObject({
      name: 'at1',
      state: 'CONNECTED',
      requests: [{ xid: 1, body: { op: 'create2', path: '/new' } }],
    });
  });

  it('shows sessions with their owners, and the watches and znodes of each server', () => {
    const ensemble = new ConnectedEnsemble();
    ensemble.request(0, createEphemeral('/lock'));
    ensemble.request(1, { op: 'getData', path: '/lock', watch: true });
    const { cluster } = ensemble;
    const [first, second] = stateOf(cluster).clients.map(({ sessionId }) => sessionId);
    const { leader } = runningServer(cluster, 3);
    expect(leader?.sessions).toMatchObject([
      { sessionId: first, owner: 1, timeOut: 4000 },
      { sessionId: second, owner: 2 },
      { owner: 3 },
    ]);
    for (const { expiresInMs } of leader?.sessions ?? []) {
      expect(expiresInMs).toBeGreaterThan(3000);
      expect(expiresInMs).toBeLessThanOrEqual(4500);
    }
    const { watches, znodes } = runningServer(cluster, 2);
    expect(watches).toEqual([{ path: '/lock', kind: 'data', sessionId: second }]);
    expect(znodes.find(({ path }) => path === '/lock')).toMatchObject({ version: 0, ephemeralOwner: first });
    expect(runningServer(cluster, 1).watches).toEqual([]);
  });

  it('shows what is on the disk of a server that is down', () => {
    const ensemble = new ConnectedEnsemble();
    ensemble.write(1);
    ensemble.server(1).crash('all', false);
    expect(stateOfServer(ensemble.cluster, 1)).toMatchObject({
      name: 'server1',
      process: 'down',
      refusal: undefined,
      storage: { acceptedEpoch: 1, currentEpoch: 1, snapshots: [0x100000000] },
    });
    expect(zxids(stateOfServer(ensemble.cluster, 1).storage.log)).toEqual([
      '0x100000001',
      '0x100000002',
      '0x100000003',
      '0x100000004',
    ]);
  });
});
