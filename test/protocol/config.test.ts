import { describe, expect, it } from 'vitest';
import { configText } from '../../protocol/config.ts';
import { sid } from '../../protocol/ids.ts';
import { ensembleOf, serverSpecs } from '../support/sim/plans.ts';

describe('the data of /zookeeper/config', () => {
  it('have a line for each server, and the version', () => {
    expect(configText(ensembleOf(serverSpecs(1, 1))).split('\n')).toEqual([
      'server.1=server1:2888:3888:participant',
      'server.2=server2:2888:3888:observer',
      'version=0',
    ]);
  });

  it('have the order of a HashMap', () => {
    const servers = serverSpecs(3).map((server) => ({ ...server, sid: sid(10 * server.sid) }));
    expect(configText({ servers }).match(/(?<=^server\.)\d+/gm)).toEqual(['20', '10', '30']);
  });

  it('have the groups, and the weight of every voter, if quorums are hierarchical', () => {
    const groups = new Map([
      [2, [sid(3)]],
      [1, [sid(2), sid(1)]],
    ]);
    const config = ensembleOf(serverSpecs(3), { groups, weights: new Map([[sid(2), 5]]) });
    expect(configText(config).split('\n').slice(3)).toEqual([
      'group.1=1:2',
      'group.2=3',
      'weight.1=1',
      'weight.2=5',
      'weight.3=1',
      'version=0',
    ]);
  });
});
