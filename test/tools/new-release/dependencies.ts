/** Reads the dependencies of a release from its POM. Maven's class path would lack the provided and optional ones. */
import { parseXml, XmlElement } from '@rgrove/parse-xml';
import type { Entry } from './changes.ts';

const childrenOf = (element: XmlElement | null): XmlElement[] =>
  (element?.children ?? []).filter((child) => child instanceof XmlElement);

/** The elements at this path below `element`. */
const elementsAt = (element: XmlElement | null, path: string): XmlElement[] =>
  path
    .split('/')
    .reduce(
      (found, name) => found.flatMap(childrenOf).filter((child) => child.name === name),
      element ? [element] : [],
    );

const textAt = (element: XmlElement | undefined, path: string): string | undefined =>
  elementsAt(element ?? null, path)[0]?.text.trim();

const nameOf = (dependency: XmlElement): string =>
  `${textAt(dependency, 'groupId')}:${textAt(dependency, 'artifactId')}`;

/**
 * Each dependency with its version and scope, except those of tests and ZooKeeper's own modules. `poms` are a POM and
 * its parents. An imported BOM is listed too, because it sets the versions that are missing here.
 */
export function dependenciesOf(poms: readonly string[]): Entry[] {
  const projects = poms.map((pom) => parseXml(pom).root);
  const all = (path: string): XmlElement[] => projects.flatMap((project) => elementsAt(project, path));
  const properties = all('properties').flatMap(childrenOf);
  const managed = all('dependencyManagement/dependencies/dependency');
  const boms = managed.filter((one) => textAt(one, 'scope') === 'import');
  return [...all('dependencies/dependency'), ...boms].flatMap((dependency): Entry[] => {
    const name = nameOf(dependency);
    const inherited = managed.find((one) => nameOf(one) === name);
    const field = (path: string): string | undefined => textAt(dependency, path) ?? textAt(inherited, path);
    if (field('scope') === 'test' || name.startsWith('org.apache.zookeeper:')) return [];
    const version = field('version')?.replaceAll(
      /\$\{(.+?)\}/g,
      (whole, key) => properties.find((property) => property.name === key)?.text.trim() ?? whole,
    );
    const optional = field('optional') === 'true' ? ' optional' : '';
    return [[name, `${version ?? '(BOM)'} ${field('scope') ?? 'compile'}${optional}`]];
  });
}
