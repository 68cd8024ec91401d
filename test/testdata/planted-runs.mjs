const source = (path) => import(new URL(`../../${path}`, import.meta.url));

/**
 * A worker process with real runs, three of which fail when their leader sends the first UPTODATE: run
 * 1 never ends, run 2 fills the memory, run 3 throws.
 */
let run = -1;
const hoard = [];
function misbehave() {
  if (run === 1) for (;;);
  if (run === 2) for (;;) hoard.push(new Array(8_000_000).fill(run));
  if (run === 3) throw new Error('planted');
}

const { LearnerHandler } = await source('protocol/leader/learner-handler.ts');
let batch = [];
process.on('message', (job) => {
  [run = -1, ...batch] = job.indexes ?? [];
});
const send = process.send.bind(process);
process.send = (...answer) => {
  run = batch.shift() ?? -1;
  return send(...answer);
};
const { queuePacket } = LearnerHandler.prototype;
LearnerHandler.prototype.queuePacket = function (packet) {
  if (packet.type === 'UPTODATE') misbehave();
  return queuePacket.call(this, packet);
};

// Its listener for the same messages is called after the one above.
await source('scenarios/fuzz/campaign/worker-process.ts');
