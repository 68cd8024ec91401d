import type { DowntimeTable } from '../../../reports/text/downtime/downtime-table.ts';
import { DowntimePrinter } from '../../../reports/text/downtime/downtime-text.ts';
import { PLAIN } from '../../../reports/text/layout/colours.ts';

/** What `zabsim downtime` prints into a pipe for a table. */
export function downtimeText(table: DowntimeTable): string {
  let text = '';
  const printer = new DowntimePrinter((more) => (text += more), { columns: undefined, palette: PLAIN });
  printer.end({ ...table, failures: table.rows.map(({ failure }) => failure) });
  return text;
}
