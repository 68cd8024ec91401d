/** `zabsim init --java`: the jar, an example and a workflow for a project of Maven or Gradle. */
import { homedir } from 'node:os';
import { join, sep } from 'node:path';
import { type Build, type Module, REPOSITORY } from '../../../../scenarios/addons/java/clients/init/build.ts';
import { gradleBuild } from '../../../../scenarios/addons/java/clients/init/gradle.ts';
import { mavenBuild } from '../../../../scenarios/addons/java/clients/init/maven.ts';
import {
  chooseModule,
  type JavaSetup,
  javaSetup,
  javaSource,
} from '../../../../scenarios/addons/java/clients/init/setup.ts';
import { junitJar } from '../../../../scenarios/addons/java/clients/junit-jar.ts';
import { pathFrom, realFolder, shown, topOfCheckout } from '../../../../scenarios/io/checkout.ts';
import { FILES } from '../../../../scenarios/io/node-files.ts';
import { checkWritable, writeWhole } from '../../../../scenarios/io/whole-file.ts';
import { OLDEST_JAVA } from '../../../../sim/addons/java/jvm/find-jdk.ts';
import type { CommandLineDeps } from '../../../cli/deps.ts';
import type { ExitStatus } from '../../../cli/exit-status.ts';
import {
  create,
  initFiles,
  type NewFile,
  type Paragraphs,
  printParagraphs,
  type Project,
  type Read,
  runStep,
  workflow,
  workflowFile,
  workflowTitle,
} from '../../../cli/init.ts';
import { tableLines } from '../../../text/layout/table.ts';

const javaWithoutBuild = (folder: string): Project => ({
  files: [
    [join(folder, 'src/test/java/zabsim/Sim.java'), javaSource('Sim.java'), 'what a program tells Zabsim'],
    [
      join(folder, 'src/test/java/example/Worker.java'),
      javaSource('project/Worker.java'),
      'a program with a lock of Curator',
    ],
  ],
  needs: ['For the jar and a JUnit test, run `init --java` in a folder with a pom.xml or a build.gradle.'],
});

/** The classes of the jar need this version of Java. */
const JAVA_OF_JAR = 11;

function javaWorkflow({ root, command }: Build, { jdks }: Module, read: Read): NewFile {
  const top = topOfCheckout(root);
  const versions = new Set([OLDEST_JAVA, ...jdks.map((version) => Math.max(version, JAVA_OF_JAR))]);
  const setup = `uses: actions/setup-java@v6
        with:
          distribution: temurin
          # Zabsim needs ${OLDEST_JAVA}. The last version builds your project.
          java-version: |${[...versions].map((version) => `\n            ${version}`).join('')}`;
  const title = workflowTitle('zabsim-java', top, root, read);
  const text = workflow(title, [setup, runStep(command, pathFrom(top, root))]);
  return [workflowFile(top, title), text, `runs the tests on GitHub, with Java ${[...versions].at(-1)}`];
}

/** Nothing changes unless all build files can be written, and none of them ever names a jar that is not there. */
function carryOut({ repository, edits }: JavaSetup): void {
  for (const { path } of edits) checkWritable(shown(path));
  for (const [path, bytes] of repository) writeWhole(shown(path), bytes);
  for (const { path, bytes } of edits) writeWhole(shown(path), bytes);
}

async function initBuild(
  deps: CommandLineDeps,
  build: Build,
  module: Module,
  wantsExample: boolean,
): Promise<Paragraphs> {
  const jar = await junitJar(deps.interruptSignal());
  const setup = javaSetup(build, module, jar, wantsExample);
  carryOut(setup);
  // An upgrade does not bring back a workflow that the user has deleted.
  const created = [...setup.example, ...(module.hasJar ? [] : [javaWorkflow(build, module, FILES.read)])];
  const repository = shown(join(build.root, REPOSITORY));
  const rows = [
    [
      setup.repository.length > 0 ? 'wrote' : 'kept',
      repository,
      `zabsim-junit ${jar.version}; commit this folder`,
    ],
    ...setup.edits.map(({ path }) => ['changed', shown(path), 'see below']),
    ...created.map(([path, text, purpose]) => create(shown(path), text, purpose)),
  ];
  const place = shown(build.root) === '.' ? '' : ` in the folder ${shown(build.root)}`;
  const command = build.command.replace('/', sep);
  return [
    tableLines(rows),
    ...setup.edits.map(({ path, lines }) => [
      `New in ${shown(path)}:`,
      ...lines.map((line) => `+ ${line.replaceAll('\t', '    ')}`),
    ]),
    setup.needs.map((need) => `! ${need}`),
    [
      ...(module.folder === build.root
        ? []
        : [`The module ${pathFrom(build.root, module.folder)} has the dependency.`]),
      `Run the tests${place}: ${command}`,
      `Run the tests that you already have from seeds: ${command} "-Dzabsim.seeds=1..20"`,
    ],
  ];
}

async function initJava(deps: CommandLineDeps, given: string, wantsExample: boolean): Promise<Paragraphs> {
  const folder = realFolder(given);
  const build = mavenBuild(folder, deps.env.HOME ?? homedir()) ?? gradleBuild(folder);
  if (build === undefined) return initFiles(javaWithoutBuild(given));
  return initBuild(deps, build, chooseModule(build, folder), wantsExample);
}

export const initJavaProject = async (
  deps: CommandLineDeps,
  folder: string,
  { example = false }: { example?: boolean },
): Promise<ExitStatus> => printParagraphs(deps, await initJava(deps, folder, example));
