/** The number of seeds of a test that repeats one behaviour. The nightly workflow sets ALL_SEEDS. */
export const seedCount = ({ always, nightly }: Readonly<Record<'always' | 'nightly', number>>): number =>
  process.env.ALL_SEEDS === '1' ? nightly : always;
