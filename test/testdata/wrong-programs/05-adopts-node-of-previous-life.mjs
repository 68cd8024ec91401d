// Mistake: "node exists" counts as registered, though the node belongs to the session of the previous process.
// Twin: creates the node again when it goes.
import { EPHEMERAL, app, alive } from './common.mjs';

function make(right) {
  const broker = app(async (db, { name }) => {
    await db.ensure('/brokers');
    if (right) return db.stayRegistered(`/brokers/${name}`);
    const register = () => db.ensure(`/brokers/${name}`, '', EPHEMERAL);
    db.onNewSession.add(register);
    await register();
  });
  const registered = (reports, znodes) => ['a', 'b'].every((name) => !alive(reports, name, 70) || znodes.has(`/brokers/${name}`));
  return { clients: { a: broker, b: broker }, endChecks: { registered } };
}

export default { calm: '30s', make };
