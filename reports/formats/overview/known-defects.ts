import { defectNames } from '../../../scenarios/format/library.ts';
import { titleOfDefect } from '../../../scenarios/history/catalogue/record.ts';
import { loadCatalogue } from '../../../scenarios/history/runs/load-defects.ts';
import type { List, Overview } from '../../page/overview/overview.ts';

/** The known defects that the overview blames. A page of real servers must not open a simulated run. */
export function defectLists(overview: Overview, isReal: boolean): readonly List[] {
  const rows = overview.groups.flatMap((group) => group.rows);
  const ids = new Set([overview, ...rows].flatMap(({ defects = [] }) => defects));
  if (ids.size === 0) return [];
  const simulated = isReal ? [] : defectNames();
  const items = loadCatalogue()
    .filter(({ id }) => ids.has(id))
    .map((defect) => ({
      name: `${defect.id}: ${titleOfDefect(defect)}`,
      address: simulated.includes(defect.id) ? `#scenario=${defect.id}&seed=1` : addressAtApache(defect.id),
    }));
  return items.length === 0
    ? []
    : [{ title: 'Known defects', note: '`zabsim history ID` tells more.', items }];
}

const addressAtApache = (id: string): string | undefined =>
  /^(ZOOKEEPER|CURATOR)-/.test(id) ? `https://issues.apache.org/jira/browse/${id}` : undefined;
