import { setImmediate } from 'node:timers/promises';
import { forgetWarnings } from '../../../reports/api/warnings.ts';

/** The warnings that the process emits during the work. */
export async function warningsOf(work: () => unknown): Promise<readonly string[]> {
  const messages: string[] = [];
  const listener = ({ message }: Error): void => void messages.push(message);
  forgetWarnings();
  await setImmediate();
  process.on('warning', listener);
  try {
    await work();
    await setImmediate();
  } finally {
    process.off('warning', listener);
  }
  return messages;
}
