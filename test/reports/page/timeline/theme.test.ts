import { describe, expect, it } from 'vitest';
import { DARK, LIGHT, type Theme } from '../../../../reports/page/timeline/theme.ts';

/** WCAG 2: relative luminance and contrast. */
function luminance(colour: string): number {
  const [red = 0, green = 0, blue = 0] = [1, 3, 5]
    .map((start) => parseInt(colour.slice(start, start + 2), 16) / 255)
    .map((share) => (share <= 0.04045 ? share / 12.92 : ((share + 0.055) / 1.055) ** 2.4));
  return 0.2126 * red + 0.7152 * green + 0.0722 * blue;
}

function contrast(one: string, other: string): number {
  const [dark = 0, light = 0] = [luminance(one), luminance(other)].toSorted((a, b) => a - b);
  return (light + 0.05) / (dark + 0.05);
}

const textOn = (theme: Theme): readonly (readonly [text: string, background: string])[] => [
  ...[theme.background, theme.panel, theme.selected].flatMap((background) =>
    [theme.text, theme.secondary, theme.bad, theme.fault].map((text) => [text, background] as const),
  ),
  [theme.leaderText, theme.leader],
  [theme.followerText, theme.follower],
  [theme.lookingText, theme.looking],
  [theme.background, theme.bad],
];

describe.each([
  ['light', LIGHT],
  ['dark', DARK],
])('in the %s theme', (_, theme) => {
  it.each(textOn(theme))('text of the colour %s can be read on %s', (text, background) => {
    expect(contrast(text, background)).toBeGreaterThanOrEqual(4.5);
  });

  it('the leader is the most conspicuous server', () => {
    const [leader = 0, ...others] = [theme.leader, theme.follower, theme.looking].map((role) =>
      contrast(role, theme.background),
    );
    expect(leader).toBeGreaterThan(3 * Math.max(...others));
  });
});
