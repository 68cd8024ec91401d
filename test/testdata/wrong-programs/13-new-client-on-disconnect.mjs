// Mistake: a disconnection opens a new client, while the old one reconnects and keeps its membership.
// Twin: opens one only after an expiry.
import zookeeper from 'node-zookeeper-client';
import { withOwnLibrary } from 'zabsim';
import { uid } from './common.mjs';

function make(right) {
  const member = withOwnLibrary(({ connectString, name, report }) => {
    function open() {
      const client = zookeeper.createClient(connectString, { sessionTimeout: 10000 });
      const path = `/member-${name}-${uid()}`;
      client.on('connected', () => client.create(path, zookeeper.CreateMode.EPHEMERAL, (error) => error || report('joined')));
      client.once('connected', () => client.once(right ? 'expired' : 'disconnected', () => setTimeout(open, 1000)));
      client.connect();
    }
    open();
  });
  const noGhosts = (reports, znodes) =>
    ['a', 'b'].every((name) => [...znodes.keys()].filter((path) => path.startsWith(`/member-${name}-`)).length <= 1);
  return { clients: { a: member, b: member }, endChecks: { noGhosts } };
}

export default { calm: '25s', make };
