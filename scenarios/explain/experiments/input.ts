/** The user's scenario as trials see it: a document to choose edits from, and the loader that applies them. */
import type { RunPlan } from '../../../sim/model/plan/plan.ts';
import type { TrialBase, TrialEdit } from '../../../sim/model/trace/trial.ts';
import { readDocument } from '../../format/bases.ts';
import { type Edit, editDocument, overrideEdits } from '../../format/edits.ts';
import type { InputFiles } from '../../format/ensemble-reader.ts';
import { orRefusal } from '../../format/load-result.ts';
import { loadText } from '../../format/loader.ts';
import { writeScenario } from '../../format/scenario.ts';
import { variantEdits } from '../../format/variants.ts';
import type { YamlSource } from '../../format/yaml/yaml-source.ts';
import { BadInput, UsageError } from '../../io/errors.ts';
import { NO_FILES } from '../../io/files.ts';

export interface TrialInput {
  readonly base: TrialBase;
  /** The scenario with its bases and its variant. The keys of an edit refer to this document. */
  readonly document: YamlSource;
  /** The plan that `base` runs with this edit, or undefined if the loader refuses the edit. */
  load(edit: TrialEdit): RunPlan | undefined;
}

export const NO_EDIT: TrialEdit = { vary: [] };

/** The result of `load`, or undefined if that rejects the user's input. */
export function unlessRefused<Loaded>(load: () => Loaded): Loaded | undefined {
  try {
    return load();
  } catch (error) {
    if (error instanceof BadInput || error instanceof UsageError) return undefined;
    throw error;
  }
}

export function documentOf(
  { path, text }: { readonly path: string; readonly text: string },
  files: InputFiles,
  edits: readonly Edit[] = [],
): YamlSource {
  const edited = editDocument(readDocument(path, text, files).source, edits);
  if (Array.isArray(edited)) throw new BadInput(edited);
  return edited;
}

/** The input for a scenario that has no file yet, as in the viewer. Its trials apply once it's saved as `path`. */
export function inputOfText(path: string, text: string): TrialInput | undefined {
  const load = ({ vary, release }: TrialEdit): RunPlan | undefined => {
    const edits = (): Edit[] => [
      ...variantEdits({ scenario: path, choices: vary }, NO_FILES),
      ...overrideEdits({ release }),
    ];
    const loaded = orRefusal(() => loadText(path, text, NO_FILES, edits()));
    return loaded.ok ? loaded.plan : undefined;
  };
  return unlessRefused(() => ({
    base: { scenario: path, isUnsaved: true },
    document: documentOf({ path, text }, NO_FILES),
    load,
  }));
}

/** Whether the input still gives the plan that ran. It doesn't if the file was edited meanwhile, for example. */
export function isInputOf(input: TrialInput, plan: RunPlan): boolean {
  const textOf = (one: RunPlan): string => writeScenario({ ...one, recorded: undefined, real: undefined });
  const loaded = input.load(NO_EDIT);
  return loaded !== undefined && textOf(loaded) === textOf(plan);
}
