import { FILES } from '../io/node-files.ts';

/**
 * The layouts of failure files, the newest first. `sign` recognizes a layout by its header, or by the order of its
 * first keys, because a user may replace the header. `end` matches the last setting of a complete file.
 */
const LAYOUTS = [
  {
    sign: /^(?:# Hash of the scenario: |generated: true\s+recorded:)/m,
    end: /^duration:.*(?:[\r\n]|s$)/m,
  },
  {
    sign: /^(?:# Hash of what follows: |recorded: .*\s+generated: true)/m,
    end: /^(?:settling:.*(?:[\r\n]|s$)|expect:)/m,
  },
];

/**
 * Whether a stored failure file has lost its end, which a full disk could cause in earlier builds. The remainder may
 * still be a valid scenario, but another one. The key `code` comes after all settings, so a file that has it is only
 * checked for a line break at its end.
 */
export function isCutShort(path: string): boolean {
  const text = FILES.beginningOf(path).startsWith('# ') ? (FILES.read(path) ?? '') : '';
  const layout = LAYOUTS.find(({ sign }) => sign.test(text));
  if (layout === undefined) return false;
  return /^code:/m.test(text) ? !/[\r\n]$/.test(text) : !layout.end.test(text);
}

export const CUT_SHORT = 'its end is cut off, perhaps by a full disk';
