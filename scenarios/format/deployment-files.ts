/** Reads a Compose file or a manifest as the files of its servers. The loader knows deployments only from here. */
import { formOf, FORMS, readDeployment } from '../deployment/deployment.ts';
import { mergedByMessage, placed, zooCfgOf } from '../deployment/zoo-cfgs.ts';
import { besideFile } from '../io/files.ts';
import { type Launch, parseZooCfg } from '../zoo-cfg/zoo-cfg.ts';
import { isTape } from './tape/tape-lines.ts';
import type { AsWhole, OpenFile, ReadFiles } from './zoo-cfg-files.ts';

/** `a Compose file`. Undefined for a zoo.cfg, a scenario, a tape and everything else. */
export function deploymentKind(text: string): string | undefined {
  const form = isTape(text) ? undefined : formOf(text);
  return form && FORMS[form];
}

/** Returns undefined for any other file. */
export function reviewDeployment(
  path: string,
  open: OpenFile,
  launch: Launch,
  asWhole: AsWhole,
): ReadFiles | undefined {
  const opened = open(path);
  const form = opened.ok ? formOf(opened.text) : undefined;
  if (!opened.ok || form === undefined) return undefined;
  const openBeside: OpenFile = (other) => open(besideFile(path, other));
  const deployment = readDeployment(form, opened.file, opened.text, openBeside, launch.version);
  const { servers, declined, mistakes, warnings } = deployment;
  const found = { deployment, conflicts: mergedByMessage(mistakes), warnings: mergedByMessage(warnings) };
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
  const read = asWhole(all, launch.version ?? servers[0]?.release, () => ({ problems: [], warnings: [] }));
  return {
    ...read,
    ...found,
    problems: mergedByMessage(placed(read.problems, deployment)),
    warnings: mergedByMessage([...warnings, ...placed(read.warnings, deployment)]),
    notes: placed(read.notes, deployment),
  };
}
