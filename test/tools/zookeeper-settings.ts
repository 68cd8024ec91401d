import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import process from 'node:process';
import { settingsIn } from './java-source.ts';

/**
 * Prints every setting that ZooKeeper documents or reads, one a line, for test/testdata/zookeeper-settings.txt. Needs
 * the folder of a ZooKeeper checkout:
 *
 *     npm run --silent tool -- settings ../zookeeper > test/testdata/zookeeper-settings.txt
 */
const [checkout = '.'] = process.argv.slice(2);
const GUIDE = 'zookeeper-docs/src/main/resources/markdown/zookeeperAdmin.md';
const SOURCES = 'zookeeper-server/src/main/java/org/apache/zookeeper/server';

const matches = (text: string, pattern: RegExp): string[] =>
  [...text.matchAll(pattern)].flatMap(([, name]) => (name === undefined ? [] : [name]));

/** An entry of the guide is `* *tickTime* :`, often with `(Java system property: **zookeeper.tickTime**)`. */
function documented(): string[] {
  const guide = readFileSync(join(checkout, GUIDE), 'utf8');
  const [, configuration = ''] = guide.split('### Configuration Parameters');
  const [settings = ''] = configuration.split('### ZooKeeper Commands');
  const headings = matches(settings, /^ *\* +(\*[a-z0-9].*)$/gim).join('\n');
  return [
    ...matches(headings, /(?:\*| and )([\w.-]+\w)(?=[*=]| and)/g),
    ...matches(settings, /system property: *\*\*([\w.-]+\w)/g),
  ];
}

/** The settings that the server's source names. Two of its folders are only for tests. */
function read(): string[] {
  const files = readdirSync(join(checkout, SOURCES), { recursive: true, encoding: 'utf8' });
  const texts = files
    .filter((name) => name.endsWith('.java') && !/^(controller|embedded)\b/.test(name))
    .map((name) => readFileSync(join(checkout, SOURCES, name), 'utf8'));
  return texts.flatMap(settingsIn);
}

const names = new Set([...documented(), ...read()].map((name) => name.replace(/^zookeeper\./, '')));
process.stdout.write(`${[...names].sort((a, b) => (a < b ? -1 : 1)).join('\n')}\n`);
