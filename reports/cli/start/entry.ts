import { STOP_SIGNALS } from '../../../scenarios/io/signals.ts';
import { nodeDeps } from '../node-deps.ts';
import { runCommandLine } from '../program.ts';

export const main = (): Promise<number> => runCommandLine(nodeDeps(STOP_SIGNALS), process.argv.slice(2));

export async function checkForJunit(): Promise<void> {
  const [folder = '', ...words] = process.argv.slice(2);
  await (await import('../junit/engine.ts')).serveJar(folder, words);
}

export async function serveCampaignJobs(): Promise<void> {
  const { serveCampaign } = await import('../../../scenarios/apps/campaigns/serve.ts');
  await serveCampaign((await import('../../text/around-evidence.ts')).describeFailure);
}
