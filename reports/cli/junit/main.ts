/** The jar `zabsim-junit` starts this process for each check. */
import { loadBundle } from '../start/bundle.ts';

const { checkForJunit } = (await loadBundle()) ?? (await import('../start/entry.ts'));
await checkForJunit(import.meta.url);
