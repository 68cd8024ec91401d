/** `node measuring-process.ts NAME ROOT`: makes one measurement of this checkout, and prints its figures as JSON. */
import { writeSync } from 'node:fs';
import { type MeasurementName, MEASUREMENTS } from './measurements.ts';

const [name, root] = process.argv.slice(2) as [MeasurementName, string];
writeSync(process.stdout.fd, JSON.stringify(await MEASUREMENTS[name](root)));
// A worker that was started would wait for jobs.
process.exit();
