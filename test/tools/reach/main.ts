/** Measures which branches of protocol/ a campaign takes, and which operations and faults meet which phases. */
import { Session } from 'node:inspector/promises';

// V8 counts only in code that it compiles after this call, so the simulator is imported later.
const session = new Session();
session.connect();
await session.post('Profiler.enable');
await session.post('Profiler.startPreciseCoverage', { callCount: true, detailed: true });

const { measure } = await import('./measure.ts');
process.exitCode = await measure(async () => (await session.post('Profiler.takePreciseCoverage')).result);
