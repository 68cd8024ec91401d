import { loadStatement } from '../../../scenarios/addons/deployments/change/statement.ts';
import { WITH_DEPLOYMENTS } from '../../../scenarios/addons/deployments/deployment-files.ts';
import { loadEnsemble } from '../../../scenarios/format/loader.ts';
import { BadInput } from '../../../scenarios/io/errors.ts';
import type { Invocation } from '../../cli/addon.ts';

/** The options that `--statement` adds to `check` and `downtime`. Throws BadInput. */
export function optionsOfStatement(path: string, { name, words: [file] }: Invocation): object {
  const statement = loadStatement(path);
  const { needsDeployment } = statement;
  // `check` takes many files, so it asks this itself once it has read them.
  if (needsDeployment && name === 'downtime' && typeof file === 'string' && isZooCfg(file))
    throw new BadInput([needsDeployment]);
  return { stated: statement.servers, exceptions: statement };
}

function isZooCfg(path: string): boolean {
  const { config, hosting } = loadEnsemble(path, {}, WITH_DEPLOYMENTS);
  return config !== undefined && hosting === undefined;
}
