import { behavioursWith } from '../../../protocol/release/release.ts';
import type { KnownDefect } from '../known-defect.ts';
import { defectsOfRelease } from './load-defects.ts';

/** A defect of a release, or another behaviour in which releases differ. Only a scenario shows a harm. */
export type Trait = Pick<KnownDefect, 'id' | 'title'> & Partial<Pick<KnownDefect, 'harm' | 'onlyWith'>>;
export type Upgrade = Record<'from' | 'to', string> & Record<'repairs' | 'brings' | 'both', readonly Trait[]>;

/** A defect of the old release that strikes during the upgrade counts as one that the upgrade brings. */
export function compareReleases(defects: readonly KnownDefect[], from: string, to: string): Upgrade {
  const [before, after] = [traitsOf(defects, from), traitsOf(defects, to)];
  const lacks = (traits: readonly Trait[], one: Trait) => !traits.some(({ title }) => title === one.title);
  const harms = ({ id }: Trait): boolean => behavioursWith(id).some(({ harmsUpgrades }) => harmsUpgrades);
  const gone = before.filter((one) => lacks(after, one));
  const brings = [...gone.filter(harms), ...after.filter((one) => lacks(before, one))];
  const both = after.filter((one) => !lacks(before, one));
  return { from, to, repairs: gone.filter((one) => !harms(one)), brings, both };
}

function traitsOf(defects: readonly KnownDefect[], release: string): readonly Trait[] {
  const { present, conditional, others, unsimulated } = defectsOfRelease(defects, release);
  return [
    ...[...present, ...conditional].map(({ id, title, harm, onlyWith }) => ({ id, title, harm, onlyWith })),
    ...[...unsimulated, ...others].map(([id, title]) => ({ id, title })),
  ];
}
