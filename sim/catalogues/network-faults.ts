/** The faults of the network in the catalogue of faults, `fault-kinds.ts`. */
import { AS_SIMULATED, type Definition } from './fault-definition.ts';
import { change, required, withDefault } from './parameters.ts';

const oneWay = withDefault(
  'flag',
  false,
  'Only the direction from the first side to the second is affected.',
);
const port = withDefault(['election', 'quorum', 'client', 'all'], 'all');

export const NETWORK_FAULTS = {
  partition: {
    description: 'Nothing passes between groups. With `oneWay` only what the first group sends is stopped.',
    real: AS_SIMULATED,
    cause: 'partition',
    targetKind: 'groups',
    lasts: 'always',
    harm: 'disables',
    parameters: { oneWay: withDefault('flag', false) },
  },
  bridge: {
    description:
      'The other servers fall into two halves that cannot reach each other; the target reaches both.',
    real: AS_SIMULATED,
    cause: 'partition',
    targetKind: 'servers',
    lasts: 'always',
    harm: 'disables',
  },
  ring: {
    description: 'In the order of their numbers, each target hears only the one before and the one after it.',
    real: AS_SIMULATED,
    cause: 'partition',
    targetKind: 'servers',
    lasts: 'always',
    harm: 'disables',
  },
  isolate: {
    description: 'Each target is cut off from every other server and client.',
    real: AS_SIMULATED,
    cause: 'isolate',
    targetKind: 'processes',
    lasts: 'always',
    harm: 'disables',
  },
  flap: {
    description: 'Links are cut and restored in turn.',
    real: AS_SIMULATED,
    cause: 'partition',
    targetKind: 'links',
    lasts: 'always',
    harm: 'disables',
    parameters: { downMs: required('timeAboveZero'), upMs: required('timeAboveZero') },
  },
  hold: {
    description: 'Packets on these links are held back and arrive all at once when the fault ends.',
    real: AS_SIMULATED,
    cause: 'heldPackets',
    targetKind: 'links',
    lasts: 'always',
    harm: 'disables',
    parameters: { oneWay },
  },
  release: {
    description: 'Ends a `hold` of these links.',
    real: AS_SIMULATED,
    cause: undefined,
    targetKind: 'links',
    needsEarlier: 'hold',
  },
  clog: {
    description: 'Holds every link from and to each target.',
    real: AS_SIMULATED,
    cause: 'heldPackets',
    targetKind: 'processes',
    lasts: 'always',
    harm: 'disables',
  },
  swizzle: {
    description: 'Clogs the targets one by one and, when it ends, frees them in another order.',
    real: AS_SIMULATED,
    cause: 'heldPackets',
    targetKind: 'processes',
    lasts: 'always',
    harm: 'disables',
    parameters: { withinMs: required('time', 'The time between the first target and the last.') },
  },
  link: {
    description: 'Changes the quality of links. What is absent stays as it was.',
    real: AS_SIMULATED,
    cause: 'slowLink',
    targetKind: 'links',
    lasts: 'always',
    parameters: {
      oneWay,
      latency: change('distribution', 'The time of a packet, one way.'),
      jitter: change('distribution', 'Drawn for each segment and added to its latency.'),
      loss: change('share', 'Share of transmissions that are lost and sent again.'),
      bursts: change('bursts'),
      bandwidth: change('rate', 'The rate of the link, which its connections share.'),
    },
  },
  disconnect: {
    description:
      'Resets the connections between two sides. The side that gets no reset keeps a half-open connection.',
    real: AS_SIMULATED,
    cause: 'brokenConnection',
    targetKind: 'links',
    lasts: 'sometimes',
    parameters: { told: withDefault(['both', 'first', 'nobody'], 'both', 'Who gets a reset.') },
  },
  refuse: {
    description: 'New connections to the target are refused.',
    real: AS_SIMULATED,
    cause: 'closedPort',
    targetKind: 'processes',
    lasts: 'always',
    harm: 'disables',
    parameters: { port },
  },
  fullBacklog: {
    description: 'New connections to the target get no answer, as from a full backlog.',
    real: AS_SIMULATED,
    cause: 'closedPort',
    targetKind: 'processes',
    lasts: 'always',
    harm: 'disables',
    parameters: { port },
  },
} as const satisfies Record<string, Definition>;
