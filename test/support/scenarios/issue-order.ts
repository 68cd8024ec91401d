/** ZooKeeper's issues come before Zabsim's, each in the order of their numbers. */
export const byIssue = (a: string, b: string): number =>
  Number(a.startsWith('ZABSIM')) - Number(b.startsWith('ZABSIM')) || numberOf(a) - numberOf(b);
const numberOf = (issue: string): number => Number(/\d+/.exec(issue)?.[0]);
