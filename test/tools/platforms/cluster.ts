/** Runs etcd, the API server and the StatefulSet controller on loopback. There is no kubelet. */
import { type ChildProcess, execFile, spawn } from 'node:child_process';
import { generateKeyPairSync, randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { request } from 'node:https';
import { type AddressInfo, createServer } from 'node:net';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { setTimeout } from 'node:timers/promises';

const HOST = '127.0.0.1';
const POLL_MS = 200;

async function freePort(): Promise<number> {
  const server = createServer().listen(0, HOST);
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  await once(server.close(), 'close');
  return port;
}

export class Cluster {
  readonly #programs: string;
  readonly #folder: string;
  readonly #token = randomUUID();
  readonly #children: ChildProcess[] = [];
  #port = 0;

  /** `programs` has etcd, kube-apiserver, kube-controller-manager and kubectl. `folder` is empty. */
  constructor(programs: string, folder: string) {
    this.#programs = programs;
    this.#folder = folder;
  }

  async start(): Promise<void> {
    const [clients, peers] = [`http://${HOST}:${await freePort()}`, `http://${HOST}:${await freePort()}`];
    this.#port = await freePort();
    this.#writeCredentials();
    this.#run(
      `etcd --data-dir=etcd --unsafe-no-fsync --listen-client-urls=${clients} --advertise-client-urls=${clients} --listen-peer-urls=${peers}`,
    );
    this.#run(
      `kube-apiserver --etcd-servers=${clients} --bind-address=${HOST} --advertise-address=${HOST} --secure-port=${this.#port} --cert-dir=. --endpoint-reconciler-type=none --token-auth-file=tokens --service-account-issuer=drawn --service-account-key-file=key --service-account-signing-key-file=key --service-cluster-ip-range=10.0.0.0/16 --disable-admission-plugins=ServiceAccount`,
    );
    while ((await this.ask('GET', '/readyz').catch(() => '')) !== 'ok') await this.pause();
    this.#run(
      'kube-controller-manager --kubeconfig=kubeconfig --controllers=statefulset --leader-elect=false --secure-port=0 --kube-api-qps=500 --kube-api-burst=500',
    );
  }

  stop(): void {
    for (const child of this.#children) child.kill('SIGKILL');
  }

  /** Waits a moment. Throws if a program has ended, because nothing would happen any more. */
  async pause(): Promise<void> {
    const ended = this.#children.find(({ exitCode }) => exitCode !== null);
    if (ended !== undefined) throw new Error(`${ended.spawnfile} has ended`);
    await setTimeout(POLL_MS);
  }

  async ask(method: string, path: string, body?: object): Promise<string> {
    const type = method === 'PATCH' ? 'application/merge-patch+json' : 'application/json';
    const headers = { authorization: `Bearer ${this.#token}`, 'content-type': type };
    const ca = readFileSync(join(this.#folder, 'apiserver.crt'));
    const sent = request({ host: HOST, port: this.#port, method, path, headers, ca });
    sent.end(body && JSON.stringify(body));
    const [response] = (await once(sent, 'response')) as [NodeJS.ReadableStream];
    return text(response);
  }

  /** Returns what `kubectl apply` prints, or undefined if it fails. */
  apply(namespace: string, manifest: string, ...more: readonly string[]): Promise<string | undefined> {
    const words = [
      '--kubeconfig=kubeconfig',
      '--cache-dir=cache',
      'apply',
      '-n',
      namespace,
      '-f',
      '-',
      ...more,
    ];
    return new Promise((resolve) => {
      execFile(join(this.#programs, 'kubectl'), words, { cwd: this.#folder }, (error, stdout) =>
        resolve(error === null ? stdout : undefined),
      ).stdin?.end(manifest);
    });
  }

  #run(line: string): void {
    const [program = '', ...words] = line.split(' ');
    this.#children.push(spawn(join(this.#programs, program), words, { cwd: this.#folder, stdio: 'ignore' }));
  }

  #writeCredentials(): void {
    const { privateKey } = generateKeyPairSync('rsa', { modulusLength: 2048 });
    const cluster = { server: `https://${HOST}:${this.#port}`, 'certificate-authority': 'apiserver.crt' };
    const files = {
      key: privateKey.export({ type: 'pkcs1', format: 'pem' }),
      tokens: `${this.#token},admin,admin,system:masters\n`,
      kubeconfig: JSON.stringify({
        clusters: [{ name: 'own', cluster }],
        users: [{ name: 'own', user: { token: this.#token } }],
        contexts: [{ name: 'own', context: { cluster: 'own', user: 'own' } }],
        'current-context': 'own',
      }),
    };
    for (const [name, content] of Object.entries(files)) writeFileSync(join(this.#folder, name), content);
  }
}
