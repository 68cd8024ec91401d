// Mistake: the wrapper opens a new session after an expiry, but nobody creates the ephemeral registration again.
// Twin: keeps it there.
import { EPHEMERAL, app, alive } from './common.mjs';

function make(right) {
  const api = app(async (db) => {
    await db.ensure('/services');
    if (right) await db.stayRegistered(`/services/${db.id}`);
    else await db.ensure(`/services/${db.id}`, '', EPHEMERAL);
  });
  const registered = (reports, znodes) => !alive(reports, 'api', 110) || znodes.get('/services')?.children.length > 0;
  return { clients: { api }, endChecks: { registered } };
}

export default { calm: '45s', make };
