import type { Premise } from './premise.ts';
import type { VersionRange } from './versions.ts';

/**
 * A difference between some releases of ZooKeeper and the repaired model, which is the default release without its
 * known defects. The protocol checks each behaviour where it makes the difference. A comment there explains it.
 */
export interface Behaviour extends DefectFacts {
  /** The ZooKeeper issue, or else the CVE, or else `ZABSIM-N` for a defect that was found with Zabsim. */
  readonly issue: string;
  /** A description for users. */
  readonly does: string;
  /** The releases with this behaviour. */
  readonly in: readonly VersionRange[];
  /** The setting, such as a Java system property, without which these releases do not behave so. */
  readonly onlyWith?: string;
  /** It harms those who upgrade to the next releases, so these are no remedy. */
  readonly harmsUpgrades?: true;
}

/**
 * `delay`: something takes longer. `standstill`: servers may never find each other. `refusal`: a server does not start.
 * `answers`: clients get wrong answers or events, or none, while the servers agree on their data.
 */
export type Reach = 'delay' | 'standstill' | 'refusal' | 'answers';

/** These facts hold for a whole issue. If an issue has several behaviours, the first one states them. */
export interface DefectFacts {
  /** The worst that it can do. Without this limit, it may also damage the data. */
  readonly reach?: Reach;
  /** It nearly always leaves the data right, so it explains no later failure of the same run. */
  readonly hasNoConsequences?: true;
  /** It does its harm only together with these other defects. Whoever names the issue gets them too. */
  readonly needs?: readonly string[];
  /** Another issue of ZooKeeper that reports the same defect. */
  readonly alsoReportedAs?: string;
  /** The CVE under which Apache has published it, if that is not its `issue`. */
  readonly advisory?: string;
  /** A release with one of these defects suffers the same harm in the scenario of this one. */
  readonly sameHarmAs?: readonly string[];
  /** The releases on which the scenario ends otherwise than it states. Without `promise`, it shows nothing there. */
  readonly otherwise?: {
    readonly in: VersionRange;
    readonly harm: 'dataLost' | 'wrongAnswer' | 'serviceDown' | 'none' | 'unknown';
    readonly promise?: string;
  };
  /** What helps without an upgrade. It follows from the cause. Tests try only those in ways-out.ts. */
  readonly workaround?: string;
  /** Only a run that has this gets the workaround. Missing if that fits whenever the defect strikes. */
  readonly premise?: Premise;
  /** The defect is in the Java client, so an upgrade of the servers does not remove it. */
  readonly isOfClients?: true;
}
