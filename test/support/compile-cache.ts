/**
 * Caches the sources that Node has stripped of their types and compiled. Without it, each Vitest worker would spend
 * seconds on that again. Node keys the cache by each file's contents, so an edit never runs stale code.
 */
import { enableCompileCache } from 'node:module';

enableCompileCache('node_modules/.cache/compiled-sources');
