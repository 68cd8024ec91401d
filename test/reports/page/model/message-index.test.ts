import { describe, expect, it } from 'vitest';
import { flightsAt } from '../../../../reports/page/model/in-flight.ts';
import { MessageIndex } from '../../../../reports/page/model/message-index.ts';
import { MESSAGE_KINDS } from '../../../../reports/page/model/message-kinds.ts';
import { compactTime } from '../../../../reports/page/model/time-scale.ts';
import { recordedRun, request } from '../../../support/reports/recorded-run.ts';

const run = recordedRun(request('first'));
const { messages } = run;
const scale = compactTime(run);
const index = new MessageIndex(run, scale);
const WIDTH = 1000;

const kindsOf = (shown: readonly number[]): readonly string[] =>
  shown.map((message) => MESSAGE_KINDS[messages.kind[message] ?? 0] ?? '?');

describe('the messages on the timeline', () => {
  it('include every vote and every synchronization, however much is visible', () => {
    const isRare = (kind: string): boolean => kind === 'votes' || kind === 'sync';
    const all = kindsOf([...messages.sentAt.keys()]).filter(isRare);
    expect(kindsOf(index.visible(0, run.end, scale.length / WIDTH)).filter(isRare)).toHaveLength(all.length);
  });

  it('are thinned out if they would cover one another', () => {
    const shown = index.visible(0, run.end, scale.length / WIDTH);
    expect(shown.length).toBeLessThan(messages.sentAt.length / 2);
  });

  it('are complete in a short stretch of time', () => {
    const [from, to] = [5_000_000, 5_005_000];
    const sentThen = [...messages.sentAt.keys()].filter((message) => {
      const at = messages.sentAt[message] ?? 0;
      return at >= from && at < to;
    });
    expect(index.visible(from, to, scale.length / WIDTH)).toEqual(expect.arrayContaining(sentThen));
  });
});

describe('the messages on their way', () => {
  it('are those that were sent before a moment and arrive after it', () => {
    const at = (messages.sentAt.find((sentAt) => sentAt > 5_000_000) ?? 0) + 1;
    const expected = [...messages.sentAt.keys()].filter(
      (message) => (messages.sentAt[message] ?? 0) <= at && !((messages.endedAt[message] ?? NaN) < at),
    );
    expect(expected.length).toBeGreaterThan(0);
    expect(index.inFlight(at)).toEqual(expected);
  });

  it('advance from their sender to their receiver', () => {
    const message = messages.sentAt.findIndex((at) => at > 5_000_000);
    const [sentAt = 0, endedAt = 0] = [messages.sentAt[message], messages.endedAt[message]];
    const progress = [sentAt, (sentAt + endedAt) / 2, endedAt].map(
      (time) => flightsAt(run, [message], time)[0]?.progress,
    );
    expect(progress).toEqual([0, 0.5, 1]);
  });
});
