/** The files of `zabsim init --java`. */
import { readFileSync } from 'node:fs';
import type { Project } from './init.ts';

const workflow = (
  command: string,
): string => `# If a test fails, its log says how to repeat the failure in any checkout of this commit.
name: zabsim-java
on: [push, pull_request]
jobs:
  zabsim:
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-java@v4
        with:
          distribution: temurin
          # Zabsim needs 25. The last version builds your project.
          java-version: |
            25
            17
      - uses: actions/setup-node@v4
        with: { node-version: 24, cache: npm }
      - run: npm ci
      - run: ${command}
`;

const DEPENDENCIES = [
  ['org.apache.curator', 'curator-recipes'],
  ['org.junit.jupiter', 'junit-jupiter'],
] as const;

const source = (path: string): string =>
  readFileSync(new URL(`../../sim/real/${path}`, import.meta.url), 'utf8');

export function javaProject(read: (name: string) => string | undefined): Project {
  const gradle = read('build.gradle.kts') ?? read('build.gradle');
  const [build, tool] = [read('pom.xml') ?? gradle, read('gradlew') === undefined ? 'gradle' : './gradlew'];
  // Without --info, Gradle does not print the message of a failure.
  const command = gradle !== undefined && build === gradle ? `${tool} test --info` : 'mvn -B test';
  return {
    files: [
      ['src/test/java/zabsim/Sim.java', source('clients/Sim.java'), 'what a program tells Zabsim'],
      ['src/test/java/zabsim/Zabsim.java', source('project/Zabsim.java'), 'starts Zabsim from a test'],
      ['src/test/java/example/Worker.java', source('project/Worker.java'), 'a program with a lock'],
      ['src/test/java/example/WorkerTest.java', source('project/WorkerTest.java'), `its test: ${command}`],
      ['.github/workflows/zabsim-java.yml', workflow(command), 'runs it on GitHub'],
    ],
    needs: DEPENDENCIES.filter(([, name]) => build?.includes(name) !== true).map(
      (names) => `The test needs ${names.join(':')} among the dependencies of your build.`,
    ),
  };
}
