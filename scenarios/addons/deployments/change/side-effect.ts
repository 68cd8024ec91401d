/** Something that a change does, and that its runs don't show. */
export interface SideEffect {
  /** Whole sentences: what changes, and what keeps the old behaviour. */
  readonly text: string;
  /** What the files cannot tell, if something stops working. The change is then not called safe. */
  readonly question?: string | undefined;
  /** It does not hold for Kafka's distribution of ZooKeeper. */
  readonly isOfApacheJars?: true;
}
