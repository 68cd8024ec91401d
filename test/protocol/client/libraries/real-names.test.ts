import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { defined } from '../../../../protocol/assert.ts';
import { CLIENT_LIBRARIES, type LibraryName } from '../../../../protocol/client/libraries/libraries.ts';
import type { ResolvedAddress } from '../../../../protocol/host.ts';
import { releaseOf } from '../../../../protocol/release/release.ts';
import { DEFAULT_VERSION } from '../../../../protocol/release/versions.ts';
import { type ClientStep, ClientWorld, placeOf } from '../../../support/protocol/client-world.ts';

/** What real clients did while the addresses of their servers changed (`test/addons/serve/names/record.py`). */
const RECORDINGS = 'test/testdata/client-names';

/** For each server, the number of its address. 0 stands for none. */
interface Addresses {
  readonly names: readonly number[];
  readonly up: readonly number[];
}

interface Situation {
  readonly untilMs: number;
  readonly isHeadless?: true;
  readonly start: Addresses;
  readonly changes: readonly (Addresses & { readonly atMs: number; readonly expires?: true })[];
}

const SITUATIONS = JSON.parse(
  readFileSync('test/protocol/client/libraries/name-situations.json', 'utf8'),
) as Readonly<Record<string, Situation>>;

/** Simulated clients draw their pauses. The real one must be among this many. */
const SEEDS = 60;
/** The real ones ran on a busy machine, ms. */
const LATE_MS = 300;
/** Curator opens its next handle when the send thread of the old one has ended its pause, ms. */
const LONGEST_PAUSE_MS = 2100;
/** From the start of the client to the first change, ms. */
const LEAD_MS = 5000;
const SERVERS = ['zk1:2181', 'zk2:2181', 'zk3:2181'];
const HEADLESS = 'zk:2181';

type Steps = readonly ClientStep[];

function recorded(client: string, situation: string): Steps {
  const [, ...lines] = readFileSync(join(RECORDINGS, client, `${situation}.txt`), 'utf8')
    .trim()
    .split('\n');
  return lines
    .map((line) => line.split(' '))
    .map(([atMs, what = '', server = '']) => ({ atMs: Number(atMs), what, server }));
}

function lookUp(name: string, { names }: Addresses): readonly ResolvedAddress[] {
  const found = SERVERS.map((address, index) => ({ address, ip: names[index] })).filter(
    ({ address, ip }) => ip !== 0 && (name === HEADLESS || name === address),
  );
  return found.length > 0 ? found : [{ address: name, ip: 'unresolved' }];
}

/** `client` is a library, with the release of the Java client: `java-3.4.10`. */
function simulated(client: string, { start, changes, untilMs, isHeadless }: Situation, seed: number): Steps {
  const [name, version = DEFAULT_VERSION] = client.split('-');
  let now = { ...start, atMs: -LEAD_MS };
  const world = new ClientWorld({
    library: CLIENT_LIBRARIES[name as LibraryName],
    release: releaseOf(version),
    servers: SERVERS.length,
    seed,
    names: { connectString: isHeadless ? [HEADLESS] : SERVERS, lookUp: (one) => lookUp(one, now) },
  });
  for (const [step, change] of [now, ...changes].entries()) {
    now = change;
    for (const [index, address] of SERVERS.entries())
      for (const ip of [1, 2]) world.set(placeOf({ address, ip }), change.up[index] === ip ? 'up' : 'down');
    if ('expires' in change) world.expire();
    world.forMs((changes[step]?.atMs ?? untilMs) - change.atMs);
  }
  return world.steps.map((step) => ({ ...step, atMs: step.atMs - LEAD_MS }));
}

const isSession = ({ what }: ClientStep): boolean => ['sameSession', 'newSession'].includes(what);

/** Whether the application got its client at once, and what became of its sessions before and after the change. */
function story(steps: Steps): string {
  const words = steps
    .filter((step) => isSession(step) || ['noClient', 'expired'].includes(step.what))
    .map(({ atMs, what }) => `${what} ${atMs < 0 ? 'before' : 'after'}`);
  // A refused client is tried again each second, and the last try may fall on either side of the change.
  return [...new Set(words)].filter((word) => word !== 'noClient after').join(', ');
}

const figures = (steps: Steps) => ({
  refusals: steps.filter(({ atMs, what }) => atMs >= 0 && what === 'refused').length,
  lastSessionMs: Math.max(0, steps.findLast(isSession)?.atMs ?? 0),
});

/** In what the real client differs from all simulated ones. */
function differences(recording: string, situation: string, client: string): readonly string[] {
  const real = recorded(recording, situation);
  const played = defined(SITUATIONS[situation], 'a situation');
  const alike = Array.from({ length: SEEDS }, (_, seed) => simulated(client, played, seed))
    .filter((steps) => story(steps) === story(real))
    .map(figures);
  if (alike.length === 0) return [story(real)];
  const lateMs = LATE_MS + (client.startsWith('curator') ? LONGEST_PAUSE_MS : 0);
  // A round of attempts may fall just before or after the end of the recording.
  const margins = { refusals: alike.every(({ refusals }) => refusals === 0) ? 0 : 3, lastSessionMs: lateMs };
  return (['refusals', 'lastSessionMs'] as const).flatMap((name) => {
    const values = alike.map((one) => one[name]);
    const [value, least, most] = [figures(real)[name], Math.min(...values), Math.max(...values)];
    const isAlike = value >= least - margins[name] && value <= most + margins[name];
    return isAlike ? [] : [`${name}: ${value}, not ${least} to ${most}`];
  });
}

describe('a simulated client whose servers get other addresses', () => {
  const cases = readdirSync(RECORDINGS).flatMap((client) =>
    Object.keys(SITUATIONS).map((situation) => [client, situation] as const),
  );

  it.each(cases)('does what the real one did: %s, %s', (client, situation) => {
    expect(differences(client, situation, client)).toEqual([]);
  });

  it.each([
    ['java-3.4.10', 'java-3.4.12', 'one-name-late'],
    ['java-3.5.4', 'java-3.5.5', 'all-replaced'],
    ['java-3.4.10', 'go', 'expired-and-replaced'],
    ['java-3.5.4', 'curator-3.5.4', 'all-replaced'],
    ['c', 'kazoo', 'name-withdrawn'],
    ['c', 'kazoo', 'all-names-late'],
  ])('tells %s from %s: %s', (one, other, situation) => {
    expect(differences(one, situation, other)).not.toEqual([]);
    expect(differences(other, situation, one)).not.toEqual([]);
  });
});
