/** The ways in which client code can connect, behind one interface, so that a program runs unchanged in all of them. */
import type { Socket } from 'node:net';
import { promisify } from 'node:util';
import zookeeper from 'node-zookeeper-client';
import {
  asProcess,
  type ClientFunction,
  constants,
  withOwnLibrary,
  ZooKeeper,
} from '../../../../reports/api/index.ts';
import type { SimulatedContext } from '../../../../sim/user-code/context.ts';

export const SESSION_MS = 4000;

interface Acl {
  readonly scheme: string;
  readonly id: string;
}

/** Requests reject with an error whose `codeOf` is ZooKeeper's error code. */
export interface Session {
  create(path: string, flags?: number): Promise<string>;
  remove(path: string): Promise<unknown>;
  children(path: string): Promise<readonly string[]>;
  version(path: string): Promise<number>;
  set(path: string, version: number): Promise<unknown>;
  logIn(credentials: string): Promise<unknown>;
  /** Gives all permissions to this entry, and none to anybody else. */
  protect(path: string, acl: Acl): Promise<unknown>;
  acl(path: string): Promise<readonly Acl[]>;
  /** Calls the listener as soon as the connection is lost or the session has ended. */
  onDoubt(listener: () => void): void;
}

export type Program = (session: Session, context: SimulatedContext) => Promise<unknown>;

export const codeOf = (error: unknown): number =>
  (error as { readonly code?: number }).code ?? Number.parseInt((error as Error).message);

function overHandle(zk: ZooKeeper): Session {
  return {
    create: (path, flags = 0) => zk.create(path, '', flags),
    remove: (path) => zk.delete_(path, -1),
    children: (path) => zk.get_children(path, false),
    version: async (path) => (await zk.get(path, false))[0].version,
    set: (path, version) => zk.set(path, '', version),
    logIn: (credentials) => new Promise((resolve) => void zk.add_auth('digest', credentials, resolve)),
    protect: (path, { scheme, id }) => zk.set_acl(path, -1, [{ perms: 31, scheme, auth: id }]),
    acl: async (path) => (await zk.get_acl(path))[0].map(({ scheme, auth }) => ({ scheme, id: auth })),
    onDoubt: (listener) => void zk.on('connecting', listener).on('close', listener),
  };
}

const open = ({ connectString }: SimulatedContext, Class = ZooKeeper): Promise<ZooKeeper> =>
  new Class({ connect: connectString, timeout: SESSION_MS }).init({}).on_connected();

async function overSocket({ connectString }: SimulatedContext): Promise<Session> {
  const client = zookeeper.createClient(connectString, { sessionTimeout: SESSION_MS });
  client.connect();
  await new Promise<void>((resolve) => client.once('connected', resolve));
  // This library never answers a request that's still queued when the session expires.
  const expiry = Promise.withResolvers<never>();
  client.once('expired', () => expiry.reject(new Error(`${constants.ZSESSIONEXPIRED} expired`)));
  expiry.promise.catch(() => undefined);
  const call = <Result>(method: string, ...args: readonly unknown[]): Promise<Result> => {
    const request = (Reflect.get(client, method) as () => void).bind(client, ...(args as []));
    return Promise.race([promisify(request)() as Promise<Result>, expiry.promise]);
  };
  const stat = (path: string) => call<{ version: number }>('exists', path);
  return {
    create: (path, flags = 0) => call('create', path, flags),
    remove: (path) => call('remove', path, -1),
    children: (path) => call('getChildren', path),
    version: async (path) => (await stat(path)).version,
    set: (path, version) => call('setData', path, Buffer.alloc(0), version),
    logIn: (credentials) => Promise.try(() => client.addAuthInfo('digest', Buffer.from(credentials))),
    protect: (path, { scheme, id }) =>
      call('setACL', path, [new zookeeper.ACL(31, new zookeeper.Id(scheme, id))], -1),
    acl: async (path) =>
      (await call<{ id: Acl }[]>('getACL', path)).map(({ id: { scheme, id } }) => ({ scheme, id })),
    onDoubt(listener) {
      client.on('disconnected', listener).on('expired', listener);
      // This library has no read timeout, so correct code has to notice a silent server itself.
      const { connectionManager } = client as unknown as { connectionManager: { socket: Socket } };
      const silence = setTimeout(() => connectionManager.socket.destroy(), (2 / 3) * SESSION_MS);
      setInterval(() => void stat('/').then(() => silence.refresh(), listener), SESSION_MS / 3);
    },
  };
}

export const WAYS = {
  'the given zk': (program) => (zk, context) => program(overHandle(zk), context),
  'new ZooKeeper': (program) =>
    withOwnLibrary(async (context) => program(overHandle(await open(context)), context)),
  asProcess: (program) =>
    asProcess(async (context) =>
      program(overHandle(await open(context, context.require('zookeeper'))), context),
    ),
  'node-zookeeper-client': (program) =>
    withOwnLibrary(async (context) => program(await overSocket(context), context)),
  'a handle beside the given zk': (program) => async (_zk, context) =>
    program(overHandle(await open(context)), context),
  'a handle that replaces a closed one': (program) => async (zk, context) => {
    await zk.create('/first-', '', constants.ZOO_EPHEMERAL_SEQUENTIAL).catch(() => undefined);
    zk.close();
    return program(overHandle(await open(context)), context);
  },
  'the second of two sockets': (program) =>
    withOwnLibrary(async (context) => {
      await overSocket(context);
      return program(await overSocket(context), context);
    }),
} satisfies Record<string, (program: Program) => ClientFunction>;

export type Way = keyof typeof WAYS;
export const WAY_NAMES = Object.keys(WAYS) as Way[];
