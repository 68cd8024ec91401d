/** Gives trials the scenario of a `zabsim run` command. Their edits take the same way as `--vary` and `--release`. */
import type { RunResult } from '../../sim/model/trace/result.ts';
import type { TrialEdit } from '../../sim/model/trace/trial.ts';
import { documentOf, type TrialInput, unlessRefused } from '../explain/experiments/input.ts';
import { IN_TOKEN } from '../format/edits.ts';
import type { InputFiles } from '../format/ensemble-reader.ts';
import { namedPath } from '../format/library.ts';
import { variantEdits } from '../format/variants.ts';
import { loadOneSource, type PlanSource } from './sources.ts';

/** The input of the command that reproduces this run. A run without a document, such as one of `--swarm`, has none. */
export function inputOfRun(
  run: Pick<RunResult, 'scenario' | 'config' | 'release' | 'ownRelease'>,
  files: InputFiles,
): TrialInput | undefined {
  const { scenario, config } = run;
  const release = run.release === run.ownRelease ? undefined : run.release;
  const sourceWith = (edit: TrialEdit): PlanSource | undefined =>
    unlessRefused(() =>
      loadOneSource(scenario, { files, config, vary: edit.vary, release: edit.release ?? release }),
    );
  const source = sourceWith({ vary: [] });
  const document = source && unlessRefused(() => documentIn(source, files));
  const base = {
    scenario,
    ...(config !== undefined && { config }),
    ...(release !== undefined && { release }),
  };
  return document && { base, document, load: (edit) => sourceWith(edit)?.planOf('').plan };
}

function documentIn({ variant, token }: PlanSource, files: InputFiles): TrialInput['document'] | undefined {
  if (variant === undefined) return documentOf({ path: IN_TOKEN, text: token?.text ?? '' }, files);
  const path = namedPath(variant.scenario, files) ?? variant.scenario;
  const file = files.read(path);
  return file.ok ? documentOf({ path, text: file.text }, files, variantEdits(variant, files)) : undefined;
}
