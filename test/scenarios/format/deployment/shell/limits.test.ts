import { describe, expect, it } from 'vitest';
import { endOfCommand } from '../../../../../scenarios/format/deployment/shell/programs.ts';
import { ifUnderstood, notUnderstood } from '../../../../../scenarios/format/deployment/shell/system.ts';

function statusOf(script: string, variables = 0): number | undefined {
  const env = new Map(Array.from({ length: variables }, (_, index) => [`V${index}`, '']));
  const system = {
    hostname: 'zk-0',
    files: new Map([['/again', { text: '#!/bin/sh\n/again' }]]),
    program: notUnderstood,
    hasFile: notUnderstood,
    write: notUnderstood,
    canSearch: () => true,
  };
  return ifUnderstood(() => endOfCommand(['bash', '-c', script], env, system).status);
}

describe('the reader of shell scripts', () => {
  it.each<[string, (count: number) => number | undefined]>([
    ['nested commands', (count) => statusOf(`${'echo $('.repeat(count)}true${')'.repeat(count)}`)],
    ['nested branches', (count) => statusOf(`${'if :; then '.repeat(count)}:${'; fi'.repeat(count)}`)],
    ['doublings of a variable', (count) => statusOf(`A=a; ${'A=$A$A; '.repeat(count)}`)],
    ['commands with many variables', (count) => statusOf('true; '.repeat(count), 1000)],
    ['slow searches', (count) => statusOf(`A=${'a'.repeat(150)}; ${'[[ $A =~ a*a* ]]; '.repeat(count)}`)],
  ])('follows a few %s, and gives up on hundreds', (_, statusWith) => {
    expect([statusWith(5), statusWith(500)]).toEqual([0, undefined]);
  });

  it('gives up on a script that calls itself', () => {
    expect(statusOf('/again')).toBeUndefined();
  });
});
