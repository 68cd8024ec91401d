import type { EngineClient } from '../engine/engine-client.ts';
import { isPlayground } from '../model/playground.ts';
import type { RecordedRun } from '../model/recorded-run.ts';
import { fileNameOf } from '../run-request.ts';

/**
 * Downloads the reader's own text, which is `draft` if that has no run yet. Any other scenario is written out, with the
 * seed of its failure.
 */
export async function saveScenario(
  engine: EngineClient,
  { request, result }: RecordedRun,
  draft: string | undefined,
): Promise<void> {
  const { text, isRecording } = await engine.call('shownText', [request]);
  const isWritten = request.text !== undefined && !isPlayground(request) && !/^generated: true/m.test(text);
  const own = draft ?? (request.isEdited || (isWritten && !isRecording) ? text : undefined);
  const name = fileNameOf(request);
  if (own !== undefined) download(name, await engine.call('savedText', [request.scenario, own]));
  else if (result !== undefined) download(name, await engine.call('scenarioFile', [request, result]));
}

function download(name: string, yaml: string): void {
  const link = document.createElement('a');
  link.href = URL.createObjectURL(new Blob([yaml], { type: 'application/yaml' }));
  link.download = name;
  link.click();
  URL.revokeObjectURL(link.href);
}
