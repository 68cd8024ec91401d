import { expect, it } from 'vitest';
import { locationsIn } from '../../../../sim/user-code/runtime/source-locations.ts';

it.each([
  ['lock (/app (copy)/a.js:1:2)', ['/app (copy)/a.js:1:2']],
  ['async /app (copy)/a.js:1:2', ['/app (copy)/a.js:1:2']],
  ['file:///my%20%C3%A4pp/a.js:1:2', ['/my äpp/a.js:1:2']],
  ['new Lock (c:\\Program Files (x86)\\a.js:1:2)', ['C:/Program Files (x86)/a.js:1:2']],
  ['async lock (file:///C:/app/a.js:1:2)', ['C:/app/a.js:1:2']],
  ['\\\\host\\share\\a.js:1:2', ['//host/share/a.js:1:2']],
  ['file:///why%3F/a.test.ts?vitest=17:1:2', ['/why?/a.test.ts:1:2']],
  ['file://host/share/a.js:1:2', ['//host/share/a.js:1:2']],
  ['run (node:internal/main:1:2)', []],
  ['eval (eval at lock (/a.js:1:2), <anonymous>:3:4)', []],
])('the frame %s has the locations %j', (frame, locations) => {
  expect(locationsIn({ name: 'Error', message: '', stack: `Error\n    at ${frame}` })).toEqual(locations);
});
