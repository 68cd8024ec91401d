import type { Strike } from './strikes.ts';

/** Maps the JSON key of each kind of fault that a campaign adds to the words that its text report uses. */
export const ADDED_KINDS: Readonly<Record<string, string>> = {
  crash: 'crashed servers',
  powerCut: 'power cuts',
  pause: 'paused servers',
  isolate: 'isolated servers',
  slowDisk: 'slow disks',
  stallDisk: 'stalled disks',
  link: 'slow links',
  hold: 'held packets',
  crashClient: 'crashed clients',
  pauseClient: 'paused clients',
  isolateClient: 'isolated clients',
  disconnect: 'broken connections',
  expire: 'expired sessions',
  stretch: 'stretched work',
  partition: 'partitions',
  bridge: 'bridges',
  loss: 'lossy links',
  siteLoss: 'lost sites',
};

/** Returns a count of 1 for each kind of added fault that took effect in one run. */
export const addedKindsIn = (strikes: readonly Strike[]): Readonly<Record<string, number>> =>
  Object.fromEntries(strikes.filter(({ isAdded }) => isAdded).map((strike) => [kindOf(strike), 1]));

function kindOf({ fault, isOfServer }: Strike): string {
  if (fault.kind === 'link' && fault.loss !== undefined) return 'loss';
  if (fault.kind === 'crash' && fault.target[0]?.kind === 'site') return 'siteLoss';
  if (fault.kind === 'crash' && fault.power === 'lost') return 'powerCut';
  const ofClient = `${fault.kind}Client`;
  return !isOfServer && ofClient in ADDED_KINDS ? ofClient : fault.kind;
}
