import { defectNames } from '../../../scenarios/format/library.ts';
import { PROFILE, type Profile, type ProfileName } from '../../../scenarios/fuzz/generator/profiles.ts';
import { byIssue } from '../../support/scenarios/issue-order.ts';

/** How the fuzzer looks for a known defect, and how long other tools needed to find it. */
export interface DetectionTarget {
  readonly issue: string;
  readonly profile: ProfileName;
  /** The best published results, and those of a random search: executions until the defect was found, unless stated. */
  readonly published?: string;
  /** It needs a special set-up: a name service whose names come and go, or change their addresses. */
  readonly isNeverDrawn?: true;
}

/**
 * Each of these defects has the built-in profile for the component or feature in which it lies.
 * Sources of published results: SAMC (OSDI '14, table 2), FlyMC (EuroSys '19, table 1), MET (random traces of a
 * specification), Remix and SandTable (states).
 */
const SPECIAL_TARGETS: readonly DetectionTarget[] = [
  {
    issue: 'ZOOKEEPER-335',
    profile: 'elections',
    published: 'SAMC 117, FlyMC 130; random 1,057',
  },
  { issue: 'ZOOKEEPER-710', profile: 'sessions' },
  {
    issue: 'ZOOKEEPER-790',
    profile: 'elections',
    published: 'SAMC 7, FlyMC 12; random 225 and 50',
  },
  { issue: 'ZOOKEEPER-1154', profile: 'recovery' },
  { issue: 'ZOOKEEPER-1208', profile: 'sessions' },
  { issue: 'ZOOKEEPER-1294', profile: 'elections', published: 'SAMC 576, FlyMC 13; random 200' },
  { issue: 'ZOOKEEPER-1366', profile: 'clocks' },
  { issue: 'ZOOKEEPER-1412', profile: 'sessions' },
  {
    issue: 'ZOOKEEPER-1419',
    profile: 'elections',
    published: 'SAMC 100, FlyMC 13; random 2,514 and 60; SandTable 7.6 M states',
  },
  { issue: 'ZOOKEEPER-1427', profile: 'disk' },
  { issue: 'ZOOKEEPER-1496', profile: 'sessions' },
  { issue: 'ZOOKEEPER-1506', profile: 'elections', isNeverDrawn: true },
  { issue: 'ZOOKEEPER-1653', profile: 'recovery', published: 'SAMC 11; random 3,756' },
  { issue: 'ZOOKEEPER-1667', profile: 'sessions' },
  { issue: 'ZOOKEEPER-1675', profile: 'elections', published: 'open; Jepsen saw it' },
  { issue: 'ZOOKEEPER-2164', profile: 'elections' },
  { issue: 'ZOOKEEPER-2332', profile: 'disk' },
  { issue: 'ZOOKEEPER-2832', profile: 'recovery' },
  { issue: 'ZOOKEEPER-2845', profile: 'recovery', published: 'MET 77 random traces (mean)' },
  { issue: 'ZOOKEEPER-2846', profile: 'recovery' },
  { issue: 'ZOOKEEPER-2872', profile: 'disk' },
  { issue: 'ZOOKEEPER-2886', profile: 'sessions' },
  { issue: 'ZOOKEEPER-3056', profile: 'recovery' },
  { issue: 'ZOOKEEPER-3253', profile: 'sessions' },
  { issue: 'ZOOKEEPER-3320', profile: 'elections', isNeverDrawn: true },
  { issue: 'ZOOKEEPER-3829', profile: 'reconfig' },
  { issue: 'ZOOKEEPER-3911', profile: 'recovery', published: 'MET 198 random traces (mean)' },
  { issue: 'ZOOKEEPER-3991', profile: 'elections', isNeverDrawn: true },
  { issue: 'ZOOKEEPER-4269', profile: 'recovery' },
  { issue: 'ZOOKEEPER-4306', profile: 'features' },
  { issue: 'ZOOKEEPER-4394', profile: 'recovery', published: 'Remix 14,264 states' },
  { issue: 'ZOOKEEPER-4466', profile: 'sessions' },
  { issue: 'ZOOKEEPER-4541', profile: 'recovery', published: 'Remix 73,293 states (as 4712)' },
  {
    issue: 'ZOOKEEPER-4643',
    profile: 'recovery',
    published: 'Remix 208,018 states; MET 535,250 states',
  },
  { issue: 'ZOOKEEPER-4646', profile: 'recovery' },
  { issue: 'ZOOKEEPER-4685', profile: 'recovery' },
  { issue: 'ZOOKEEPER-4712', profile: 'recovery', published: 'Remix 73,293 states' },
  { issue: 'ZOOKEEPER-4728', profile: 'elections', isNeverDrawn: true },
  { issue: 'ZOOKEEPER-4799', profile: 'sessions' },
  { issue: 'ZOOKEEPER-4837', profile: 'recovery', published: 'open; T2C found it' },
  { issue: 'ZOOKEEPER-4925', profile: 'recovery' },
  { issue: 'ZABSIM-1', profile: 'recovery' },
  { issue: 'ZABSIM-2', profile: 'elections' },
  { issue: 'ZABSIM-3', profile: 'disk' },
  { issue: 'ZABSIM-4', profile: 'disk' },
  { issue: 'ZABSIM-5', profile: 'sessions' },
  { issue: 'ZABSIM-6', profile: 'sessions' },
  { issue: 'ZABSIM-7', profile: 'recovery' },
  { issue: 'ZABSIM-8', profile: 'sessions' },
  { issue: 'ZABSIM-9', profile: 'disk' },
  { issue: 'ZABSIM-10', profile: 'recovery' },
  { issue: 'ZABSIM-11', profile: 'sessions' },
  { issue: 'ZABSIM-12', profile: 'features' },
  { issue: 'ZABSIM-13', profile: 'recovery' },
  { issue: 'ZABSIM-14', profile: 'reconfig' },
  { issue: 'ZABSIM-15', profile: 'reconfig' },
  { issue: 'ZABSIM-16', profile: 'reconfig' },
  { issue: 'ZABSIM-17', profile: 'reconfig' },
  { issue: 'ZABSIM-18', profile: 'reconfig' },
  { issue: 'ZABSIM-19', profile: 'reconfig' },
  { issue: 'ZABSIM-20', profile: 'reconfig' },
  { issue: 'ZABSIM-24', profile: 'disk' },
  { issue: 'ZABSIM-25', profile: 'features' },
  { issue: 'ZABSIM-26', profile: 'reconfig' },
  { issue: 'ZABSIM-27', profile: 'features' },
  { issue: 'ZABSIM-28', profile: 'disk' },
  { issue: 'ZABSIM-29', profile: 'sessions' },
  { issue: 'ZABSIM-30', profile: 'disk' },
  { issue: 'ZABSIM-32', profile: 'reconfig' },
  { issue: 'ZABSIM-33', profile: 'recovery' },
  { issue: 'ZABSIM-34', profile: 'features' },
];

/** The fuzzer looks for each other defect with the default profile, so a new defect needs no entry. */
export const DETECTION_TARGETS: readonly DetectionTarget[] = defectNames()
  .toSorted(byIssue)
  .map((issue) => SPECIAL_TARGETS.find((target) => target.issue === issue) ?? { issue, profile: 'default' });

/** `3911` is ZOOKEEPER-3911. */
export const issueNamed = (name: string): string => (/^\d+$/.test(name) ? `ZOOKEEPER-${name}` : name);

export const profileOf = ({ profile }: DetectionTarget): Profile => PROFILE[profile];
