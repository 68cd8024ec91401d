/** The exit statuses. Scripts rely on them. */
export const ExitStatus = {
  PASSED: 0,
  FAILED: 1,
  USAGE: 2,
  NOT_REPRODUCED: 3,
  INTERNAL_ERROR: 70,
  INTERRUPTED: 130,
} as const;

export type ExitStatus = (typeof ExitStatus)[keyof typeof ExitStatus];

/** The exit status for each way in which a command's result can end. */
export const STATUS_AFTER = {
  passed: ExitStatus.PASSED,
  failed: ExitStatus.FAILED,
  interrupted: ExitStatus.INTERRUPTED,
} as const;

export const EXIT_STATUS_MEANINGS: Readonly<Record<ExitStatus, string>> = {
  0: 'no promise was broken, and no expectation was missed',
  1: 'a broken promise, a missed expectation, or another negative answer, such as an unsafe change',
  2: 'wrong usage, or input or output that cannot be read or written',
  3: 'a replay did not reproduce what was recorded',
  70: 'a defect of Zabsim itself, such as a failed assertion; please report it',
  130: 'interrupted (Ctrl-C, SIGTERM, SIGHUP); the results so far are printed',
};

/** Gives the process the status of its work. Work that never ends, although nothing is left to wait for, is a bug. */
export function endWith(work: Promise<number>): void {
  process.exitCode = ExitStatus.INTERNAL_ERROR;
  void work.then((status) => (process.exitCode = status));
}
