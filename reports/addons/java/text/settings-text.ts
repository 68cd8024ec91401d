/** What reports say of the settings that only real servers run. */
import type { SettingsOfRun } from '../../../../sim/addons/java/plan/real-settings.ts';
import { groupBy } from '../../../../sim/kernel/groups.ts';
import { cutList, listed } from '../../../../sim/kernel/numbers.ts';

export const withheldTexts = ({ withheld }: Pick<SettingsOfRun, 'withheld'>): string[] =>
  [...groupBy(withheld, ({ why }) => why)].map(
    ([why, lines]) => `The real servers run without ${listed(lines.map(({ key }) => key))} (${why}).`,
  );

export const unusedTexts = ({ unused = [] }: SettingsOfRun): string[] =>
  unused.length === 0
    ? []
    : [
        `The real servers run without ${listed(unused)}, because no Java client asks for that with \`tls\` or \`sasl\`.`,
      ];

export const assumedTexts = ({ assumed }: SettingsOfRun): string[] =>
  assumed.length === 0
    ? []
    : [`Zabsim's stand-ins assume ${listed(assumed)}; the setting \`credentials\` states yours.`];

const MAX_KEYS = 4;

export const passedOnTexts = ({ passedOn }: SettingsOfRun): string[] =>
  passedOn.length === 0 ? [] : [`Only the real servers had ${cutList(passedOn, MAX_KEYS)}.`];
