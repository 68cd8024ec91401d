/** Applies a change to a real API server, and sees which pods the StatefulSet controller replaces. */
import type { DrawnChange } from './changes.ts';
import type { Cluster } from './cluster.ts';
import type { Reaction } from './recording.ts';

interface Pod {
  readonly metadata: { readonly name: string; readonly uid: string };
  readonly status: { readonly phase: string };
}

interface StatefulSet {
  readonly metadata: { readonly generation: number };
  readonly spec: { readonly replicas: number };
  readonly status: { readonly observedGeneration?: number; readonly availableReplicas?: number };
}

const READY = { status: { phase: 'Running', conditions: [{ type: 'Ready', status: 'True' }] } };

/**
 * Plays the kubelet until all pods are available, and returns them. The controller deletes a pod before it writes the
 * status of that pass. So the pods are final if they are the same before and after a status that counts them all.
 */
async function settledPods(cluster: Cluster, namespace: string): Promise<readonly Pod[]> {
  const path = `/api/v1/namespaces/${namespace}/pods`;
  const list = async () => (JSON.parse(await cluster.ask('GET', path)) as { items: readonly Pod[] }).items;
  const keyOf = (pods: readonly Pod[]): string =>
    pods.map(({ metadata, status }) => metadata.uid + status.phase).join();
  for (let before = await list(); ;) {
    for (const { metadata } of before.filter(({ status }) => status.phase !== 'Running'))
      await cluster.ask('PATCH', `${path}/${metadata.name}/status`, READY);
    await cluster.pause();
    const answer = await cluster.ask('GET', `/apis/apps/v1/namespaces/${namespace}/statefulsets/zk`);
    const { metadata, spec, status } = JSON.parse(answer) as StatefulSet;
    const after = await list();
    const isWhole = [status.availableReplicas, after.length].every((count) => count === spec.replicas);
    if (isWhole && status.observedGeneration === metadata.generation && keyOf(before) === keyOf(after))
      return after;
    before = after;
  }
}

export async function reactionOfKubernetes(
  { old, next }: DrawnChange,
  cluster: Cluster,
  namespace: string,
): Promise<Reaction> {
  await cluster.ask('POST', '/api/v1/namespaces', { metadata: { name: namespace } });
  if ((await cluster.apply(namespace, old)) === undefined) return 'refused';
  const before = (await settledPods(cluster, namespace)).map(({ metadata }) => metadata.uid);
  if ((await cluster.apply(namespace, next)) === undefined) return 'refused';
  const after = await settledPods(cluster, namespace);
  return after.flatMap(({ metadata: { name, uid } }) => (before.includes(uid) ? [] : name));
}
