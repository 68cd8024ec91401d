/** The message for a user who asks the simulator to show a defect that only real servers have. */
export const onlyRealText = (issue: string): string =>
  `Only real servers show ${issue}: the simulator does not have this defect, so its scenario needs --real. \`npx zabsim history ${issue}\` tells more.`;
