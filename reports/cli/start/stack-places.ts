import { existsSync, readFileSync } from 'node:fs';
import { builtFile } from '../../../scenarios/io/built-files.ts';

const PLACE_IN_BUNDLE = /(?<=bundle[/\\])([\w.-]+\.cjs):(\d+):\d+/g;
/** The bundler begins the code of each module with such a comment. */
const MODULE_START = /^\/\/ (?:node_modules|(.*\.ts)$)/;

/** Adds the source to each place of a stack trace, as in `plan.cjs:40:7 of protocol/quorum.ts`. */
export const withSourceNames = (stack: string): string =>
  stack.replace(PLACE_IN_BUNDLE, (place, chunk: string, line: string) => {
    const path = builtFile(`bundle/${chunk}`);
    const above = existsSync(path) ? readFileSync(path, 'utf8').split('\n', Number(line)) : [];
    const [, name] = MODULE_START.exec(above.findLast((one) => MODULE_START.test(one)) ?? '') ?? [];
    return name === undefined ? place : `${place} of ${name}`;
  });
