/** Lists the changed fields of a Compose file or a manifest, also those that its reader skips. */
import { isKind, nameOf, namespaceOf, templateOf } from '../../read/objects.ts';
import type { Value } from '../../read/value.ts';
import { allServers, type Change, keysOf, serversOf, type Version } from '../change.ts';
import { documentsOf, servicesOf } from '../documents.ts';
import { COMPOSE_JUDGES } from './compose-judges.ts';
import type { ChangedField } from './field.ts';
import { FIELD_JUDGES } from './field-judges.ts';
import { type Account, judged } from './judgement.ts';
import { OBJECT_JUDGES } from './object-judges.ts';
import { POD_JUDGES } from './pod-judges.ts';
import { RESOURCE_JUDGES } from './resources.ts';

const OF_HARMLESS = [...RESOURCE_JUDGES, ...POD_JUDGES, ...OBJECT_JUDGES, ...COMPOSE_JUDGES];

/** These judges read the whole object or file for each field. The limits keep that time linear. */
const MAX = { fields: 200, charactersOfOwner: 32_000 };

const hasSmallOwner = ({ owner: { old, next } }: ChangedField): boolean =>
  [old, next].every((one) => (one?.canonical.length ?? 0) <= MAX.charactersOfOwner);

export function accountOfFields(change: Change): Account {
  const { before, after } = change;
  if (after.deployment === undefined) return { open: [], conditions: [] };
  const [old, next] = [documentsOf(before), documentsOf(after)];
  if (!(old.isValid && next.isValid) && textsOf(before) !== textsOf(after))
    return { open: ['a file that is not valid YAML throughout'], conditions: [] };
  const { project } = after.deployment;
  const fields = project ? inProject(change) : inObjects(change, byTitle(old.objects), byTitle(next.objects));
  const siblings = project ? [...servicesOf(after).values()] : next.objects;
  const context = { ...change, siblings, project, selectors: siblings.flatMap(selectorsIn).join() };
  const unrun = fields.filter((field) => !FIELD_JUDGES.some((judge) => judge(field, context)));
  const { left, conditions } = judged(
    unrun,
    OF_HARMLESS.map(
      (judge) => (field: ChangedField) =>
        unrun.length <= MAX.fields && hasSmallOwner(field) && judge(field, context),
    ),
  );
  const hasOtherFiles =
    project && textsOf(before, before.deployment?.text) !== textsOf(after, after.deployment.text);
  return {
    open: [...left.map(({ name }) => name), ...(hasOtherFiles ? ['a further Compose file'] : [])],
    conditions,
  };
}

const textsOf = ({ deployment }: Version, leftOut?: string): string =>
  (deployment?.files ?? []).flatMap(({ text }) => (text === leftOut ? [] : text)).join('\n---\n');

const selectorsIn = (value: Value): readonly string[] =>
  [...value.entries].flatMap(([key, child]) =>
    /selector$/i.test(key) ? child.canonical : child.items.flatMap(selectorsIn),
  );

type Values = ReadonlyMap<string, Value>;
type Difference = Pick<ChangedField, 'path' | 'old' | 'next'>;

/** The items of a list count by their names, if each has its own. */
function childrenOf(value: Value | undefined): Values {
  if (value === undefined || value.entries.size > 0) return value?.entries ?? new Map();
  const { items } = value;
  const named = new Map(items.map((item) => [item.get('name').text, item]));
  return named.size === items.length && items.every(({ entries }) => entries.size > 0) ? named : new Map();
}

/** The deepest keys whose values differ. */
const differing = (old: Values, next: Values, above = ''): readonly Difference[] =>
  keysOf(old, next).flatMap((key): readonly Difference[] => {
    const [one, other] = [old.get(key), next.get(key)];
    if (one?.canonical === other?.canonical) return [];
    const below = differing(childrenOf(one), childrenOf(other), `${above}${key}.`);
    return below.length > 0 ? below : [{ path: above + key, old: one, next: other }];
  });

const besideServices = (project: Value | undefined): Values =>
  new Map([...(project?.entries ?? [])].filter(([key]) => key !== 'services'));

/** The runs start and stop the services that only one file has as servers. */
function inProject(change: Change): readonly ChangedField[] {
  const [old, next] = [change.before.deployment?.project, change.after.deployment?.project];
  const names = allServers(change).map(({ container }) => container.name);
  const [olds, nexts] = [servicesOf(change.before), servicesOf(change.after)];
  const inServices = keysOf(olds, nexts).flatMap((key): ChangedField[] => {
    const owner = { old: olds.get(key), next: nexts.get(key), key };
    const count = names.filter((name) => name === key).length;
    if (count === 1 && (owner.old === undefined || owner.next === undefined)) return [];
    if (owner.old?.canonical === owner.next?.canonical) return [];
    if ([owner.old, owner.next].some((service) => service?.entries.size === 0))
      return [{ ...owner, owner, of: 'project', path: `services.${key}`, name: `services.${key}` }];
    return differing(childrenOf(owner.old), childrenOf(owner.next)).map((difference) =>
      count === 2
        ? { ...difference, owner, of: 'service', name: `${difference.path} of a server` }
        : { ...difference, owner, of: 'neighbour', name: `services.${key}.${difference.path}` },
    );
  });
  const others = differing(besideServices(old), besideServices(next)).map((difference): ChangedField => ({
    ...difference,
    owner: { old, next },
    of: 'project',
    name: difference.path,
  }));
  return [...inServices, ...others];
}

const titleOf = (object: Value): string =>
  `the ${object.get('kind').text} ${[namespaceOf(object), nameOf(object)].filter(Boolean).join('/')}`;

const byTitle = (objects: readonly Value[]): Values => new Map(objects.map((one) => [titleOf(one), one]));

const containerIn = (workload: Value, name: string | undefined): Value | undefined =>
  templateOf(workload).get('spec.containers').itemNamed(name);

function inObjects(change: Change, olds: Values, nexts: Values): readonly ChangedField[] {
  const pods = serversOf(change.after).flatMap(({ container }) => container.pod ?? []);
  return keysOf(olds, nexts).flatMap((title): ChangedField[] => {
    const [old, next] = [olds.get(title), nexts.get(title)];
    const owner = { old, next };
    const pod = pods.find(({ workload }) => titleOf(workload) === title);
    const of = pod ? 'workload' : next && isKind(next, 'PodDisruptionBudget') ? 'budget' : 'object';
    if (old === undefined || next === undefined)
      return [{ of, path: '', old, next, owner, name: `${title}, which is ${old ? 'gone' : 'new'}` }];
    const name = pod?.container.get('name').text;
    const own = pod && `containers.${name}.`;
    return differing(old.entries, next.entries).map((difference) => {
      const short = difference.path.replace(/^spec\.(template\.spec\.)?/, '');
      if (own === undefined || !short.startsWith(own))
        return { ...difference, of, owner, name: `${short.replaceAll('..', '.')} of ${title}` };
      const path = short.slice(own.length);
      const containers = { old: containerIn(old, name), next: containerIn(next, name) };
      return { ...difference, of: 'container', owner: containers, path, name: `${path} of a server` };
    });
  });
}
