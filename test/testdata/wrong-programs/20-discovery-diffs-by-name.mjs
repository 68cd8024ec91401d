// Mistake: a discovery cache reads only new names, and so misses a znode that was replaced between two listings.
// Twin: reads all of them at each change.
import { NONODE, ignore, app, named, alive } from './common.mjs';

function make(right) {
  const backend = app(async (db, { name }) => {
    await db.ensure('/backends');
    await db.stayRegistered(`/backends/${name}`, `pod-${db.id}:8080`);
  });
  const router = app(async (db, { report }) => {
    await db.ensure('/backends');
    let routes = {};
    await db.follow(async (zk, watcher) => {
      const next = {};
      for (const name of await zk.w_get_children('/backends', watcher)) {
        if (!right && routes[name]) next[name] = routes[name];
        else next[name] = (await zk.get(`/backends/${name}`, false).catch(ignore(NONODE)))?.[1].toString();
      }
      report('routes', (routes = next));
    });
  });
  const routesCurrent = (reports, znodes) => !alive(reports, 'router', 80) ||
    ['a', 'b'].every((name) => named(reports, 'routes').at(-1)?.value[name] === znodes.get(`/backends/${name}`)?.data);
  return { clients: { router, a: backend, b: backend }, endChecks: { routesCurrent } };
}

export default { calm: '35s', make };
