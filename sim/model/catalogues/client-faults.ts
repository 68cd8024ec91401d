/** The faults of clients and their sessions in the catalogue of faults, `fault-kinds.ts`. */
import { AS_SIMULATED, defineFault } from './fault-definition.ts';
import { optional, required, withDefault } from './parameters.ts';

export const CLIENT_FAULTS = {
  flood: defineFault({
    description: 'One machine opens many connections to each target.',
    real: AS_SIMULATED,
    cause: 'flood',
    targetKind: 'runningServers',
    actsOn: 'clients',
    effect: 'alters',
    lasts: 'always',
    harm: 'none',
    stopsServers: false,
    parameters: {
      connections: required('count'),
      port: withDefault(['client', 'quorum', 'election'], 'client'),
      sessions: withDefault('flag', false, 'Each connection asks for a session.'),
    },
    weight: 1,
    draw: ({ random }) =>
      ({
        target: [{ kind: 'anyServer' }],
        connections: random.int(5, 90),
        sessions: random.chance(0.5),
        port: random.chance(0.8) ? 'client' : 'election',
      }) as const,
    example: {
      fault: 'zk1, connections: 2',
      parameters: { connections: '70', port: 'election', sessions: 'true' },
    },
  }),
  expire: defineFault({
    description: 'Another process takes over the client’s session and closes it.',
    real: AS_SIMULATED,
    cause: 'sessionTakenOver',
    targetKind: 'clients',
    actsOn: 'clients',
    effect: 'alters',
    lasts: 'never',
    harm: 'none',
    stopsServers: false,
    parameters: {
      password: optional(['wrong'], 'The other process guesses the password, and servers must refuse it.'),
    },
    weight: 2,
    draw: ({ random, client }) => ({
      target: client(),
      ...(random.chance(0.2) && { password: 'wrong' as const }),
    }),
    example: { fault: 'app', parameters: { password: 'wrong' } },
  }),
  stretch: defineFault({
    description:
      'The work of your code in a critical section takes longer: its next wait lasts until the fault ends.',
    real: AS_SIMULATED,
    cause: undefined,
    clause: (who) => `the work of ${who} was stretched`,
    targetKind: 'clients',
    actsOn: 'code',
    effect: 'slows',
    lasts: 'always',
    harm: 'none',
    stopsServers: false,
    parameters: {
      section: withDefault('text', '*', 'The name of the section, or a pattern.'),
      workMs: withDefault(
        'time',
        0,
        'How long the work usually takes. An earlier wait is only one of its steps.',
      ),
      endsWith: withDefault(
        ['wait', 'report', 'request'],
        'wait',
        'The last thing that the work usually does.',
      ),
      busyMs: optional('timeAboveZero', 'Instead, the code is blocked for this time whenever it enters.'),
    },
    weight: { never: "Only users' code has sections, so only the searches around it add this fault." },
    draw: ({ client }) => ({ target: client(), section: '*', workMs: 0, endsWith: 'wait' }) as const,
    example: { fault: 'app' },
  }),
  updateServerList: defineFault({
    description:
      'The client gets another connect string. It keeps its session, and leaves a server that is not listed.',
    real: AS_SIMULATED,
    cause: 'serverList',
    targetKind: 'clients',
    actsOn: 'clients',
    effect: 'alters',
    lasts: 'never',
    harm: 'none',
    stopsServers: false,
    parameters: {
      servers: required('members', 'The new connect string, which the client keeps after a restart.'),
    },
    weight: 1,
    draw: ({ client, connectString }) => ({ target: client(), servers: connectString() }),
    example: { fault: 'app, servers: [zk4]', parameters: { servers: '[zk2]' } },
  }),
};
