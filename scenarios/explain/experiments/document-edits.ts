/** Edits of what the scenario already has: they delete a client or a step, or scale a quantity. */
import { definitionOf } from '../../../sim/model/catalogues/operations.ts';
import type { WaitReason } from '../../../sim/model/trace/wait.ts';
import { leavesOf } from '../../format/yaml/tree-edits.ts';
import { type Candidate, type Clues, setting, type WrittenClient } from './clues.ts';

/** A quantity is multiplied or divided by this, which is enough to show whether it matters. */
const FACTOR = 4;

/** Deletes the steps with which other clients filled the queue that the failure waited in, or else these clients. */
export function withoutLoad(clues: Clues): readonly Candidate[] {
  const [overload] = clues.result.overloads ?? [];
  const ofWait = clues.parts.flatMap(({ senders = [] }) => senders);
  const senders =
    clues.failure.chain?.wait?.for === 'answer' ? ofWait : [...ofWait, ...(overload?.senders ?? [])];
  return senders.slice(0, 2).flatMap(({ clients, op }) =>
    bystanders(clues, clients).flatMap((client) => {
      const steps = client.plan.activities.flatMap(({ operation, repeat }, index) =>
        repeat.kind !== 'once' && definitionOf(operation.op).requests.some((one) => one === op) ? index : [],
      );
      const isPart = steps.length > 0 && steps.length < client.plan.activities.length;
      return [...(isPart ? [withoutSteps(client, steps)] : []), withoutClient(clues, client)];
    }),
  );
}

/** The entries of these clients, except those that the failure is about. */
function bystanders(clues: Clues, names: readonly (string | undefined)[]): readonly WrittenClient[] {
  const { victims, wanted } = clues.failure;
  // An expectation without `client` counts what happens to all clients, so the chain tells who suffered.
  const isOfAll =
    victims.length === 0 && wanted !== undefined && 'client' in wanted && wanted.kind !== 'outage';
  const suffered = clues.clients(isOfAll ? [clues.links.at(-1)?.proof.who] : victims).map(({ key }) => key);
  return clues.entries('clients').length < 2
    ? []
    : clues.clients(names).filter(({ key }) => !suffered.includes(key));
}

/** Later steps are deleted first, so that the indexes of the others stay valid. */
const withoutSteps = ({ key }: WrittenClient, indexes: readonly number[]): Candidate => ({
  vary: indexes.toReversed().map((index) => `${key}.does.${index}=null`),
  topic: key,
});

/** The loader refuses a site that lists a missing client, so the client leaves its sites too. */
function withoutClient(clues: Clues, { key, name }: WrittenClient): Candidate {
  const mentions = clues.entries('sites').flatMap((site) => {
    const index = Array.isArray(site.value.clients) ? site.value.clients.indexOf(name) : -1;
    return index < 0 ? [] : `${site.key}.clients.${index}=null`;
  });
  return { vary: [`${key}=null`, ...mentions], topic: key };
}

/** Deletes each step of another client that the chain shows, such as the one that deleted the expected znode. */
export function withoutLinkedSteps(clues: Clues): readonly Candidate[] {
  const places = clues.links.toReversed().map(({ place }) => place);
  const isOfZnode = clues.failure.wanted?.kind === 'znode';
  const names = clues.plan.clients.map(({ name }) => name);
  // An expectation about a znode has no victim. Its last step is what made it fail, and deleting that says nothing new.
  return (isOfZnode ? [] : bystanders(clues, names)).flatMap((client) =>
    client.plan.activities.flatMap(({ source }, index) =>
      source !== undefined && places.includes(source) ? withoutSteps(client, [index]) : [],
    ),
  );
}

/** The keys that say what's asked, and not what's simulated. Editing them would change the question. */
const SCALED_SECTIONS = [
  'ensemble',
  'network',
  'disks',
  'cpu',
  'processes',
  'sites',
  'data',
  'dns',
  'supervisor',
  'clients',
];
/** Numbers that identify something, or that other keys depend on. */
const NOT_SCALED = /\.(?:servers|observers|release|firstXid|initialCounter|start|sigma)$/;
/** Quantities of which more is better, and of which less is. Others are tried both ways. */
const RAISED = /\.(?:cores|speed|throughput|bandwidth)$/;
const LOWERED = /^(?:network|disks|processes|sites|data|dns)\.|\.count$/;

/** The sections of the scenario that decide how long a part of a wait takes. */
const SECTIONS: Partial<Record<WaitReason, RegExp>> = {
  disk: /^disks\./,
  loading: /^(?:disks\.throughput|data\.size)/,
  snapshot: /^(?:disks\.throughput|network\.bandwidth|data\.size)/,
  link: /^(?:network|sites)\./,
  retransmission: /^network\./,
  cores: /^cpu\.|\.count$/,
  threads: /^(?:cpu|processes)\./,
  start: /^processes\.boot/,
};

/** Scales the quantities that the wait points to, its longest part first. Slow writes have no wait to go by. */
export function pointedScalings(clues: Clues): readonly Candidate[] {
  const sections =
    clues.failure.of === 'slowWrites'
      ? [/^(?:disks|network|sites|cpu|processes)\./]
      : clues.parts.flatMap(({ why }) => SECTIONS[why] ?? []);
  return sections.flatMap((section) => scalings(clues).filter(({ topic }) => section.test(topic)));
}

/** The edits that nothing points to: each other client is deleted, and each quantity is scaled. */
export function guesses(clues: Clues): readonly Candidate[] {
  const names = clues.failure.wanted?.kind === 'znode' ? [] : clues.plan.clients.map(({ name }) => name);
  return [...bystanders(clues, names).map((client) => withoutClient(clues, client)), ...scalings(clues)];
}

function scalings(clues: Clues): readonly Candidate[] {
  const victims = clues.clients(clues.failure.victims).map(({ key }) => `${key}.count`);
  return leavesOf(clues.document.root).flatMap(({ steps }) => {
    const key = steps.join('.');
    const isInList = steps.some((step) => /^\d+$/.test(step));
    if (
      !SCALED_SECTIONS.includes(steps[0] ?? '') ||
      isInList ||
      NOT_SCALED.test(key) ||
      victims.includes(key)
    )
      return [];
    const factors = RAISED.test(key) ? [FACTOR] : LOWERED.test(key) ? [1 / FACTOR] : [FACTOR, 1 / FACTOR];
    return factors.flatMap((factor) => {
      const value = scaled(clues.at(key), factor, RAISED.test(key));
      return value === undefined ? [] : setting({ [key]: value });
    });
  });
}

/** `5MiB/s` times 4 is `20MiB/s`. A share is deleted instead, because cmd.exe can't quote a percent sign. */
function scaled(value: unknown, factor: number, mayBeFraction: boolean): string | null | undefined {
  if (typeof value !== 'number' && typeof value !== 'string') return undefined;
  const [, amount, unit] = /^(\d+(?:\.\d+)?)([a-zA-Z%/]*)$/.exec(String(value)) ?? [];
  if (unit === '%') return null;
  const exact = Number((Number(amount) * factor).toPrecision(6));
  const number = unit === '' && !mayBeFraction ? Math.ceil(exact) : exact;
  return amount === undefined || number === Number(amount) ? undefined : `${number}${unit}`;
}
