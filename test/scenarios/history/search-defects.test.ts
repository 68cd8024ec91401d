import { describe, expect, it } from 'vitest';
import { behavioursWith } from '../../../protocol/release/release.ts';
import { DEFECT_MESSAGES } from '../../../scenarios/history/defect-messages.ts';
import { loadCatalogue } from '../../../scenarios/history/runs/load-defects.ts';
import { searchDefects } from '../../../scenarios/history/search-defects.ts';

const DEFECTS = loadCatalogue();
const issuesFor = (query: string): readonly string[] =>
  searchDefects(DEFECTS, query).found.map(({ id }) => id);

describe('the search for a known defect', () => {
  it.each(DEFECT_MESSAGES)('finds the defects of the message $text in $from', ({ text, from, issues }) => {
    const line = `2024-01-01 08:00:01,300 [myid:2] - ERROR [main] ${text.replaceAll('…', '0x17')}\n\tat org.apache.zookeeper.${from}(X.java:1)`;
    expect(issuesFor(line)).toEqual(issues);
    expect(issues.filter((issue) => behavioursWith(issue).length === 0)).toEqual([]);
  });

  it.each([
    ['The current epoch is older than the last zxid', ['ZOOKEEPER-1653']],
    [
      'java.io.IOException: The current epoch, 1a, is older than the last zxid, 115964116992',
      ['ZOOKEEPER-1653'],
    ],
    ['ERROR [main] java.io.IOException: The current epoch, f, is old', ['ZOOKEEPER-1653']],
    ['OLDER THAN THE LAST', ['ZOOKEEPER-1653']],
    ['less than accepted epoch', ['ZABSIM-2']],
    ['java.io.IOException: Unreasonable length = 1860108', ['ZOOKEEPER-4306']],
    ['NullPointerException', ['ZOOKEEPER-4394', 'ZOOKEEPER-4409']],
    ['NullPointerException in syncWithLeader', ['ZOOKEEPER-4394']],
    ['atomic counter', ['curator/counted-twice']],
    ['quota root', ['ZABSIM-12']],
  ])('finds by %j', (query, issues) => {
    expect(issuesFor(query)).toEqual(issues);
  });

  it.each([
    '',
    'the',
    'java.net.ConnectException: Connection refused',
    'java.lang.NullPointerException at com.example.App.main',
    'Too many connections from /10.0.0.1 - max is 60',
    'fsync-ing the write ahead log in SyncThread:1 took 2100ms',
  ])('finds nothing by %j', (query) => {
    expect(issuesFor(query)).toEqual([]);
  });
});
