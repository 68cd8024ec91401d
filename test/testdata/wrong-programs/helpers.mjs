import zookeeper from 'node-zookeeper-client';
import { ZooKeeper, constants } from 'zabsim';

export const EPHEMERAL = constants.ZOO_EPHEMERAL;
export const SEQUENCE = constants.ZOO_SEQUENCE;
export const [NO_NODE, BAD_VERSION, NODE_EXISTS] = [-101, -103, -110];
export const sleep = (ms) => new Promise((resolve) => setTimeout(resolve, ms));
export const uid = () => crypto.randomUUID().slice(0, 8);
const codeOf = (error) => parseInt(error.message, 10);

/** The request may or may not have been carried out. */
export class Lost extends Error {}
/** The session is over. */
export class Ended extends Error {}

/** For `.catch`: turns these codes or classes of errors into null. */
export const ignore = (...kinds) => (error) => {
  if (kinds.some((kind) => (typeof kind === 'number' ? codeOf(error) === kind : error instanceof kind))) return null;
  throw error;
};

/** Repeats an action until it ends without a lost connection. */
export async function retry(action, pause = 300) {
  for (;;) {
    try {
      return await action();
    } catch (error) {
      if (!(error instanceof Lost)) throw error;
      await sleep(pause);
    }
  }
}

export const reopen = (zk) => new ZooKeeper(zk.config).init({});

/** Reads, `ensure` and `catchUp` are retried; other writes are sent once. */
export class Client {
  constructor(zk, renews = false) {
    this.renews = renews;
    this.use(zk);
  }
  use(zk) {
    this.zk = zk;
    zk.once('close', () => (this.renews ? this.use(reopen(zk)) : (this.ended = true)));
  }
  async call(request) {
    if (this.ended) throw new Ended();
    try {
      return await request(this.zk);
    } catch (error) {
      if (error instanceof TypeError || [NO_NODE, BAD_VERSION, NODE_EXISTS].includes(codeOf(error))) throw error;
      throw new Lost(`lost: ${error.message}`);
    }
  }
  create = (path, data = '', flags = 0) => this.call((zk) => zk.create(path, String(data), flags));
  set = (path, data, version = -1) => this.call((zk) => zk.set(path, String(data), version));
  delete = (path) => this.call((zk) => zk.delete_(path, -1)).then(() => true);
  ensure = (path, data, flags) => retry(() => this.create(path, data, flags)).catch(ignore(NODE_EXISTS));
  children = async (path) => (await retry(() => this.call((zk) => zk.get_children(path, false)))).sort();
  /** The Stat with `data`, or null. */
  get = (path) =>
    retry(() => this.call((zk) => zk.get(path, false))).then(
      ([stat, data]) => ({ ...stat, data: String(data ?? '') }),
      ignore(NO_NODE),
    );
  /** A quorum write: later reads of this session see all that came before it. */
  catchUp = () => retry(() => this.set('/', ''));
  /** Tries to own an ephemeral znode. The token must not be used in another session. */
  claim = async (path, token) => Boolean(await this.ensure(path, token, EPHEMERAL)) || (await this.get(path))?.data === token;
  acquire = async (path, token) => {
    while (!(await this.claim(path, token))) await sleep(500);
  };
  release = (path, token) =>
    retry(async () => {
      await this.catchUp();
      if ((await this.get(path))?.data === token) await this.delete(path).catch(ignore(NO_NODE));
    });
  async untilEnded() {
    while (!this.ended) await sleep(500);
  }
}

/** A client that replaces an expired session silently, as Curator does. */
export const renewing = (zk) => new Client(zk, true);

/** Runs the body once in each session. */
export async function everySession(zk, body) {
  for (; ; zk = reopen(zk)) {
    const session = new Client(zk);
    await body(session).catch(ignore(Ended));
    await session.untilEnded();
  }
}

/** A client that raises the version of a znode for ever, and reports each as `published`. */
export const publisher = (path, every) => async (zk, { report }) => {
  const client = renewing(zk);
  await client.ensure(path);
  for (;;) {
    await sleep(every);
    report('published', (await retry(() => client.set(path, uid()))).version);
  }
};

/** node-zookeeper-client, replaced when it expires or hangs. `call` resolves to the results of the callback. */
export function libraryClient(connectString, sessionTimeout, onConnected = () => {}) {
  let current;
  const open = () => {
    const client = (current = zookeeper.createClient(connectString, { sessionTimeout, retries: 0 }));
    client.on('connected', () => client === current && onConnected());
    client.once('expired', () => client === current && open());
    client.connect();
  };
  open();
  const call = (request) =>
    new Promise((resolve, reject) => {
      const client = current;
      const watchdog = setTimeout(() => {
        if (client === current) {
          open();
          client.close();
        }
        reject(new Lost());
      }, sessionTimeout);
      request(client, (error, ...results) => {
        clearTimeout(watchdog);
        if (!error) resolve(results);
        else reject([NO_NODE, BAD_VERSION, NODE_EXISTS].includes(error.code) ? new Error(`${error.code} ${error.name}`) : new Lost());
      });
    });
  const ensure = (path, data) => retry(() => call((c, done) => c.create(path, Buffer.from(data), done))).catch(ignore(NODE_EXISTS));
  const get = (path) =>
    retry(() => call((c, done) => c.getData(path, done))).then(
      ([data, { version }]) => ({ data: String(data), version }),
      ignore(NO_NODE),
    );
  return { call, ensure, get };
}

export const named = (reports, name) => reports.filter((report) => report.name === name);
/** Reports the state of the process every two seconds. */
export const showStatus = (report, state = () => null) => setInterval(() => report('status', state()), 2000);
/** The last status of each process that still runs at the end of the scenario. */
export const survivors = (reports, endMs) => [
  ...new Map(named(reports, 'status').filter((r) => r.atMs > endMs - 3000).map((r) => [r.client, r])).values(),
];
/** A check of each report with this name; it also gets the reports before it. */
export const onReport = (name, check) => (reports) =>
  reports.at(-1)?.name === name ? check(reports.at(-1), reports.slice(0, -1)) : true;
/** End check: each survivor's status is at least the version that was published 8 s before the end. */
export const caughtUp = (endMs) => (reports) => {
  const due = named(reports, 'published').findLast((r) => r.atMs < endMs - 8000)?.value ?? -1;
  return survivors(reports, endMs).every((r) => r.value >= due);
};
/** End check: each survivor owns a znode of its name. */
export const registered = (parent, endMs) => (reports, znodes) =>
  survivors(reports, endMs).every(({ client }) => znodes.has(`${parent}/${client}`));
