/** Compose files and manifests as ensembles, and the rehearsal of a change: `downtime --to`. */
import { formOf } from '../../../scenarios/addons/deployments/read/forms.ts';
import type { Addon } from '../../cli/addon.ts';
import { refuseOptionsOfReal } from '../java/addon.ts';

export const deployments: Addon = {
  ensembleReader: async () =>
    (await import('../../../scenarios/addons/deployments/deployment-files.ts')).deploymentReader,

  needsReader: (text) => formOf(text) !== undefined,

  codeFor({ name, options }) {
    if (name === 'check')
      return import('./check.ts').then(({ checkWithDeployments }) => checkWithDeployments);
    if (name !== 'downtime' || !('to' in options || 'toRelease' in options)) return undefined;
    if ('real' in options) return import('./change.ts').then(({ showRealChange }) => showRealChange);
    refuseOptionsOfReal(options);
    return import('./change.ts').then(({ showChange }) => showChange);
  },

  async around(_deps, invocation, command) {
    const { options } = invocation;
    if (!('statement' in options) || typeof options.statement !== 'string') return command(options);
    const { optionsOfStatement } = await import('./statement.ts');
    return command({ ...options, ...optionsOfStatement(options.statement, invocation) });
  },
};
