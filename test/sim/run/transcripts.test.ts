import { readdirSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { isSetWatches } from '../../../protocol/client-packets.ts';
import { defined } from '../../../protocol/assert.ts';
import { sid } from '../../../protocol/ids.ts';
import type { ServerSpec } from '../../../protocol/config.ts';
import { wordedEvidence } from '../../../sim/judge/harm/evidence-lines.ts';
import { CheckerSuite } from '../../../sim/judge/checkers/index.ts';
import { serverParty } from '../../../sim/model/trace/party.ts';
import { Ensemble } from '../../support/sim/ensemble.ts';
import { clientPlan, ensembleOf, runPlan } from '../../support/sim/plans.ts';
import { RawClient } from '../../support/sim/raw-client.ts';
import { type Connect, differencesFrom, requestIn, requestOf } from '../../support/sim/transcript-player.ts';
import {
  loadTranscript,
  loadTranscriptFile,
  number,
  RECORDED_RELEASE,
  RECORDINGS,
  type RecordedStep,
  TRANSCRIPTS,
  type Transcript,
} from '../../support/sim/transcripts.ts';

/** The recordings in the repository and, if it is set, in the folder ZABSIM_TRANSCRIPTS. */
const FOLDERS = [RECORDINGS, process.env.ZABSIM_TRANSCRIPTS ?? ''].filter((folder) => folder !== '');
const FILES = FOLDERS.flatMap((folder) =>
  readdirSync(folder)
    .filter((name) => /ensemble3-.*\.json$/.test(name))
    .map((name) => `${folder}/${name}`),
);

/** The recorded ensemble had three servers on one host. */
const SERVERS: readonly ServerSpec[] = [0, 1, 2].map((i) => ({
  sid: sid(i + 1),
  host: '127.0.0.1',
  quorumPort: 25_282 + i,
  electionPort: 25_382 + i,
  clientPort: 25_182 + i,
  learnerType: 'PARTICIPANT',
}));

/** Session k uses server k. */
function simulatedServers(seed: string): Connect {
  const ensemble = new Ensemble(
    runPlan(ensembleOf(SERVERS, { extendedTypesEnabled: true }), { release: RECORDED_RELEASE }),
    seed,
  );
  ensemble.untilServing();
  const client = new RawClient(ensemble, '127.0.0.1');
  return (session, introduction) => {
    const connection = client.introduce(session + 1, introduction);
    return {
      session: defined(connection.response, 'the session'),
      get events() {
        return connection.received.filter((packet) => packet.type === 'watcherEvent');
      },
      exchange({ xid, frame }) {
        const before = connection.replies.length;
        connection.send(xid, requestIn(frame));
        ensemble.until(() => connection.replies.length > before || connection.isClosed);
        return connection.replies[before];
      },
      disconnect: () =>
        ensemble.cluster.network.resetConnections(client.party, serverParty(sid(session + 1))),
    };
  };
}

describe('three simulated servers answer like a real ensemble of three', () => {
  it.each(FILES.map((file) => [file.slice(file.lastIndexOf('/') + 1), file] as const))(
    '%s',
    async (name, file) => {
      expect(await differencesFrom(loadTranscriptFile(file), simulatedServers(name))).toEqual([]);
    },
  );
});

/**
 * Sends the requests of a recording through the client library, for the checkers. The library sends setWatches on its
 * own. Session k uses server k. The servers have the default release, since the recorded one breaks promises.
 */
function brokenPromises(
  transcript: Transcript,
  seed: string,
): readonly (readonly [string, readonly string[]])[] {
  const { sessions, script, results } = transcript;
  const isReplaced = ([, op]: RecordedStep, at: number): boolean =>
    op === '!reopen' || results[at]?.closed === true;
  const homes = [...Array(sessions).keys(), ...script.filter(isReplaced).map(([home]) => number(home))];
  const clients = homes.map((home, i) =>
    clientPlan(`session${i}`, SERVERS.slice(home, home + 1), { address: '127.0.0.1' }),
  );
  const plan = runPlan(ensembleOf(SERVERS, { extendedTypesEnabled: true }), { clients });
  const checkers = new CheckerSuite(plan);
  const ensemble = new Ensemble(plan, seed);
  ensemble.cluster.trace.addSink(checkers);
  ensemble.untilServing();

  let opened = 0;
  const open = (): number => {
    ensemble.connect(opened);
    return opened++;
  };
  const current = Array.from({ length: sessions }, open);
  for (const [at, step] of script.entries()) {
    const session = number(step[0]);
    const client = defined(current[session], `session ${session}`);
    if (step[1] === '!reopen') ensemble.request(client, { op: 'closeSession' });
    else if (step[1] !== '!resume') {
      const body = requestOf(step);
      if (!isSetWatches(body)) ensemble.request(client, body);
    } else {
      const { party } = ensemble.client(client);
      ensemble.reconnected(client, () =>
        ensemble.cluster.network.resetConnections(party, serverParty(sid(session + 1))),
      );
    }
    if (isReplaced(step, at)) current[session] = open();
    for (const each of current) ensemble.request(each, { op: 'sync', path: '/' });
  }
  return checkers.checkers.flatMap(({ name, contradictions }) =>
    contradictions.map((one) => [name, wordedEvidence(one).evidence] as const),
  );
}

describe('the checkers find nothing wrong with the answers to the same requests', () => {
  it.each(TRANSCRIPTS.filter((name) => name.includes('ensemble3')))('%s', (name) => {
    expect(brokenPromises(loadTranscript(name), name)).toEqual([]);
  });
});
