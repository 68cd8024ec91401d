/** Says what the kustomizations among the files of a command can change. */
import type { Platform } from './container.ts';
import { KEEPS_PODS, KUSTOMIZATION, unknownKeys } from './known.ts';
import { isKind } from './objects.ts';
import type { Value } from './value.ts';

export function readKustomizations(
  objects: readonly Value[],
): Pick<Platform, 'merged' | 'keepsPods'> & { readonly namespace: string | undefined } {
  const all = objects.filter((one) => ['Kustomization', 'Component', ''].some((kind) => isKind(one, kind)));
  const [first, ...others] = all.flatMap((one) => one.get('namespace').items);
  const rivals = others.filter(({ text }) => text !== first?.text);
  return {
    namespace: rivals.length === 0 ? first?.text : undefined,
    merged: [
      ...all.flatMap((one) => unknownKeys(one, KUSTOMIZATION)),
      ...rivals.map(({ at }) => ({ text: 'which `namespace` counts', at })),
    ],
    keepsPods: all.every((one) => unknownKeys(one, KEEPS_PODS).length === 0),
  };
}
