/** Tells a deployment from other files by its text. Every command loads this module, so it imports nothing. */
export const FORMS = {
  compose: 'a Compose file',
  manifest: 'a Kubernetes manifest',
  template: 'a template of a Helm chart',
  values: 'a file of Helm values',
  resource: 'a resource of an operator',
  script: 'a start script',
} as const;

export type Form = keyof typeof FORMS;

/** A kustomization needs neither `apiVersion` nor `kind`. In Helm values, `resources` is a mapping, and no list. */
export const KUSTOMIZATION_TEXT =
  /^kind: *["']?(Kustomization|Component)\b|^(resources|bases|components|patches\w*):( *(#.*)?\r?\n){0,50} *(- |\[(?!\]))/m;

/** Undefined for a zoo.cfg, a scenario and everything else. */
export function formOf(text: string): Form | undefined {
  if (/^(ensemble|timeline|clients|duration|expect):/m.test(text)) return undefined;
  if (/^#! ?\S*(sh|env \w*sh)\b/.test(text)) return 'script';
  if (/^(- | {2}|[ {]*")?apiVersion"?:/m.test(text)) return 'manifest';
  if (/^(([ {]*")?services"?:|include:\s+- )/m.test(text)) return 'compose';
  if (/^ *(replicaCount|resourcesPreset|fullnameOverride|persistence|imageTag|enabled):/m.test(text))
    return 'values';
  if (KUSTOMIZATION_TEXT.test(text)) return 'manifest';
  // The first version of Compose has its services at the top level.
  if (/^ {1,4}image: *\S*zookeeper/m.test(text)) return 'compose';
  return /^ *((cp-)?zookeeper|image):/m.test(text) ? 'values' : undefined;
}
