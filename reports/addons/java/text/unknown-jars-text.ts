/** What the report of a round says about jars that Zabsim doesn't know. */
import { DEFAULT_CONFIG } from '../../../../protocol/config.ts';
import { flowText } from '../../../../sim/model/plan/text/flow.ts';
import { SETTING_NAMES } from '../../../../protocol/settings.ts';
import type { Round } from '../../../../scenarios/addons/java/servers/rounds.ts';
import { listed } from '../../../../sim/kernel/numbers.ts';
import { fileKey } from '../../../../sim/kernel/quantities.ts';
import { settingText } from '../../../../sim/model/plan/text/settings.ts';
import { type Finding, subjectsOf } from '../../../text/findings/finding.ts';

/** Rewords a failure that the nearest known jars don't have, so that it blames neither release. */
export function withKnownJars(finding: Finding, { knownJars, observed }: Round): Finding {
  if (knownJars === undefined || finding.kind !== 'failed') return finding;
  const { replaced, differences, error } = knownJars;
  const unknown = listed(replaced.map(({ version }) => version));
  const known = listed(replaced.map(({ nearest }) => nearest));
  // A promise's own headline names a harm, such as lost data, which would blame the new release.
  const promise = observed.result.promises.find(({ name }) => name === finding.subject);
  if (differences.includes(finding.subject))
    return {
      kind: 'failed',
      subject: finding.subject,
      covers: subjectsOf(finding).slice(1),
      place: finding.place,
      what: `ZooKeeper ${unknown} differs from ${known} in \`${finding.subject}\`: a defect or a new rule.`,
      why: [
        `The same round fails on ${unknown}, but not on ${known}. Zabsim doesn't know the rules of ${unknown}.`,
        ...(promise?.evidence ?? [finding.what]),
      ],
      next: [`Read the release notes of ${unknown}, and try more --rounds to rule out timing.`],
    };
  const text =
    error === undefined
      ? `The same round fails on ${known} too.`
      : `This may be a new rule of ${unknown}, and Zabsim couldn't rerun the round on ${known}: ${error}`;
  return { ...finding, why: [text, ...(finding.why ?? [])] };
}

/** Names the defaults that Zabsim has read from unknown jars, because they differ from those of the known release. */
export const changedDefaultsTexts = ({ changedDefaults = [] }: Round): readonly string[] =>
  changedDefaults.map(({ release, settings }) => {
    const values = SETTING_NAMES.filter((name) => name in settings).map(
      (name) => `${fileKey(name)}: ${flowText(settingText(name, { ...DEFAULT_CONFIG, ...settings }))}`,
    );
    return `ZooKeeper ${release} has new defaults, which apply unless the scenario sets them: ${listed(values)}.`;
  });
