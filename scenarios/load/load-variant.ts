import type { Edit } from '../format/edits.ts';
import type { InputFiles } from '../format/ensemble-reader.ts';
import { orRefusal } from '../format/load-result.ts';
import { type LoadResult, loadScenario } from '../format/loader.ts';
import type { VariantName } from '../format/variant-name.ts';
import { variantEdits } from '../format/variants.ts';

/** Loads a variant, and then applies `edits`, such as those of flags. Never throws for a file's content. */
export const loadVariant = (
  variant: VariantName,
  files: InputFiles,
  edits: readonly Edit[] = [],
): LoadResult =>
  orRefusal(() => loadScenario(variant.scenario, files, [...variantEdits(variant, files), ...edits]));
