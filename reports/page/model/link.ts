import { REPAIRED } from '../../../protocol/release/release.ts';
import { DEFAULT_VERSION } from '../../../protocol/release/versions.ts';
import { CRC_START, crcString, crcValue } from '../../../protocol/database/crc32.ts';
import { linkFieldsIn } from '../../../scenarios/stored/link.ts';
import type { RunRequest } from '../run-request.ts';
import { pack, TooLarge, unpack } from './packed.ts';

/** What a link to the page holds: the run, and the part of it that the reader sees. Times are in µs. */
export interface PageLink {
  readonly request: RunRequest;
  readonly moment?: number;
  readonly axis?: 'compact' | 'clock';
  /** The visible part. */
  readonly visible?: readonly [from: number, to: number];
}

/** Returns the part of an address after `#`. The text of a scenario file is compressed. */
export async function writeLink({ request, moment, axis, visible }: PageLink): Promise<string> {
  const { scenario, text, seed, release, faults } = request;
  const fields = new URLSearchParams({ scenario, seed });
  if (release !== undefined) fields.set('release', release);
  else fields.set('default', request.defaultRelease ?? DEFAULT_VERSION);
  if (request.isStrict) fields.set('strict', '1');
  if (request.isEdited) fields.set('edited', '1');
  for (const fault of faults) fields.append('fault', fault);
  if (moment !== undefined) fields.set('t', inSeconds(moment));
  if (axis === 'clock') fields.set('axis', axis);
  if (visible !== undefined) fields.set('visible', visible.map(inSeconds).join('..'));
  if (text !== undefined) fields.set('file', await pack(text));
  // The checksum comes first, so that a link which is cut off still has it.
  return `sum=${checksumOf(fields)}&${fields.toString()}`;
}

/** The fields are encoded anew, because a mail program or a chat may encode other characters than we do. */
const checksumOf = (fields: URLSearchParams): string =>
  crcValue(crcString(CRC_START, fields.toString())).toString(16);

/**
 * A link may lack the checksum: one that is written by hand, or a stored one. In a link whose first field only
 * resembles `sum=…`, the damage has hit the name of the checksum.
 */
function isDamaged(hash: string): boolean {
  const [, name, sum, rest] = /^#?(sum.|.um=|s.m=|su.=)([^&]*)(.*)/s.exec(hash) ?? [];
  return name !== undefined && (name !== 'sum=' || sum !== checksumOf(new URLSearchParams(rest)));
}

/** Whether the part of an address after `#` is meant to name a run. */
export const isLink = (hash: string): boolean => /(?:^|[#&])(?:sum|scenario)=/.test(hash);

/** Undefined if the address names no run. Rejects if it is damaged. */
export async function readLink(hash: string): Promise<PageLink | undefined> {
  if (isDamaged(hash))
    throw new Error(
      'This link is damaged: its checksum does not fit. Was the whole link copied? If you have changed it on purpose, remove its part `sum=…&`.',
    );
  const stored = new URLSearchParams(hash.replace(/^#/, ''));
  const fields = linkFieldsIn(stored);
  if (fields === undefined) return undefined;
  const { scenario, seed, release, t: moment, visible, file } = fields;
  const [from = NaN, to = NaN] = (visible ?? '').split('..').map(inMicros);
  return {
    request: {
      scenario,
      seed,
      faults: stored.getAll('fault'),
      ...(release !== undefined && { release }),
      ...(release === undefined && fields.default === REPAIRED && { defaultRelease: REPAIRED }),
      ...(fields.strict !== undefined && { isStrict: true }),
      ...(fields.edited !== undefined && { isEdited: true }),
      ...(file !== undefined && { text: await scenarioIn(file) }),
    },
    ...(moment !== undefined && Number.isFinite(inMicros(moment)) && { moment: inMicros(moment) }),
    ...(fields.axis === 'clock' && { axis: 'clock' }),
    ...(to > from && Number.isFinite(to - from) && { visible: [from, to] }),
  };
}

const inSeconds = (time: number): string => String(Math.round(time) / 1_000_000);
const inMicros = (text: string): number => Math.round(Number(text) * 1_000_000);

async function scenarioIn(file: string): Promise<string> {
  try {
    return await unpack(file);
  } catch (error) {
    const reason = error instanceof TooLarge ? error.message : 'it is damaged. Was the whole link copied?';
    throw new Error(`The scenario in this link cannot be read: ${reason}`, { cause: error });
  }
}
