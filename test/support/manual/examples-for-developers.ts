import { EXAMPLE_LOGS, exampleCommands, MANUAL } from './examples.ts';
import type { Expectations } from './expectations.ts';

const CODE_TEST = 'test/reports/manual/code-examples.test.ts';
const API_TEST = 'test/reports/manual/api.test.ts';
const COMMANDS_TEST = 'test/reports/manual/outside-commands.test.ts';
const SERVE_TEST = 'test/reports/cli/serve/documentation.test.ts';

const NEEDS_CLUSTER = { notRunBecause: 'it needs a Kubernetes cluster' };

const testedBy = (test: string, commands: readonly string[]): Expectations['commands'] =>
  Object.fromEntries(commands.map((command) => [command, { testedBy: test }]));

const blocks = (page: string, test: string, ...texts: readonly string[]): Expectations['blocks'] =>
  texts.map((has) => ({ page: `${MANUAL}/${page}`, has, testedBy: test }));

/** The examples of the pages about logs, about tests of your own code, and about fuzzing. */
export const FOR_DEVELOPERS: Expectations = {
  commands: {
    ...testedBy(SERVE_TEST, exampleCommands(`${MANUAL}/real-clients.md`)),
    ...testedBy(COMMANDS_TEST, exampleCommands(`${MANUAL}/hunt.md`)),
    ...testedBy('test/clean-install.test.ts', ['npm install bullmq@6 ioredis', 'npm install bullmq@6 pg']),
    ...testedBy(COMMANDS_TEST, [
      'export ZABSIM_QUEUE=redis://:PASSWORD@HOST:6379',
      'npx zabsim worker',
      'npx zabsim fuzz --queue --time 1h',
    ]),
    'kubectl create secret generic zabsim-queue --from-literal=url="$ZABSIM_QUEUE"': NEEDS_CLUSTER,
    'kubectl apply -f node_modules/zabsim/scenarios/fuzz/queue/kubernetes/workers.yaml': NEEDS_CLUSTER,
    'kubectl scale deployment zabsim-workers --replicas 50': NEEDS_CLUSTER,
    'npx zabsim run first --seed 1 --path /members': { prints: /creates \/members/ },
    'npx zabsim fuzz --profile disk --runs 20': { prints: /^✔ Every promise was kept in all 20 runs/m },
    'npx zabsim fuzz --runs 2000 --seed ${{ github.run_number }} --junit zabsim.xml': {
      prints: /^✔ Every promise was kept in all 2,000 runs/m,
    },
    'npx zabsim view found.yaml': { prints: /\.html$/m },
    'npx zabsim fuzz --time 20s': { prints: /^✔ Every promise was kept in all [\d,]+ runs/m },
    'npx zabsim fuzz --runs 200 --seed 1 --release 3.4.13': {
      prints: /^npx zabsim replay .zabsim\/failures/m,
      status: 1,
    },
    'npx zabsim run --swarm --seed 7': { prints: /^Promises +\d+ tested/m },
    'npx zabsim replay .zabsim/failures/*-crash-recovery.yaml --release 3.9.5': {
      before: 'rm -rf .zabsim/failures; npx zabsim fuzz --seed 1 --only 116 --release 3.4.13; test $? = 1',
      prints: /^fixed: crash-recovery/m,
    },
    'npx zabsim fuzz --runs 4 --seed 75 --release 3.5.9,-ZABSIM-24': {
      prints: /^✔ Every promise was kept in all 4 runs/m,
    },
    'npx zabsim replay found.yaml': { prints: /✘/, status: 1 },
    'npx zabsim why found.yaml': { prints: /^It jumps from \d+ %/m },
    [`npx zabsim logs ${EXAMPLE_LOGS} --json`]: { prints: /"causes":\["pause"\]/ },
    [`npx zabsim logs ${EXAMPLE_LOGS} --report html=outage.html`]: { prints: /^Wrote the page outage.html/m },
    [`npx zabsim logs ${EXAMPLE_LOGS} --neutral for-the-issue`]: { prints: /^Wrote \d+ anonymized files/m },
    'npx zabsim logs test/testdata/logs/clients/client-paused-curator.log --save session.yaml': {
      prints: /^Wrote session.yaml/m,
    },
    'npx zabsim run --swarm --seed 7 --save drawn.yaml': { prints: /^saved as drawn.yaml/m },
    'npx zabsim run my-cluster.yaml --seeds 1..500 --report junit=zabsim.xml --report html=zabsim.html': {
      prints: /^✔ my-cluster.yaml: 500 seeds/m,
    },
    'npx zabsim fuzz --runs 20000 --seed ${{ github.run_number }} --shard ${{ matrix.shard }}/4 --json > fuzz-${{ matrix.shard }}.json':
      { prints: /^[\d,]+ of [\d,]+ runs|^$/m },
    'npx zabsim merge shards/fuzz-*.json --junit zabsim.xml --report html=zabsim.html': {
      before:
        'mkdir shards; for i in 1 2 3 4; do npx zabsim fuzz --runs 40 --seed 1 --shard $i/4 --json > shards/fuzz-$i.json; done',
      prints: /^✔ Every promise was kept in all 40 runs/m,
    },
    'for i in 1 2 3 4; do npx zabsim fuzz --runs 1000 --seed 1 --shard $i/4 --json > $i.json; done': {
      prints: /^[\d,]+ of [\d,]+ runs|^$/m,
    },
    'npx zabsim merge 1.json 2.json 3.json 4.json': {
      prints: /^✔ Every promise was kept in all 1,000 runs/m,
    },
  },
  blocks: [
    ...blocks('testing-your-code.md', 'test/reports/api/log-of-a-test.test.ts', 'repeat this run ('),
    ...blocks(
      'api.md',
      API_TEST,
      'function simulate(',
      'function explain(',
      'function planAt(',
      'function writeScenario(',
      'function runSimulation(',
      'function withOwnLibrary(',
      'function startEnsemble(',
      'function faultsAround(',
      'function scenarios(',
      'type ClientFunction =',
      'type OwnCheck =',
      'type EndCheck =',
    ),
    ...blocks('api.md', CODE_TEST, '// leaders.ts', '// count-events.ts'),
    ...blocks(
      'testing-your-code.md',
      CODE_TEST,
      '// lock.ts',
      '// reopen.ts',
      '// own-library.test.mjs',
      '// registry.mjs',
      '// registry.test.mjs',
      '// replace-zookeeper.mjs',
    ),
    ...blocks('evidence.md', CODE_TEST, '// lock-test.mjs'),
    ...blocks('evidence.md', 'test/reports/api/explain.test.ts', 'code-survives is broken'),
    ...blocks(
      'checks.md',
      'test/sim/checkers/user-code/code-progresses.test.ts',
      'that could wake it',
      'that is no proof of a hang',
    ),
    ...blocks('real-clients.md', CODE_TEST, '// real-client.test.mjs'),
    ...blocks('real-clients.md', 'test/conformance/fixtures.ts', 'import pytest', 'class KeepsWritesTest'),
    ...blocks('hunt.md', 'test/conformance/hunt.ts', 'def test_one_holder', 'class Leaders', 'package main'),
    ...blocks('many-machines.md', 'test/scenarios/fuzz/queue/manifests.test.ts', '# .gitlab-ci.yml'),
    ...blocks('many-machines.md', COMMANDS_TEST, 'FROM node'),
    ...blocks('repeat-an-outage.md', 'test/scenarios/incidents/data/data-folders.test.ts', 'txns compared'),
  ],
  longPages: [`${MANUAL}/repeat-an-outage.md`],
};
