/**
 * Node 20 and 22 have only one optimizing compiler, TurboFan, and it is dear: on Node 22 it takes two fifths of the
 * first 200 runs. Less inlining halves that, and later runs are no slower. Node 24 has the quick Maglev in between.
 */
export const COMPILER_FLAGS =
  parseInt(process.versions.node) <= 22 ? ['--max-inlined-bytecode-size-cumulative=100'] : [];
