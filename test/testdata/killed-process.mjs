/** Loaded before Zabsim: kills the process as soon as its journal has KILLED_AFTER runs. */
import fs from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';

const { writeSync } = fs;
let runs = 0;

fs.writeSync = (descriptor, text, ...rest) => {
  const written = writeSync(descriptor, text, ...rest);
  if (String(text).includes('"kind":"run"') && ++runs === Number(process.env.KILLED_AFTER))
    process.kill(process.pid, 'SIGKILL');
  return written;
};
syncBuiltinESMExports();
