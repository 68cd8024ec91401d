import { STOP_SIGNALS } from '../../../scenarios/io/signals.ts';
import { nodeDeps } from '../node-deps.ts';
import { runCommandLine } from '../program.ts';

export const main = (): Promise<number> => runCommandLine(nodeDeps(STOP_SIGNALS), process.argv.slice(2));
