import { isAbsolute } from 'node:path';
import { build } from 'rolldown';

/** Bundles the worker of a campaign, so that each of its processes loads one file instead of some hundred modules. */
const FOLDER = 'dist/reports/cli/fuzz';

await build({
  input: `./${FOLDER}/worker-process.js`,
  platform: 'node',
  // Dependencies stay in their own packages, with their licences.
  external: (id) => !id.startsWith('.') && !isAbsolute(id),
  output: { file: `${FOLDER}/worker-bundle.js`, format: 'esm', comments: false },
  logLevel: 'warn',
});
