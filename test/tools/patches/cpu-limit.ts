import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readdirSync, readFileSync } from 'node:fs';
import { sum } from '../../../sim/kernel/numbers.ts';

/** Linux counts CPU time in these units, whatever its kernel's tick is. */
const TICKS_PER_SECOND = 100;

/** Notes the CPU time of `root` and of its descendants, also of those that have ended since. See proc(5). */
function noteTicks(root: number, ticks: Map<number, number>): void {
  for (const pid of readdirSync('/proc').map(Number).filter(Number.isInteger)) {
    try {
      const stat = readFileSync(`/proc/${pid}/stat`, 'utf8');
      const fields = stat
        .slice(stat.lastIndexOf(')') + 2)
        .split(' ')
        .map(Number);
      if (pid === root || ticks.has(fields[1] ?? 0)) ticks.set(pid, sum(fields.slice(11, 13), Number));
    } catch {
      // The process has just ended.
    }
  }
}

/** Runs Node with these words, and interrupts it after so much CPU time. So other work does not change a score. */
export async function withCpuLimit(
  words: readonly string[],
  cwd: string,
  seconds: number,
): Promise<{ readonly status: number | null; readonly stdout: string }> {
  const child = spawn(process.execPath, words, { cwd, detached: true, stdio: ['ignore', 'pipe', 'inherit'] });
  let stdout = '';
  child.stdout.setEncoding('utf8').on('data', (text: string) => (stdout += text));
  const ticks = new Map<number, number>();
  const timer = setInterval(() => {
    noteTicks(child.pid ?? 0, ticks);
    if (sum(ticks.values(), Number) < seconds * TICKS_PER_SECOND) return;
    clearInterval(timer);
    child.kill('SIGINT');
  }, 1000);
  const [status] = (await once(child, 'close')) as [number | null];
  clearInterval(timer);
  return { status, stdout };
}
