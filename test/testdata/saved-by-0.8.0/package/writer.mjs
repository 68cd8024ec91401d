/** Its bug is that it doesn't catch a lost connection. */
export async function writer(zk, { sleep }) {
  for (; ; await sleep('500ms')) await zk.set('/', 'x', -1);
}

export const options = { runs: Number(process.env.RUNS), seed: 1, controls: false, testsProgress: true };
