/** The `metricsProvider.*` lines as PrometheusMetricsProvider reads them. If it can't start, the server exits. */
import { FEATURES, hasFeature } from '../../../protocol/release/features.ts';
import { parseJavaInt, parseJavaLong, parsePort } from './java-text.ts';
import type { OwnFile } from './own-file.ts';
import type { ProblemList } from './problem.ts';
import type { Settings } from './settings.ts';

const PREFIX = 'metricsProvider.';
const ROTATION = 'prometheusMetricsSummaryRotateIntervalSeconds';

/** Looks up a line of a zoo.cfg by its key. The provider reads no JVM options. */
type Lookup = (key: string) => string | undefined;

const linesOf =
  ({ lines }: OwnFile): Lookup =>
  (key) =>
    lines.get(key)?.value;

const namesPrometheus = (valueOf: Lookup): boolean =>
  valueOf(`${PREFIX}className`)?.endsWith('.PrometheusMetricsProvider') ?? false;

export const usesPrometheus = (file: OwnFile): boolean => namesPrometheus(linesOf(file));

/** Since 3.10.0, the port -1 means the same as no line. */
function givenPort(valueOf: Lookup, name: string): string | undefined {
  const text = valueOf(PREFIX + name);
  return parseJavaInt(text ?? '') === -1 ? undefined : text;
}

/**
 * The port that the provider opens, and the key that sets it. With two different ports, 3.10.0 opens only the one for
 * HTTPS, because `start` adds only its last connector to Jetty.
 */
export function prometheusPort(
  version: string,
  valueOf: Lookup,
): { readonly key: string; readonly port: string | undefined } {
  const key = `${PREFIX}httpPort`;
  if (!hasFeature(version, 'newPrometheus')) return { key, port: valueOf(key) ?? '7000' };
  const secure = givenPort(valueOf, 'httpsPort');
  return secure === undefined
    ? { key, port: givenPort(valueOf, 'httpPort') }
    : { key: `${PREFIX}httpsPort`, port: secure };
}

export const prometheusPortOf = (file: OwnFile): ReturnType<typeof prometheusPort> =>
  prometheusPort(file.version, linesOf(file));

/** Why the provider throws: the key without its prefix, what's wrong, and what to write instead. */
type Failure = readonly [name: string, what: string, expected: string];

/** The values that PrometheusMetricsProvider.configure parses as numbers. Only the port is known for older releases. */
function badNumbers(valueOf: Lookup, isNew: boolean): readonly Failure[] {
  const names = isNew
    ? ['httpPort', 'httpsPort', 'numWorkerThreads', 'workerShutdownTimeoutMs', ROTATION]
    : ['httpPort'];
  return names.flatMap((name): Failure[] => {
    const text = valueOf(PREFIX + name);
    if (text === undefined) return [];
    const what = `${PREFIX}${name} is \`${text}\``;
    const value = name.endsWith('Ms') ? parseJavaLong(text) : parseJavaInt(text);
    if (value === undefined) return [[name, what, 'a whole number']];
    return name === ROTATION && value <= 0 ? [[name, what, 'a positive number of seconds']] : [];
  });
}

function badPort(version: string, valueOf: Lookup): readonly Failure[] {
  const { key, port } = prometheusPort(version, valueOf);
  if (port === undefined) {
    const what = `the provider for Prometheus has neither ${key} nor ${PREFIX}httpsPort`;
    return [['httpPort', what, `\`${key}=7000\`, which was the default before ${FEATURES.newPrometheus}`]];
  }
  return parsePort(String(parseJavaInt(port))) === undefined
    ? [[key.slice(PREFIX.length), `${key} is \`${port}\``, 'a number from 0 to 65535']]
    : [];
}

/** PrometheusMetricsProvider.createSslContextFactory, which demands client certificates by default. */
function missingStores(valueOf: Lookup): readonly Failure[] {
  if (givenPort(valueOf, 'httpsPort') === undefined) return [];
  const needsClientAuth = (valueOf(`${PREFIX}ssl.need.client.auth`) ?? 'true').toLowerCase() === 'true';
  const stores = [
    ['ssl.keyStore.location', 'the path of a key store'],
    ...(needsClientAuth
      ? [['ssl.trustStore.location', `the path of a trust store, or \`${PREFIX}ssl.need.client.auth=false\``]]
      : []),
  ];
  return stores.flatMap(([name = '', expected = '']): Failure[] =>
    valueOf(PREFIX + name) ? [] : [[name, `${PREFIX}httpsPort is set without ${PREFIX}${name}`, expected]],
  );
}

/** Warns of the lines that the provider of this release doesn't obey. */
function checkIgnoredLines(settings: Settings, problemList: ProblemList, isNew: boolean): void {
  const { version } = settings.rules;
  const warn = (key: string, message: string, expected: string): void =>
    problemList.warning(settings.keyPosition(key), `ZooKeeper ${version} ${message}`, expected);
  const [plain, secure] = ['httpPort', 'httpsPort'].map((name) =>
    givenPort((key) => settings.text(key), name),
  );
  if (isNew && plain !== undefined && secure !== undefined && plain !== secure)
    warn(
      `${PREFIX}httpPort`,
      `opens only ${PREFIX}httpsPort, so port ${plain} stays closed`,
      'the same port in both lines, which then serves HTTP and HTTPS',
    );
  const ignored = isNew ? /^maxQueueSize$/ : new RegExp(`^(httpsPort|ssl\\..+|${ROTATION})$`);
  for (const key of settings.keys)
    if (key.startsWith(PREFIX) && ignored.test(key.slice(PREFIX.length)))
      warn(
        key,
        `ignores \`${key}\``,
        isNew ? 'no such line' : `ZooKeeper ${FEATURES.newPrometheus} or later`,
      );
}

/** Checks the lines of the provider for Prometheus, which QuorumPeerConfig passes on unread. */
export function checkMetrics(settings: Settings, problemList: ProblemList): void {
  const valueOf: Lookup = (key) => settings.text(key);
  if (!namesPrometheus(valueOf)) return;
  const { version } = settings.rules;
  const isNew = hasFeature(version, 'newPrometheus');
  const [failure] = [
    ...badNumbers(valueOf, isNew),
    ...badPort(version, valueOf),
    ...(isNew ? missingStores(valueOf) : []),
  ];
  checkIgnoredLines(settings, problemList, isNew);
  if (failure === undefined) return;
  const [name, what, expected] = failure;
  const key = PREFIX + name;
  const position = settings.keyPosition(settings.has(key) ? key : `${PREFIX}className`);
  problemList.obstacle(key, position, `${what}, so ZooKeeper ${version} exits at its start`, expected);
}
