import type { RunResult } from '../../../sim/trace/result.ts';
import type { TextStyle } from '../colours.ts';
import { printable, wrap } from '../display-width.ts';

type Found = Pick<RunResult, 'unreachable'>;

/** A run in which everything has held shows these too, because the code may have done nothing but try again. */
export function unreachableLines({ unreachable = [] }: Found, { palette, columns }: TextStyle): string[] {
  return unreachable.flatMap(({ client, address, hint, place }) => [
    palette.warning(printable(`${client} could not reach ${address}`)),
    ...wrap(hint, columns - 2).map((line) => `  ${line}`),
    ...(place === undefined ? [] : [printable(`      at ${place}`)]),
  ]);
}

export const unreachableText = ({ unreachable }: Found): string | undefined =>
  unreachable?.map(({ address, hint }) => printable(`${address} (${hint})`)).join('; ');
