import { check } from 'zabsim';
import { options, writer } from './writer.mjs';

/** Its long section makes `check` choose a longer duration. */
async function holder(zk, context) {
  context.enter('work', { overlap: '25s' });
  await writer(zk, context);
}

await check({ ann: holder }, options);
