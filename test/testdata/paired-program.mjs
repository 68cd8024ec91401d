// A program for the option pairs of `zabsim hunt`. It notes its job in jobs.txt, opens a session, and then fails.
// With an argument, it `passes`, `hangs` for three seconds, or `failsSecond`: only when it's started the second time.
import { appendFileSync, readFileSync } from 'node:fs';
import zookeeper from 'node-zookeeper-client';

const { ZABSIM_CONNECT, ZABSIM_JOB } = process.env;
const [behavior = 'fails'] = process.argv.slice(2);
appendFileSync('jobs.txt', `${ZABSIM_JOB}\n`);
const starts = readFileSync('jobs.txt', 'utf8').trim().split('\n').length;
const status = behavior === 'fails' || (behavior === 'failsSecond' && starts === 2) ? 1 : 0;

const client = zookeeper.createClient(ZABSIM_CONNECT, { spinDelay: 1 });
client.once('connected', () => setTimeout(() => process.exit(status), behavior === 'hangs' ? 3000 : 0));
client.connect();
