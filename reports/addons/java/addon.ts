/** Real servers (`--real`), Java clients (`--class-path`, `--maven`) and patches (`--baseline`). */
import { UsageError } from '../../../scenarios/io/errors.ts';
import type { ClassOptions } from '../../../sim/model/plan/java-clients.ts';
import type { Addon, CommandCode, Invocation } from '../../cli/addon.ts';
import { flagOf } from '../../cli/option-values.ts';
import type { AllowOptions } from '../../cli/fuzz/known-defects.ts';

/** The code of each command that has `--real`. */
const ON_REAL_SERVERS: Readonly<Record<string, () => Promise<CommandCode>>> = {
  run: async () => (await import('./cli/run.ts')).runOnRealServers,
  fuzz: async () => (await import('./cli/fuzz.ts')).fuzzOnRealServers,
  replay: async () => (await import('./cli/run.ts')).replayOnRealServers,
  view: async () => (await import('./cli/one-run.ts')).viewOnRealServers,
  why: async () => (await import('./cli/one-run.ts')).whyOnRealServers,
  doctor: async () => (await import('./cli/one-run.ts')).doctorOnRealServers,
  merge: async () => (await import('./cli/fuzz.ts')).mergeOnRealServers,
  worker: async () => (await import('./cli/fuzz.ts')).workOnRealServers,
  downtime: async () => (await import('./cli/downtime.ts')).showRealDowntime,
  history: async () => (await import('./cli/run.ts')).defectOnRealServers,
  notes: async () => (await import('./cli/one-run.ts')).notesOnRealServers,
};

export function refuseOptionsOfReal(options: object): void {
  const stray = ['zookeeper', 'property', 'rounds', 'baseline'].find((name) => name in options);
  if (stray === 'zookeeper')
    throw new UsageError('--zookeeper can only be used with --real; without it, --release names the release');
  if (stray !== undefined) throw new UsageError(`${flagOf(stray)} can only be used with --real`);
}

/** `merge` and `fuzz --resume` may read the files of a campaign on real servers, also without `--real`. */
async function withRealCampaigns({ name, options }: Invocation): Promise<object> {
  const isNeeded = name === 'merge' || (name === 'fuzz' && ('real' in options || 'resume' in options));
  return isNeeded ? { ...options, addon: (await import('./cli/campaign-addon.ts')).REAL_CAMPAIGNS } : options;
}

export const java: Addon = {
  codeFor({ name, options }) {
    if (name === 'init' && ('java' in options || 'example' in options))
      return import('./cli/init.ts').then(({ initJavaProject }) => initJavaProject);
    const load = ON_REAL_SERVERS[name];
    if (load === undefined) return undefined;
    if ('real' in options) return load();
    refuseOptionsOfReal(options);
    return undefined;
  },

  async around(deps, invocation, command) {
    const given: ClassOptions & AllowOptions = await withRealCampaigns(invocation);
    const options =
      'allowKnown' in given ? (await import('../../cli/fuzz/known-defects.ts')).withKnownIds(given) : given;
    if (options.classPath === undefined && options.maven === undefined) return command(options);
    const { refuseEarly } = await import('../../../scenarios/addons/java/clients/early-refusals.ts');
    refuseEarly(invocation.words.flat(), await deps.inputFiles());
    const { withClassPath } = await import('./cli/class-path.ts');
    return withClassPath(deps, options, (host) => command({ ...options, java: host }));
  },

  optionInput: ({ classPath }: ClassOptions) =>
    classPath === undefined
      ? undefined
      : import('./cli/class-path.ts').then(({ classPathInput }) => classPathInput(classPath)),

  campaignKinds: async () => (await import('../../../scenarios/addons/java/campaigns/kinds.ts')).kindWithJava,
};
