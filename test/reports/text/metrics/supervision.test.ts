import { expect, it } from 'vitest';
import { outageReport } from '../../../support/reports/outage-report.ts';
import { explained } from '../../../support/scenarios/explained.ts';

const SERVING = 'readiness: { ask: serving, period: 1s }';

it.each([
  ['was held back', '--vary supervisor.start=parallel', `supervisor: { start: ordered, ${SERVING} }`],
  [
    "the name didn't resolve",
    '--vary dns.onlyReady=null',
    `supervisor: { ${SERVING} }\ndns: { publishAfter: 0s, negativeCache: 0s, onlyReady: true }`,
  ],
  [
    'liveness probe',
    '--vary supervisor.liveness.ask=tcp',
    'supervisor: { whitelist: [], liveness: { ask: ruok, period: 2s } }',
  ],
  [
    'the rollout stopped',
    '--vary timeline.0.waitFor=serving',
    'timeline: [{ at: 5s, rollout: [zk1, zk2], waitFor: nothing, restartAfter: 10s }]',
  ],
])('a report that says "%s" has the trial "%s"', (cause, remedy, lines) => {
  const run = explained(`ensemble: { servers: [zk1, zk2, zk3] }
clients: { app: { start: 2s, does: [{ every: 2s, create: /x-, sequential: true }] } }
duration: 30s
${lines}`);
  const { text } = outageReport(run);
  expect(text).toContain(cause);
  expect(text).toContain(remedy);
  expect(text).not.toContain('begin later');
});
