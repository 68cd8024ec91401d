/** Tells the core what a deployment says about its servers beside their zoo.cfg files. */
import type { EnsembleConfig } from '../../../protocol/config.ts';
import { isUnknownRelease } from '../../../protocol/release/unknown-releases.ts';
import type { DnsPlan } from '../../../sim/model/plan/environment-plan.ts';
import type { RunPlan } from '../../../sim/model/plan/plan.ts';
import type { Hosting, PodRules } from '../../format/ensemble-reader.ts';
import type { WrittenKeys } from '../../format/keys-of-files.ts';
import type { OwnFiles, Place } from '../../format/zoo-cfg/own-file.ts';
import { withManifest, withProbesOf } from './manifest-supervisor.ts';
import type { Deployment } from './read/deployment.ts';
import { OWN_NAME_REPLACED } from './read/start-script.ts';
import { withCpuKey, withCpuLimit } from './simulated-limits.ts';

export class Containers implements Hosting {
  readonly deployment: Deployment;
  readonly release: string | undefined;
  readonly place: Place | undefined;
  readonly isRefused: boolean | undefined;
  readonly hasPods: boolean;

  constructor(deployment: Deployment) {
    this.deployment = deployment;
    // All simulated servers run one release. If an image has an unknown one, the others must not hide that.
    const releases = deployment.servers.map(({ release }) => release);
    this.release = releases.find(isUnknownRelease) ?? releases[0];
    this.place = deployment.servers[0]?.container.image.at;
    this.isRefused = deployment.isRefused;
    this.hasPods = deployment.form === 'manifest';
  }

  inScenario<Scenario extends WrittenKeys>(written: Scenario): Scenario {
    return withManifest(withCpuKey(written, this.deployment), this.deployment.operation);
  }

  inPlan(plan: RunPlan): RunPlan {
    return withProbesOf(withCpuLimit(plan, this.deployment), this.deployment.operation);
  }

  podRules(config: EnsembleConfig, files: OwnFiles, usualDns: DnsPlan): PodRules {
    const { supervisor, update } = this.deployment.operation ?? {};
    return { dns: dnsOf(this.deployment, config, files, usualDns), supervisor, update };
  }
}

/** The whole deployment behind files that the loader has read. Undefined for plain zoo.cfg files. */
export const deploymentOf = ({
  hosting,
}: {
  readonly hosting?: Hosting | undefined;
}): Deployment | undefined => (hosting instanceof Containers ? hosting.deployment : undefined);

/** The members whose server lines have the name of a pod. */
export const membersAtPods = ({ servers }: Deployment, config: EnsembleConfig): EnsembleConfig['servers'] =>
  config.servers.filter(({ host }) =>
    servers.some(({ container: { podHost } }) => podHost && `${host}.`.startsWith(podHost)),
  );

/**
 * DNS caches matter only if the server lines name pods, because a service keeps its address. The kubelet writes only
 * the host name and the full name of a pod into /etc/hosts (managedHostsFileContent).
 */
function dnsOf(
  deployment: Deployment,
  config: EnsembleConfig,
  files: OwnFiles,
  usual: DnsPlan,
): DnsPlan | undefined {
  const named = membersAtPods(deployment, config);
  const onlyReady = deployment.operation?.onlyReady;
  if (named.length === 0)
    return onlyReady ? { ...usual, cacheMs: 0, negativeCacheMs: 0, onlyReady } : undefined;
  const ownNameInHostsFile =
    named.every(({ host, wildcard }) => wildcard ?? /\.svc\../.test(host)) ||
    deployment.servers.some(({ container }) => container.script.text.search(OWN_NAME_REPLACED) >= 0);
  const cacheMs = files[0].dnsCacheMs ?? usual.cacheMs;
  return { ...usual, cacheMs, ownNameInHostsFile, ...(onlyReady && { onlyReady }) };
}
