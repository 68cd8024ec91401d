/** Threads of a real server: those of a deadlock, one that an exception has ended, or all of a server that is stuck. */
export interface JavaEvidence {
  readonly kind: 'deadlock' | 'uncaught' | 'stuck';
  readonly server: string;
  readonly atMs: number;
  /** `state` says what the thread does, and `holds` has its monitors. `stack` begins with the innermost frame. */
  readonly threads: readonly {
    readonly name: string;
    readonly state: string;
    readonly holds: readonly string[];
    readonly stack: readonly string[];
  }[];
}
