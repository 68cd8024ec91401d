/** The program of a worker in a campaign around a scenario. The bundle loads much sooner than its modules. */
import { loadBundle } from '../start/bundle.ts';

const { serveAroundJobs } = (await loadBundle()) ?? (await import('../start/entry.ts'));
await serveAroundJobs();
