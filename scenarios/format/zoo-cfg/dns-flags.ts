/** The options of a JVM for its DNS caches, as InetAddressCachePolicy reads them. */
import { type ProblemList, FILE_START } from './problem.ts';

type Flags = ReadonlyMap<string, string>;

const TTL = 'sun.net.inetaddr.ttl';

/** The longest TTL that is simulated. A run waits until the DNS caches expire, so a longer TTL makes it too long. */
const MAX_SECONDS = 600;

/** How long the JVM remembers an address. Undefined if the options do not say, or if that is too long or for ever. */
export function dnsCacheMs(flags: Flags): number | undefined {
  const text = flags.get(TTL) ?? '';
  return /^(0|[1-9]\d*)$/.test(text) && Number(text) <= MAX_SECONDS ? 1000 * Number(text) : undefined;
}

const IN_SECURITY_FILE =
  '`networkaddress.cache.negative.ttl` in java.security, and `dns.negativeCache` in a scenario';

/**
 * The options that the JVM ignores, each with what to use instead. `networkaddress.*` are security properties, not
 * system properties. The JDK's own java.security sets the negative TTL, and overrides the system property for it.
 */
const IGNORED: Readonly<Record<string, string>> = {
  'networkaddress.cache.ttl': `\`-D${TTL}\``,
  'networkaddress.cache.negative.ttl': IN_SECURITY_FILE,
  'sun.net.inetaddr.negative.ttl': IN_SECURITY_FILE,
};

export function checkDnsFlags(flags: Flags, problemList: ProblemList): void {
  for (const [name, instead] of Object.entries(IGNORED))
    if (flags.has(name))
      problemList.warning(FILE_START, `the JVM ignores -D${name}=${flags.get(name)}`, instead);
  if (flags.has(TTL) && dnsCacheMs(flags) === undefined)
    problemList.note(
      FILE_START,
      `-D${TTL}=${flags.get(TTL)} has no effect in the simulation: it takes 0 to ${MAX_SECONDS} seconds`,
      false,
      TTL,
    );
}
