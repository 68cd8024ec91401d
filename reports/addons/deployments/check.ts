import { ZOO_CFG_WORDS } from '../../../scenarios/addons/deployments/change/gaps.ts';
import { overriddenTagTexts } from '../../../scenarios/addons/deployments/read/overridden-tags.ts';
import type { Statement } from '../../../scenarios/addons/deployments/change/statement.ts';
import { type CheckedInput, checkTogether } from '../../../scenarios/addons/deployments/check.ts';
import type { Deployment } from '../../../scenarios/addons/deployments/read/deployment.ts';
import { knownId, mebibytes } from '../../../scenarios/addons/deployments/read/findings.ts';
import type { DeployedServer } from '../../../scenarios/addons/deployments/read/server.ts';
import { mergedByMessage, zooCfgText } from '../../../scenarios/addons/deployments/read/zoo-cfgs.ts';
import { type Review, reviewOf, withUnknownReleases } from '../../../scenarios/format/zoo-cfg/objections.ts';
import { BadInput, UsageError } from '../../../scenarios/io/errors.ts';
import { reviewOfFile } from '../../../scenarios/load/check-file.ts';
import { checkFiles, type CheckFlags, fileReport, type FileReport } from '../../cli/check.ts';
import type { CommandLineDeps } from '../../cli/deps.ts';
import type { ExitStatus } from '../../cli/exit-status.ts';
import { checkedFileJson, reviewJson } from '../../formats/command-json.ts';
import { fields } from '../../formats/json.ts';
import { deploymentText, derivedFilesText, partText, shownWarnings } from './check-text.ts';

interface Flags extends CheckFlags {
  readonly print?: boolean;
  readonly exceptions?: Statement | undefined;
}

/** `zabsim check` for files among which there may be Compose files and manifests. */
export const checkWithDeployments = (
  deps: CommandLineDeps,
  given: readonly string[],
  flags: Flags,
): Promise<ExitStatus> =>
  checkFiles(deps, given, flags, (names) => {
    const inputs = checkTogether(names, flags);
    refuseUnusedFlags(inputs, flags);
    return inputs.map((one) => reportOf(one, flags));
  });

/** Each of these flags applies to only some kinds of file, so it's an error if the command has none of them. */
function refuseUnusedFlags(
  inputs: readonly CheckedInput[],
  { config, jvmFlags, print, exceptions }: Flags,
): void {
  // If a file can't be read, we don't know its kind, and its own error is more useful.
  if (inputs.some(({ checked }) => checked.kind === 'scenario' && checked.problems.length > 0)) return;
  const scenarios = inputs.filter(({ checked }) => checked.kind === 'scenario').length;
  if (config !== undefined && scenarios === 0)
    throw new UsageError(
      `--config replaces the ensemble of a scenario, and none was given; to check ${config} itself, pass it as an argument`,
    );
  if (jvmFlags !== undefined && scenarios === inputs.length)
    throw new UsageError(
      '--jvm-flags needs a zoo.cfg, a Compose file or a manifest as an argument; in a scenario, set `ensemble.jvmFlags`',
    );
  if (inputs.some(({ deployment }) => deployment)) return;
  if (print) throw new UsageError('--print needs a Compose file or a manifest as an argument');
  if (exceptions?.needsDeployment) throw new BadInput([exceptions.needsDeployment]);
}

function reportOf({ name, checked, deployment, isPart }: CheckedInput, flags: Flags): FileReport {
  if (deployment === undefined || checked.kind === 'scenario') return fileReport(name, checked, flags);
  if (isPart) {
    const [findings, review] = [{ problems: [], warnings: [] }, reviewOf([])];
    const json = { file: name, form: deployment.form, containers: [], ...reviewJson(review), ...findings };
    return { name, output: flags.json ? `${JSON.stringify(json)}\n` : partText(name), review, ...findings };
  }
  const review = deployment.servers.some(({ declined }) => declined)
    ? withUnknownReleases<Review>(
        { outcome: 'notTested', hasDoubts: false, toState: [ZOO_CFG_WORDS] },
        checked.unknownReleases,
      )
    : reviewOfFile(checked, flags.exceptions);
  const json = { ...deploymentJson(deployment), ...reviewJson(review, flags.strict) };
  const overridden = overriddenTagTexts(deployment.servers, flags.release);
  const text = (): string =>
    flags.print
      ? derivedFilesText(deployment)
      : overridden.map((line) => `${line}\n`).join('') + deploymentText(name, checked, deployment);
  return {
    name,
    output: flags.json ? checkedFileJson(name, checked, json) : text(),
    problems: checked.problems,
    warnings: shownWarnings(deployment, checked.warnings),
    review,
  };
}

const deploymentJson = ({ form, servers, notRead, operation, isForDevelopment }: Deployment): object => ({
  form,
  containers: servers.map(containerJson),
  notRead: mergedByMessage(notRead),
  kubernetes: operation && fields(operation, 'supervisor', 'onlyReady', 'update'),
  developmentOnly: isForDevelopment,
});

const containerJson = (server: DeployedServer): object => ({
  name: server.container.name,
  image: server.container.image.text,
  release: server.release,
  myid: knownId(server) && Number(knownId(server)),
  heapMiB: server.heap && mebibytes(server.heap.bytes),
  memoryLimitMiB: server.container.memoryLimit && mebibytes(server.container.memoryLimit.bytes),
  cpuLimit: server.container.cpuLimit?.cores,
  ...(server.declined === undefined && { jvmFlags: server.jvmFlags, zooCfg: zooCfgText(server) }),
});
