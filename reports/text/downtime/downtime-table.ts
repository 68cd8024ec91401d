/** The data that the reports of `zabsim downtime` are written from. */
import type { Objection } from '../../../scenarios/compare/cell.ts';
import type { Setup } from '../../../scenarios/downtime/plans.ts';
import type { Row } from '../../../scenarios/downtime/table.ts';
import type { Seeds } from '../../../scenarios/io/seeds.ts';

export interface DowntimeTable {
  readonly file: string;
  readonly setup: Setup;
  readonly seeds: Seeds;
  readonly rows: readonly Row[];
  readonly realRelease?: string;
  /** Only after an interrupt: the number of rows that were planned. */
  readonly stoppedOf?: number | undefined;
  /** Why the file or its runs don't pass. An interrupt is no objection. */
  readonly objection?: Objection | undefined;
}
