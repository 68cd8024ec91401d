// Helpers that are meant to be right. The mistakes are in the numbered files.
import crypto from 'node:crypto';
import zookeeper from 'node-zookeeper-client';
import { ZooKeeper, constants, withOwnLibrary } from 'zabsim';

export const EPHEMERAL = constants.ZOO_EPHEMERAL, SEQUENCE = constants.ZOO_SEQUENCE;
export const NONODE = -101, BADVERSION = -103, NODEEXISTS = -110;
export const sleep = (ms) => new Promise((resolve) => setTimeout(resolve, ms));
export const uid = () => crypto.randomUUID().slice(0, 13);
export const codeOf = (error) => parseInt(error.message, 10);
export const transient = (error) => [-4, -7, -9, -112, -116, -118].includes(codeOf(error));
/** For `.catch`: these errors become null. */
export const ignore = (...codes) => (error) => {
  if (codes.includes(codeOf(error))) return null;
  throw error;
};
export const bySequence = (names) => [...names].sort((a, b) => a.slice(-10) - b.slice(-10));

/** Like Curator: opens a new session after an expiry, and `call` retries without end. */
export class Keeper {
  id = uid();
  onNewSession = new Set();
  constructor(zk) { this.adopt(zk); }
  adopt(zk) {
    this.zk = zk;
    zk.once('close', () => {
      this.adopt(new ZooKeeper(zk.config).init({}));
      for (const listener of [...this.onNewSession]) listener();
    });
  }
  async call(operation) {
    for (;;) {
      const { zk } = this;
      try {
        return await operation(zk);
      } catch (error) {
        if (!transient(error) && zk === this.zk) throw error;
        await sleep(300);
      }
    }
  }
  ensure(path, data = '', flags = 0) { return this.call((zk) => zk.create(path, data, flags).catch(ignore(NODEEXISTS))); }
  remove(path) { return this.call((zk) => zk.delete_(path, -1).catch(ignore(NONODE))); }
  exists(path) { return this.call((zk) => zk.exists(path, false).catch(ignore(NONODE))); }
  children(path) { return this.call((zk) => zk.get_children(path, false)); }
  write(path, data, version = -1) { return this.call((zk) => zk.set(path, String(data), version)); }
  async read(path) {
    const [stat, data] = await this.call((zk) => zk.get(path, false));
    return { data: String(data ?? ''), version: stat.version };
  }
  /** Runs `refresh(zk, watcher)` now, whenever its watch fires, and in each new session. */
  async follow(refresh) {
    for (;;) {
      let wake;
      const woken = new Promise((resolve) => (wake = resolve));
      this.onNewSession.add(wake);
      await this.call((zk) => refresh(zk, (type) => { if (type !== -1) wake(); }));
      await woken;
      this.onNewSession.delete(wake);
    }
  }
  async stayRegistered(path, data = '') {
    for (;; await sleep(1000)) if (!(await this.exists(path))) await this.ensure(path, data, EPHEMERAL);
  }
}

/** A process with a Keeper. It reports 'alive', so that checks ask nothing of the dead. */
export const app = (main) => (zk, context) => {
  setInterval(() => context.report('alive'), 2000);
  return main(new Keeper(zk), context);
};

/** Waits until the znode changes or is gone, 2 s at most. */
export async function change(zk, path) {
  let wake;
  const woken = new Promise((resolve) => (wake = resolve));
  if (await zk.w_get(path, () => wake()).catch(ignore(NONODE))) await Promise.race([woken, sleep(2000)]);
}

/** Joins the line, and removes what earlier attempts of this process have left in it. */
export async function enqueue(db, dir) {
  const node = await db.call((zk) => zk.create(`${dir}/${db.id}-`, '', EPHEMERAL | SEQUENCE));
  for (const name of await db.children(dir))
    if (name.startsWith(db.id) && `${dir}/${name}` !== node) await db.remove(`${dir}/${name}`);
  return node;
}
/** True when the node is first, false if it is gone. */
export async function awaitTurn(db, dir, node) {
  for (;;) {
    const line = bySequence(await db.children(dir)).map((name) => `${dir}/${name}`);
    const place = line.indexOf(node);
    if (place <= 0) return place === 0;
    await db.call((zk) => change(zk, line[place - 1]));
  }
}
export async function acquire(db, dir) {
  for (;;) {
    const node = await enqueue(db, dir);
    if (await awaitTurn(db, dir, node)) return node;
  }
}
/** Works in a section for `ms`, but never longer than 2 s after sending the last successful write to its node. */
export async function workOnLease(db, node, { enter, leave }, section, ms) {
  const end = performance.now() + ms;
  let lease = performance.now() + 2000, inside = false;
  while (performance.now() < Math.min(end, lease)) {
    const sent = performance.now();
    const renewed = await Promise.race([db.zk.set(node, '', -1).then(() => true, () => false), sleep(lease - sent)]);
    if (!renewed || performance.now() >= lease) break;
    lease = sent + 2000;
    if (!inside) enter(section, { overlap: '3s' });
    inside = true;
    await sleep(Math.min(700, lease - performance.now()));
  }
  if (inside) leave(section);
}

/** node-zookeeper-client: runs `main(client, context, isOpen)` in each session. */
export const libraryApp = (options, main) => withOwnLibrary((context) => {
  const open = () => {
    const client = zookeeper.createClient(context.connectString, options);
    let expired = false;
    client.once('connected', () => main(client, context, () => !expired));
    client.once('expired', () => { expired = true; setTimeout(open, 200); });
    client.connect();
  };
  open();
});
export const ask = (target, method, ...args) => new Promise((resolve) =>
  target[method](...args, (error, value, stat) => resolve({ code: error ? error.code : 0, value, stat })));

export const named = (reports, name, client) => reports.filter((r) => r.name === name && (!client || r.client === client));
/** Whether the client was running at the end of a run of this many seconds. */
export const alive = (reports, client, seconds) => named(reports, 'alive', client).some((r) => r.atMs > (seconds - 4) * 1000);
