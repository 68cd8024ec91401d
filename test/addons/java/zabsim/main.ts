/**
 * `node test/addons/java/zabsim/main.ts ZOO_CFG [RELEASE]`: runs one server of Zabsim in place of ZooKeeper's
 * QuorumPeerMain, with the same settings and the same data folder.
 */
import { mkdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { releaseNamed } from '../../../../protocol/release/release.ts';
import { parseMyid, parseZooCfg } from '../../../../scenarios/format/zoo-cfg/zoo-cfg.ts';
import { RealServer } from './server.ts';

/** A line `key=value`. */
const setting = (text: string, key: string): string => new RegExp(`^${key}=(.*)$`, 'm').exec(text)?.[1] ?? '';

/** Like the log of a Java server: the time, then the text. */
const log = (line: string): void => {
  process.stdout.write(`${new Date().toISOString().slice(11, 23)} ${line}\n`);
};

const text = readFileSync(process.argv[2] ?? 'zoo.cfg', 'utf8');
// The parser takes the file for that of all servers, but here each one has a clientPort of its own.
const parsed = parseZooCfg(text.replace(/^clientPort.*$/gm, ''));
if (!parsed.ok) throw new Error(parsed.problems.map(({ message }) => message).join('\n'));
const { servers } = parsed.config;
const dataDir = setting(text, 'dataDir');
const myid = parseMyid(
  readFileSync(join(dataDir, 'myid'), 'utf8'),
  servers.map(({ sid }) => sid),
);
if (!myid.ok) throw new Error(myid.problem.message);
const clientPort = Number(setting(text, 'clientPort'));
const config = { ...parsed.config, servers: servers.map((server) => ({ ...server, clientPort })) };
const folder = join(dataDir, 'version-2');
mkdirSync(folder, { recursive: true });
const release = releaseNamed(process.argv[3] ?? 'repaired');
if ('unknown' in release) throw new Error(`there is no release ${release.unknown}`);
new RealServer({ sid: myid.sid, config, release, folder, log }).start();
