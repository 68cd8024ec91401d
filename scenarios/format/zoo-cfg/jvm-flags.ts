import { hasFeature } from '../../../protocol/release/features.ts';
import { listed } from '../../../sim/kernel/numbers.ts';
import { FILE_START, type ProblemList } from './problem.ts';
import { IGNORE_OPTION, isRemovedOption, UNSUPPORTED_OPTION } from './removed-jvm-options.ts';
import { asRead } from './secrets.ts';

/**
 * The Java system properties in options of the JVM, by name: `-Djute.maxbuffer=4194304`. They may be written as scripts
 * have them: `export SERVER_JVMFLAGS="-Xmx2g -Djute.maxbuffer=4194304"`.
 */
export function systemProperties(flags: string): ReadonlyMap<string, string> {
  const found = flags.matchAll(/(?<![^\s"'=])-D([^\s="']+)(?:=(?:"([^"]*)"|'([^']*)'|([^\s"']*)))?/g);
  const shown = (name: string, value = ''): string => asRead(`${name}=${value}`).slice(name.length + 1);
  return new Map([...found].map(([, name = '', ...values]) => [name, shown(name, values.find(Boolean))]));
}

/** Finds the JVM options that keep a release from starting because it needs Java 17. Their values aren't shown. */
export function checkJavaOptions(flags: string, version: string, problemList: ProblemList): void {
  if (!hasFeature(version, 'needsJava17')) return;
  const options = flags.match(/(?<![^\s"'=])-[^\s"']+/g) ?? [];
  // The last of these options counts, wherever it stands (Arguments::parse).
  const isLenient = options.findLast((option) => IGNORE_OPTION.test(option))?.includes('+') ?? false;
  const refused = options.filter((one) => (isLenient ? UNSUPPORTED_OPTION.test(one) : isRemovedOption(one)));
  const names = [...new Set(refused.map((option) => option.replace(/=.*|(?<!^-XX):.*/, '')))];
  if (names.length === 0) return;
  problemList.obstacle(
    'jvmFlags',
    FILE_START,
    `ZooKeeper ${version} needs Java 17 or later, which doesn't start with ${listed(names)}`,
    `JVM options without ${names.length === 1 ? 'it' : 'them'}`,
  );
}
