import { exampleCommands, MANUAL } from './examples.ts';
import type { Expectations } from './expectations.ts';
import { TUNED } from '../../tools/seeds/tuned.ts';

const CODE_TEST = 'test/reports/manual/code-examples.test.ts';
const API_TEST = 'test/reports/manual/api.test.ts';
const COMMANDS_TEST = 'test/reports/manual/outside-commands.test.ts';
const SERVE_TEST = 'test/reports/addons/serve/documentation.test.ts';

const NEEDS_CLUSTER = { notRunBecause: 'it needs a Kubernetes cluster' };

const OTHER_LANGUAGES = exampleCommands(`${MANUAL}/other-languages.md`);
const HUNTS = OTHER_LANGUAGES.filter((command) => command.includes(' hunt '));

const testedBy = (test: string, commands: readonly string[]): Expectations['commands'] =>
  Object.fromEntries(commands.map((command) => [command, { testedBy: test }]));

const blocks = (page: string, test: string, ...texts: readonly string[]): Expectations['blocks'] =>
  texts.map((has) => ({ page: `${MANUAL}/${page}`, has, testedBy: test }));

/** The examples of the API reference, and of the pages about other languages, fuzzing and output formats. */
export const FOR_DEVELOPERS: Expectations = {
  commands: {
    ...testedBy(SERVE_TEST, OTHER_LANGUAGES),
    ...testedBy(COMMANDS_TEST, HUNTS),
    ...testedBy('test/clean-install.test.ts', ['npm install bullmq@6 ioredis', 'npm install bullmq@6 pg']),
    ...testedBy(COMMANDS_TEST, [
      'export ZABSIM_QUEUE=redis://:PASSWORD@HOST:6379',
      'npx zabsim worker',
      'npx zabsim fuzz --queue --time 1h',
    ]),
    'kubectl create secret generic zabsim-queue --from-literal=url="$ZABSIM_QUEUE"': NEEDS_CLUSTER,
    'kubectl apply -f node_modules/zabsim/scenarios/fuzz/queue/kubernetes/workers.yaml': NEEDS_CLUSTER,
    'npx zabsim fuzz --profile disk --runs 20': { prints: /^✔ Every promise was kept in all 20 runs/m },
    'npx zabsim replay .zabsim/failures/*-crash-recovery.yaml --release 3.9.5': {
      before: `rm -rf .zabsim/failures; npx zabsim fuzz --seed ${TUNED.singleRun} --only 116 --release 3.4.13; test $? = 1`,
      prints: /^fixed: crash-recovery/m,
    },
    'npx zabsim view ZOOKEEPER-2845': { prints: /zookeeper-2845.html$/m },
  },
  blocks: [
    ...blocks('api.md', 'test/installed.test.ts', 'moduleNameMapper'),
    ...blocks(
      'api.md',
      API_TEST,
      'function simulate(',
      'function faultsAround(',
      'function startEnsemble(',
      'type ClientFunction =',
      'type OwnCheck =',
    ),
    ...blocks(
      'api.md',
      CODE_TEST,
      '// count-events.ts',
      '// node-test.mjs',
      '// member.mjs',
      '// members.test.mjs',
      '// registry.test.mjs',
      '// reopen.ts',
      '// real-client.test.mjs',
    ),
    ...blocks('other-languages.md', 'test/addons/serve/fixtures.ts', 'import pytest'),
    ...blocks('other-languages.md', 'test/addons/serve/hunt.ts', 'def test_one_holder'),
    ...blocks('fuzzing-reference.md', 'test/scenarios/fuzz/queue/manifests.test.ts', '# .gitlab-ci.yml'),
    ...blocks('fuzzing-reference.md', COMMANDS_TEST, 'FROM node'),
  ],
  longPages: [`${MANUAL}/fuzzing.md`, `${MANUAL}/fuzzing-reference.md`],
};
