/**
 * The catalogue of faults: everything that scenario files, the simulation, reports and the fuzzer need to know about
 * each kind of fault. What a fault does is in `sim/world/faults/`. The types of plans follow from the catalogue, see
 * `fault-plan.ts`.
 */
import { CALL_FAULTS } from './call-faults.ts';
import { CLIENT_FAULTS } from './client-faults.ts';
import { CLOCK_FAULTS } from './clock-faults.ts';
import { DATA_FAULTS } from './data-faults.ts';
import { DISK_FAULTS } from './disk-faults.ts';
import { NETWORK_FAULTS } from './network-faults.ts';
import { PROCESS_FAULTS } from './process-faults.ts';
import { AS_SIMULATED, defineFault, type FaultDefinition } from './fault-definition.ts';
import { withDefault } from './parameters.ts';

const CATALOGUE = {
  ...PROCESS_FAULTS,
  ...NETWORK_FAULTS,
  ...DISK_FAULTS,
  ...CALL_FAULTS,
  ...DATA_FAULTS,
  ...CLOCK_FAULTS,
  ...CLIENT_FAULTS,
  heal: defineFault({
    description: 'Ends every fault that lasts, except pauses.',
    real: AS_SIMULATED,
    cause: undefined,
    clause: () => 'all lasting faults but pauses ended',
    targetKind: 'everything',
    actsOn: 'everything',
    effect: 'repairs',
    lasts: 'never',
    harm: 'none',
    stopsServers: false,
    weight: 1,
    draw: () => ({}),
    example: { fault: 'all', with: ['at: 2s, isolate: zk1'] },
  }),
  healOnly: defineFault({
    description:
      'Ends the faults of these servers, starts them, and keeps later faults away from them. The others keep theirs.',
    real: AS_SIMULATED,
    cause: undefined,
    clause: (who) => `only ${who} got rid of all faults`,
    targetKind: 'servers',
    actsOn: 'everything',
    effect: 'repairs',
    lasts: 'never',
    harm: 'none',
    stopsServers: false,
    parameters: {
      endsEarly: withDefault('flag', false, 'The fault phase ends as soon as `majority-serves` is decided.'),
    },
    weight: {
      never: 'It needs a quorum that no fault has damaged for good, so only `lastingFaults` adds it.',
    },
    draw: ({ servers }) => ({ target: servers(), endsEarly: false }),
    example: { fault: '[zk1, zk2, zk4]', with: ['at: 2s, isolate: zk1'], parameters: { endsEarly: 'true' } },
  }),
};

export type FaultCatalogue = typeof CATALOGUE;
export type FaultKind = keyof FaultCatalogue;
export type ProcessFaultKind = keyof typeof PROCESS_FAULTS;
export type NetworkFaultKind = keyof typeof NETWORK_FAULTS;
export type DiskFaultKind = keyof typeof DISK_FAULTS;
export type CallFaultKind = keyof typeof CALL_FAULTS;
export type DataFaultKind = keyof typeof DATA_FAULTS;
export type ClockFaultKind = keyof typeof CLOCK_FAULTS;
export type ClientFaultKind = keyof typeof CLIENT_FAULTS;

export const FAULT_KINDS = Object.keys(CATALOGUE) as readonly FaultKind[];

export const definitionOf = (kind: FaultKind): FaultDefinition => CATALOGUE[kind];

/** The kinds of faults that work in any simulated run. The others need real servers, or the user's client code. */
export const SIMULATED_KINDS = FAULT_KINDS.filter(
  (kind) => !['calls', 'code'].includes(definitionOf(kind).actsOn),
);

/** Whether faults of this kind have the parameter, which is named as in a plan. */
export const hasParameter = (kind: FaultKind, name: string): boolean =>
  definitionOf(kind).parameters?.[name] !== undefined;
