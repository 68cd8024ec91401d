// Mistake: each "connected" is taken for a new session, so a member joins again after a reconnect.
import { withOwnLibrary } from 'zabsim';
import { EPHEMERAL, uniqueId, ownClient } from './shared.mjs';

export default {
  calm: '35s',
  make: (right) => {
    const member = withOwnLibrary((ctx) => {
      ownClient(ctx, 10000, (client) => {
        client.on('connected', () => {
          const id = right ? client.getSessionId().toString('hex') : uniqueId();
          client.create(`/member-${id}`, Buffer.from(ctx.name), EPHEMERAL, (error) => ctx.report('joined', !error));
        });
      });
    });
    return {
      clients: { member1: member, member2: member },
      endChecks: {
        listedOnce: (_reports, znodes) => {
          const names = [...znodes].filter(([path]) => path.startsWith('/member-')).map(([, node]) => node.data);
          return new Set(names).size === names.length;
        },
      },
    };
  },
};
