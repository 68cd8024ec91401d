import { writeFileSync } from 'node:fs';

/**
 * A worker process that fails at some runs: 1 never ends, 2 fills the memory, 3 throws, 4 ends the process, 8 is
 * killed, and so is 9 unless it is the first run of the process. After it has answered run 7, it writes the file
 * ZABSIM_ANSWERED. `events` counts the runs of the process.
 */
const hoard = [];
let events = 0;

function run(index) {
  if (index === 1) for (;;);
  if (index === 2) for (;;) hoard.push(new Array(1_000_000).fill(index));
  if (index === 3) throw new Error('planted');
  if (index === 4) process.exit(7);
  if (index === 8 || (index === 9 && events > 0)) process.kill(process.pid, 'SIGKILL');
  const seed = `7/${index}`;
  process.send({ result: { index, seed, kind: 'kept', broken: [], coverage: {}, events: ++events, virtualMs: 1, wallMs: 1 } });
  if (index === 7) writeFileSync(process.env.ZABSIM_ANSWERED, '');
}

process.on('message', (job) => (job.indexes ?? [job.run?.index ?? job.index]).forEach(run));
process.send({ result: undefined });
