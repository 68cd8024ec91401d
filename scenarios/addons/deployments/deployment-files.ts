/** Reads a Compose file or a manifest as the files of its servers. */
import { type Deployment, readDeployment } from './read/deployment.ts';
import { versionIn } from '../../../protocol/release/release.ts';
import { formOf, FORMS } from './read/forms.ts';
import { healthChecksOf } from './read/health-checks.ts';
import { healthRisks } from './read/health-risks.ts';
import { notRead } from './read/not-read.ts';
import { operationOf, type Pods, refusedWord } from './read/operation.ts';
import { operationRisks } from './read/operation-risks.ts';
import { blocksStart, byWeight, endsContainer, mergedByMessage, placed, zooCfgOf } from './read/zoo-cfgs.ts';
import { besideFile, DISK } from '../../io/files.ts';
import { type Problem, toProblem } from '../../io/problem.ts';
import { type Launch, parseZooCfg } from '../../format/zoo-cfg/zoo-cfg.ts';
import { isTape } from '../../format/tape/tape-lines.ts';
import { asWhole, type OpenFile, type ReadFiles } from '../../format/zoo-cfg-files.ts';
import type { EnsembleReader, InputFiles } from '../../format/ensemble-reader.ts';
import { Containers } from './hosting.ts';
import { unequalCpuLimits, unsimulatedLimits } from './simulated-limits.ts';

export const deploymentReader: EnsembleReader = { kindOf, read: reviewDeployment };

/** The commands of this add-on read their files with this. */
export const WITH_DEPLOYMENTS: InputFiles = { ...DISK, readers: [deploymentReader] };

function kindOf(text: string): string | undefined {
  const form = isTape(text) ? undefined : formOf(text);
  return form && FORMS[form];
}

/** Of several files, the first that starts a server counts, and the others complete it. */
function deploymentIn(paths: readonly string[], open: OpenFile, launch: Launch): Deployment | undefined {
  const files = paths.flatMap((path) => {
    const opened = open(path);
    const form = opened.ok ? formOf(opened.text) : undefined;
    return opened.ok && form ? [{ ...opened, path, form }] : [];
  });
  if (files.length < paths.length) return undefined;
  const all = files.map(({ path, form, file, text }) =>
    readDeployment(form, file, text, (other) => open(besideFile(path, other)), {
      together: files,
      ...launch,
    }),
  );
  const [first, ...others] = all.filter(({ isPart, servers }) => !isPart && servers.length > 0);
  if (first === undefined) return all.find(({ isPart }) => !isPart) ?? all[0];
  const counted = new Set(first.servers.map(({ container }) => container.image.at.file));
  const leftOut = others
    .flatMap(({ servers }) => servers[0]?.container.image.at ?? [])
    .filter(({ file }) => !counted.has(file));
  const unread = leftOut.map((at) =>
    notRead({ text: 'the servers of this file', at, unreadKind: 'servers' }, 'the files of one ensemble'),
  );
  return { ...first, notRead: [...first.notRead, ...unread] };
}

/** Says what a simulation takes for granted. */
function assumptionsOf({ servers, notRead: unread, mistakes, warnings }: Deployment): readonly Problem[] {
  const obstacles = [...mistakes, ...warnings.filter(endsContainer)];
  const [first] = [...unread, ...obstacles];
  if (first === undefined) return [];
  const message = assumptionText(servers, unread.length > 0);
  return [{ ...toProblem(first, message, ''), isAssumption: true }, ...mergedByMessage(unread)];
}

function assumptionText(servers: Deployment['servers'], hasUnreadParts: boolean): string {
  const rest = hasUnreadParts ? ', and that what is not read changes nothing' : '';
  const assumed = servers.find((one) => one.assumed)?.assumed;
  if (assumed) return `The members are not read, so Zabsim has assumed ${assumed.text}${rest}`;
  return servers.some(({ hasUnknownMembers }) => hasUnknownMembers)
    ? 'The members are not read, so Zabsim simulates only one of them, and no figure holds for an ensemble'
    : `Zabsim has assumed that each member runs once, with its own data and the id and address of its server line${rest}`;
}

/** Probes depend on ports, roles and the whitelist, so they are read after the zoo.cfg files. */
function withProbes(deployment: Deployment, { config, files, fourLetterWords }: ReadFiles): Deployment {
  if (config === undefined || files === undefined) return deployment;
  const pods = { servers: deployment.servers, config, files, whitelist: [...new Set(fourLetterWords)] };
  return withFailingChecks(withOperation(deployment, pods), pods);
}

/** A probe that is simulated, and whose word is refused, has its own finding. */
function withFailingChecks(deployment: Deployment, pods: Pods): Deployment {
  const { servers, project, warnings, operation, isMerged } = deployment;
  if (isMerged) return deployment;
  const checks = healthChecksOf(servers, pods.files).filter(
    ({ kind }) => !(kind && refusedWord(operation?.supervisor[kind], pods.whitelist)),
  );
  // No run can have a probe that always fails, but it has been read, and its finding says all there is to say.
  const failing = checks.filter(({ result, isCertain }) => result === 'fails' && isCertain);
  return {
    ...deployment,
    notRead: deployment.notRead.filter(
      ({ unreadKind }) => unreadKind === undefined || failing.every(({ kind }) => kind !== unreadKind),
    ),
    warnings: [...healthRisks(checks, pods, project), ...warnings],
  };
}

function withOperation(deployment: Deployment, pods: Pods): Deployment {
  const operation = operationOf(pods);
  if (operation === undefined) return deployment;
  const risks = deployment.isMerged ? [] : operationRisks(operation, pods);
  const isCertain = risks.some(({ cause }) => cause === 'unpublished');
  return {
    ...deployment,
    operation: { ...operation, isNeverReady: risks.some(blocksStart) },
    notRead: [...deployment.notRead, ...operation.unreadProbes],
    warnings: [
      ...risks,
      ...deployment.warnings.filter(({ cause }) => !isCertain || cause !== 'notReadyUnpublished'),
    ],
  };
}

function reviewDeployment(paths: readonly string[], open: OpenFile, launch: Launch): ReadFiles | undefined {
  const deployment = deploymentIn(paths, open, launch);
  if (deployment === undefined) return undefined;
  const { servers, declined, mistakes, warnings } = deployment;
  const found = {
    hosting: new Containers(deployment),
    conflicts: mergedByMessage(mistakes),
    warnings: byWeight(mergedByMessage(warnings)),
  };
  if (declined.length > 0)
    return {
      ...parseZooCfg(''),
      ...found,
      zookeeper: { error: declined[0]?.message ?? '' },
      config: undefined,
      problems: declined,
      notes: [],
    };
  const all = servers.map((server) => ({
    config: undefined,
    problems: [],
    ...zooCfgOf(server, { ...launch, hasOtherFiles: servers.length > 1 }),
  }));
  // Each container has folders and ports of its own, even if all have one host name.
  const read = asWhole(all, launch.version ?? versionIn(servers[0]?.release), () => ({
    problems: [],
    warnings: [],
  }));
  const whole = withProbes(deployment, read);
  return {
    ...read,
    ...found,
    hosting: new Containers(whole),
    problems: mergedByMessage(placed(read.problems, deployment)),
    warnings: byWeight(mergedByMessage([...whole.warnings, ...placed(read.warnings, deployment)])),
    assumed: assumptionsOf(whole),
    notes: [
      ...placed(read.notes, deployment),
      ...unsimulatedLimits(whole, launch.dataBytes),
      ...unequalCpuLimits(whole),
    ],
  };
}
