import zookeeper from 'node-zookeeper-client';
import { ZooKeeper } from 'zabsim';

export const EPHEMERAL = 1, SEQUENCE = 2;
export const NO_NODE = -101, BAD_VERSION = -103, EXISTS = -110;
export const sleep = (ms) => new Promise((resolve) => setTimeout(resolve, ms));
export const uniqueId = () => Math.random().toString(36).slice(2);
const codeOf = (error) => parseInt(error?.message ?? error, 10);
export const isTransient = (error) =>
  !(error instanceof TypeError || error instanceof ReferenceError) && ![NO_NODE, BAD_VERSION, EXISTS].includes(codeOf(error));
/** For catch(): turns these errors into null. */
export const ignore = (...codes) => (error) => {
  if (codes.includes(codeOf(error))) return null;
  throw error;
};

/** Keeps a session open, retries requests, and reports that the process is alive. */
export class Session {
  onRenewed = () => {};
  constructor(zk, ctx) {
    this.adopt(zk);
    if (ctx) setInterval(() => ctx.report('alive'), 2000);
  }
  adopt(zk) {
    this.zk = zk;
    zk.once('close', () => setTimeout(() => {
      this.adopt(new ZooKeeper(zk.config).init({}));
      this.onRenewed();
    }, 200));
  }
  async retry(request) {
    for (;;) {
      try { return await request(this.zk); } catch (error) { if (!isTransient(error)) throw error; }
      await sleep(500);
    }
  }
  ensure(path, data = '', flags = 0) { return this.retry((zk) => zk.create(path, data, flags)).catch(ignore(EXISTS)); }
  remove(path) { return this.retry((zk) => zk.delete_(path, -1)).catch(ignore(NO_NODE)); }
  list(path) { return this.retry((zk) => zk.get_children(path, false)); }
  /** Null if the znode is missing or has another version. */
  write(path, data, version) { return this.retry((zk) => zk.set(path, String(data), version)).catch(ignore(BAD_VERSION, NO_NODE)); }
  /** Null if the znode is missing. */
  read(path) {
    return this.retry((zk) => zk.get(path, false)).then(([stat, data]) => ({ text: String(data), version: stat.version }), ignore(NO_NODE));
  }
  async readOrCreate(path, initial) {
    for (;;) {
      const node = await this.read(path);
      if (node) return node;
      await this.ensure(path, initial);
    }
  }
}

/** The contenders for a lock, in order. A lagging server may not know the parent yet. */
export const line = async (s, dir) => ((await s.list(dir).catch(ignore(NO_NODE))) ?? []).sort((a, b) => a.slice(-10) - b.slice(-10));

/** Queues for a lock until mayGo says yes. Removes what this process left in earlier attempts. */
export async function acquire(s, dir, { sweep = true, mayGo = (now, mine) => now[0] === mine } = {}) {
  if (!s.id) await s.ensure(dir);
  s.id ??= uniqueId();
  for (;;) {
    const path = await s.retry((zk) => zk.create(`${dir}/${s.id}-`, '', EPHEMERAL | SEQUENCE));
    const mine = path.slice(dir.length + 1);
    const atFirst = await line(s, dir);
    for (let now = atFirst; now.includes(mine); now = await line(s, dir)) {
      if (sweep) for (const name of now) if (name !== mine && name.startsWith(s.id)) await s.remove(`${dir}/${name}`);
      if (mayGo(now, mine, atFirst)) return path;
      await sleep(1000);
    }
  }
}

/** Whether a write proves, within a second, that the znode still exists. */
export async function confirmed(s, path) {
  const began = performance.now();
  const ok = await Promise.race([s.zk.set(path, '', -1).then(() => true, () => false), sleep(1000)]);
  return ok === true && performance.now() - began <= 1000;
}

/** A client that publishes a new version of /config again and again. */
export const publisher = (everyMs) => async (zk, ctx) => {
  const s = new Session(zk, ctx);
  await s.ensure('/config');
  for (;;) {
    await sleep(everyMs);
    ctx.report('published', (await s.write('/config', uniqueId(), -1)).version);
  }
};

/** node-zookeeper-client, opened anew after an expiry. */
export function ownClient(ctx, sessionTimeout, setUp = () => {}) {
  const handle = {};
  const open = () => {
    const client = (handle.client = zookeeper.createClient(ctx.connectString, { sessionTimeout }));
    client.once('expired', open);
    setUp(client);
    client.connect();
  };
  setInterval(() => ctx.report('alive'), 2000);
  open();
  return handle;
}

export const named = (reports, name, client) => reports.filter((r) => r.name === name && (!client || r.client === client));
/** The clients that still run at the end. */
export const survivors = (reports, endMs, prefix = '') =>
  [...new Set(named(reports, 'alive').filter((r) => r.atMs > endMs - 4000 && r.client.startsWith(prefix)).map((r) => r.client))];
/** End check: every running app has what was published 8 s before the end. */
export const upToDate = (endMs) => (reports) => {
  const due = named(reports, 'published').findLast((r) => r.atMs < endMs - 8000)?.value ?? -1;
  return survivors(reports, endMs, 'app').every((app) => (named(reports, 'applied', app).at(-1)?.value ?? -1) >= due) || 'an app has an old configuration';
};
/** End check: if anybody runs, work was done in the last 12 s. */
export const stillWorking = (endMs) => (reports) =>
  !survivors(reports, endMs).length || named(reports, 'worked').some((r) => r.atMs > endMs - 12000) || 'work has stopped';
