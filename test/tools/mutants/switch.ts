export const NO_MUTANT = -1;

/** The instrumented copy of protocol/ reads and writes this. The real protocol/ never imports it. */
export const mutation = {
  /** The position in the catalogue of the mutant that is switched on. */
  active: NO_MUTANT,
  /** Set when the changed statement is executed. */
  isReached: false,
  /** A mutant cannot add a field to a class. To remember something about an object, it adds the object here. */
  marks: new WeakSet<object>(),
};
