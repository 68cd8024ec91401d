/**
 * `node test/addons/java/zabsim/print-log.ts FOLDER`: prints the txns in the log of a server, one a line, without
 * their times and sessions.
 */
import { readDataFolder } from './data-folder.ts';

const { logs } = readDataFolder(process.argv[2] ?? '.');
for (const { zxid, cxid, body } of logs.flatMap(({ records }) => [...records])) {
  const text = JSON.stringify({ zxid, cxid, ...body }, (_, value: unknown) =>
    value instanceof Uint8Array ? Buffer.from(value).toString('hex') : value,
  );
  process.stdout.write(`${text}\n`);
}
