/** The catalogue of the reasons for which a real server refuses TLS or SASL with another one. */
interface RefusalDefinition {
  /** The words of the JDK or of ZooKeeper. A server without TLS or SASL has none for what it cannot read. */
  readonly sign?: RegExp;
  /** A broken connection gives the same words, so they count only while another server runs without this flag. */
  readonly peerLacks?: string;
  /** What the server has refused. */
  readonly what: string;
  readonly next: string;
}

const TO_TLS =
  'Switch TLS on in three rollouts: add portUnification=true, add sslQuorum=true, and remove portUnification.';

const TO_SASL =
  'Switch SASL on in three rollouts: enableSasl, then learnerRequireSasl, then serverRequireSasl.';

export const REFUSALS = {
  expired: {
    sign: /CertificateExpiredException/,
    what: 'an expired certificate',
    next: 'Renew the certificates before they expire. Open connections hide an expiry until the next election.',
  },
  untrusted: {
    sign: /PKIX path building failed|Empty (client|server) certificate chain/,
    what: 'a server without a certificate of an authority that it trusts',
    next: 'Let all servers trust both authorities before any gets a new certificate.',
  },
  names: {
    sign: /Failed to verify (both )?host|No subject alternative|No name matching|Endpoint Identification Algorithm/,
    what: 'a certificate without the name or the address of its server',
    next: 'Put the host name and the IP address of each server into its certificate.',
  },
  hostName: {
    sign: /Illegal given domain name/,
    what: 'a host name that TLS does not allow',
    next: 'Use only letters, digits, hyphens and dots in host names.',
  },
  ciphers: {
    sign: /no cipher suites in common|No appropriate protocol|protocol versions? .*not (accepted|enabled)|is not enabled or supported/,
    what: 'TLS without a common protocol and cipher suite',
    next: 'Let all servers accept the new protocols and cipher suites before any drops the old ones.',
  },
  noTls: {
    sign: /unrecognized SSL message|Blocked insecure connection/i,
    peerLacks: 'sslQuorum',
    what: 'a connection without TLS',
    next: TO_TLS,
  },
  tls: { what: 'a connection with TLS', next: TO_TLS },
  mechanism: {
    sign: /will not use DIGEST-MD5/,
    what: 'to use DIGEST-MD5 in FIPS mode',
    next: 'Set fips-mode=false, or use Kerberos.',
  },
  password: {
    sign: /Mismatched response/,
    what: 'the SASL password of another server',
    next: 'Give all servers the same password.',
  },
  noSasl: {
    sign: /Learner not trying to authenticate|using SASL; java.io.EOFException/,
    peerLacks: 'quorum.auth.learnerRequireSasl',
    what: 'a connection without SASL',
    next: TO_SASL,
  },
  sasl: { what: 'a connection with SASL', next: TO_SASL },
} as const satisfies Record<string, RefusalDefinition>;

export type RefusalReason = keyof typeof REFUSALS;

export const REFUSAL_REASONS = Object.keys(REFUSALS) as readonly RefusalReason[];

/** Undefined for any other failure of a handshake, such as a timeout, which has a cause of its own. */
export const refusalIn = (text: string, doesPeerLack: (key: string) => boolean): RefusalReason | undefined =>
  REFUSAL_REASONS.find((reason) => {
    const { sign, peerLacks }: RefusalDefinition = REFUSALS[reason];
    return sign?.test(text) === true && (peerLacks === undefined || doesPeerLack(peerLacks));
  });

/** The refusals of a run for one reason. */
export interface HandshakeRefusal {
  readonly reason: RefusalReason;
  readonly servers: readonly string[];
  readonly firstMs: number;
  readonly lastMs: number;
}
