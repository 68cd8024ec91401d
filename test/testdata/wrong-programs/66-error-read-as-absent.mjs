// Mistake: any error of a read is taken for "not configured", so the cache falls back to its default.
import { withOwnLibrary } from 'zabsim';
import { ownClient, named } from './shared.mjs';

export default {
  make: (right) => {
    const proxy = withOwnLibrary((ctx) => {
      const zk = ownClient(ctx, 5000, (client) => client.on('connected', () => client.create('/policy', Buffer.from('deny'), () => {})));
      let policy;
      setInterval(() => {
        zk.client.getData('/policy', (error, data) => {
          if (!error) policy = String(data);
          else if (!right && policy) policy = 'allow';
          if (policy) ctx.report('policy', policy);
        });
      }, 3000);
    });
    return {
      clients: { proxy },
      checks: { neverOpen: (reports) => named(reports, 'policy').every((r) => r.value === 'deny') },
    };
  },
};
