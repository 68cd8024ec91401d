/** Programs of users, whose results must not depend on the machine. */
export const PROGRAMS = {
  'one.yaml': 'ensemble: { servers: 1 }\nclients: { alice: { session: 4s } }\nduration: 10s\n',
  'lib/node_modules/tiny-port/index.js':
    "module.exports = (n) => require('node:assert').ok(n > 0, 'bad port');",
  'lib/both.mjs': "await import('./caught.mjs');\nawait import('./property.mjs');",
  // A library may check its arguments with node:assert, and its caller may catch that.
  'lib/caught.mjs': `import checkPort from 'tiny-port';
import { simulate } from 'zabsim';
const alice = async (zk) => {
  try { checkPort(0); } catch {}
  await zk.create('/a', new Date().toLocaleString() + (0.5).toLocaleString(), 0);
};
const { verdict, fingerprint } = await simulate('one.yaml', { seed: 1, clients: { alice } });
console.log(verdict, fingerprint);`,
  // The client fails in line 6, with an error that names a file.
  'lib/property.mjs': `import { readFileSync } from 'node:fs';
import { explain, simulate } from 'zabsim';
import { faultsAround, fc } from 'zabsim/fast-check';
const alice = async (zk) => {
  await zk.create('/a', String(Math.random()), 0);
  readFileSync('conf/missing.json');
};
const clients = { alice };
await fc.assert(fc.property(faultsAround('one.yaml', clients), async ({ plan, seed }) => {
  throw new Error(explain(await simulate(plan, { seed, clients })));
}), { endOnFailure: true });`,
};
