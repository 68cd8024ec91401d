/** Lists the changed fields of a Compose file or a manifest, also those that its reader skips. */
import { isKind, nameOf, namespaceOf, objectsIn } from '../../../../format/deployment/objects.ts';
import { Value } from '../../../../format/deployment/value.ts';
import { type Change, keysOf, serversOf, type Version } from '../change.ts';
import { type Field, FIELD_JUDGES } from './field-judges.ts';

export function openFields(change: Change): readonly string[] {
  const { before, after } = change;
  if (before.deployment?.text === after.deployment?.text) return [];
  const [old, next] = [documentsOf(before), documentsOf(after)];
  if (old.problems.length + next.problems.length > 0) return ['a file that is not valid YAML throughout'];
  const fields =
    after.deployment?.form === 'compose'
      ? inProject(change, childrenOf(old.values[0]), childrenOf(next.values[0]))
      : inObjects(change, byTitle(old.values), byTitle(next.values));
  const selectors = objectsIn(next.values).flatMap(selectorsIn).join();
  return fields
    .filter((field) => !FIELD_JUDGES.some((judge) => judge(field, change, selectors)))
    .map(({ name }) => name);
}

export const documentsOf = ({ path, deployment }: Version): ReturnType<typeof Value.documents> =>
  Value.documents(
    deployment?.servers[0]?.container.image.at.file ?? path,
    deployment?.text ?? '',
    /^ *[^#\s]/m,
  );

const selectorsIn = (value: Value): readonly string[] =>
  [...value.entries].flatMap(([key, child]) =>
    /selector$/i.test(key) ? child.canonical : child.items.flatMap(selectorsIn),
  );

type Values = ReadonlyMap<string, Value>;
type Difference = Pick<Field, 'path' | 'old' | 'next'>;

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

/** The runs start and stop the services that only one file has as servers. */
function inProject(change: Change, old: Values, next: Values): readonly Field[] {
  const names = [change.before, change.after].flatMap(serversOf).map(({ container }) => container.name);
  return differing(old, next).flatMap((difference): Field[] => {
    const inServices = difference.path.replace(/^services\./, '');
    const [name, again] = names.filter((one) => inServices.startsWith(`${one}.`));
    if (name === undefined) return [{ ...difference, of: 'project', name: difference.path }];
    const path = inServices.slice(name.length + 1);
    return again === undefined ? [] : [{ ...difference, of: 'service', path, name: `${path} of a server` }];
  });
}

const titleOf = (object: Value): string =>
  `the ${object.get('kind').text} ${[namespaceOf(object), nameOf(object)].filter(Boolean).join('/')}`;

const byTitle = (documents: readonly Value[]): Values =>
  new Map(objectsIn(documents).map((one) => [titleOf(one), one]));

function inObjects(change: Change, olds: Values, nexts: Values): readonly Field[] {
  const pods = serversOf(change.after).flatMap(({ container }) => container.pod ?? []);
  return keysOf(olds, nexts).flatMap((title): Field[] => {
    const [old, next] = [olds.get(title), nexts.get(title)];
    const pod = pods.find(({ workload }) => titleOf(workload) === title);
    const of = pod ? 'workload' : next && isKind(next, 'PodDisruptionBudget') ? 'budget' : 'object';
    if (old === undefined || next === undefined)
      return [{ of, path: '', old, next, name: `${title}, which is ${old ? 'gone' : 'new'}` }];
    const own = pod && `containers.${pod.container.get('name').text}.`;
    return differing(old.entries, next.entries).map((difference) => {
      const short = difference.path.replace(/^spec\.(template\.spec\.)?/, '');
      if (own === undefined || !short.startsWith(own))
        return { ...difference, of, name: `${short.replaceAll('..', '.')} of ${title}` };
      const path = short.slice(own.length);
      return { ...difference, of: 'container', path, name: `${path} of a server` };
    });
  });
}
