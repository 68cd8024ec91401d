import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { annotations, jobSummary, type JobReport } from '../../../reports/formats/github.ts';
import { githubReporter } from '../../../reports/formats/github-reporter.ts';
import { type Finding, firstLines } from '../../../reports/text/findings/finding.ts';
import { PLAIN } from '../../../reports/text/layout/colours.ts';
import { RunsTally } from '../../../reports/text/run/runs-result.ts';
import { runText } from '../../../reports/text/run/terminal.ts';
import type { RunResult } from '../../../sim/model/trace/result.ts';
import { commandInFolder, newFolder } from '../../support/reports/real-command-line.ts';
import { minorityCutOff, planOf, recordOf, resultOf } from '../../support/reports/report-runs.ts';
import { unluckySeeds, zabsim } from '../../support/reports/small-scenarios.ts';

const IN_WORKFLOW = {
  env: { GITHUB_ACTIONS: 'true', GITHUB_STEP_SUMMARY: 'summary.md' },
  disk: { 'summary.md': 'before\n' },
};

const MISSES = '{ ensemble: { servers: 1 }, duration: 2s, expect: [{ znode: /a }] }';

describe('zabsim run in a GitHub workflow', () => {
  const [first, , third] = unluckySeeds(20);

  it('writes annotations on standard error, and appends the summary of all seeds and the first failure', async () => {
    const { stdout, stderr, files } = await zabsim(
      `run unlucky.yaml --seeds 1..${third} --json`,
      IN_WORKFLOW,
    );
    const command = `npx zabsim replay unlucky.yaml:${first}:z[\\w-]+`;
    expect(stderr).toMatch(new RegExp(`^::error title=zabsim%3A watches::.*%0A${command}\\n$`));
    expect(stdout).not.toContain('::error');
    const summary = files.get('summary.md');
    expect(summary).toContain(`before\n### zabsim run: ${Number(third) - 3} of ${third} runs passed\n\n`);
    expect(summary).toContain(`unlucky.yaml: ${third} seeds (1..${third}): 3 failed`);
    expect(summary).toContain('**watches**: A client missed a watch event');
    expect(summary).toMatch(new RegExp(`Runs +3 of ${third} .* This is the seed ${first}[^]*${command}\\n`));
  });

  it('points an annotation at the line of a missed expectation', async () => {
    const { stderr } = await zabsim('run demanding.yaml --seed 1', IN_WORKFLOW);
    expect(stderr).toMatch(/^::error title=[^,]*,file=demanding.yaml,line=\d+::/);
  });

  it('names the file of an annotation from the top of the checkout', async () => {
    const top = newFolder({ 'packages/a/bad.yaml': MISSES });
    const env = { GITHUB_ACTIONS: 'true', GITHUB_WORKSPACE: top };
    const folder = join(top, 'packages/a');
    for (const path of ['bad.yaml', join(folder, 'bad.yaml')]) {
      const { stderr } = await commandInFolder(['run', path, '--seed', '1'], { folder, env });
      expect(stderr).toContain(',file=packages/a/bad.yaml,line=1::');
    }
  });

  it('finds the top of a checkout that is in a folder of the workspace', async () => {
    const workspace = newFolder({ 'repo/.git': '', 'repo/a/bad.yaml': MISSES });
    const env = { GITHUB_ACTIONS: 'true', GITHUB_WORKSPACE: workspace };
    const folder = join(workspace, 'repo/a');
    const { stderr } = await commandInFolder(['run', 'bad.yaml', '--seed', '1'], { folder, env });
    expect(stderr).toContain(',file=a/bad.yaml,line=1::');
  });

  it('only writes a summary if everything passed, and nothing outside of a workflow', async () => {
    const passed = await zabsim('run quiet.yaml --seed 2', IN_WORKFLOW);
    expect(passed.stderr).toBe('');
    expect(passed.files.get('summary.md')).toContain('### zabsim run: 1 of 1 run passed\n');
    const outside = await zabsim('run demanding.yaml --seed 1', { ...IN_WORKFLOW, env: {} });
    expect(outside.stderr).toBe('');
    expect(outside.files.get('summary.md')).toBe('before\n');
  });
});

describe('the report for GitHub', () => {
  const record = (changes: Partial<RunResult>) => recordOf(minorityCutOff(), planOf(), resultOf(changes));

  function reportOn(...runs: readonly Partial<RunResult>[]): JobReport {
    const reports: JobReport[] = [];
    const github = githubReporter((report) => reports.push(report));
    const reporter = new RunsTally((tell) => tell(github));
    reporter.beginScenario('first', runs.map(({ seed }) => seed).join(), runs.length);
    for (const run of runs) reporter.onRun(record(run));
    reporter.end();
    return reports[0] ?? expect.fail('no report');
  }

  it('has one annotation per broken promise and missed expectation, with the evidence and the command', () => {
    const failed = (seed: string): Partial<RunResult> => ({
      seed,
      verdict: 'broken',
      promises: [
        { name: 'atomicity', kept: false, checked: 9, evidence: [`100 % of /a, lost with seed ${seed}`] },
      ],
      expectations: [{ text: 'two leaders in all', met: false, seen: 'one' }],
    });
    expect(annotations(reportOn(failed('1'), { seed: '2' }, failed('3')), String)).toEqual([
      expect.stringMatching(
        /^::error title=zabsim%3A atomicity::.*100 %25 of \/a, lost with seed 1%0A.*npx zabsim replay first:1:z\S+$/,
      ),
      expect.stringMatching(
        /^::error title=zabsim%3A two leaders in all::.*seen instead: one.*npx zabsim replay first:1:z\S+$/,
      ),
    ]);
  });

  const longFinding = (more: Partial<Finding>): string => {
    const evidence = firstLines(Array.from({ length: 200 }, (_, line) => `${line}: 100 % of /a were lost`));
    const finding: Finding = { kind: 'failed', subject: 'atomicity', what: 'Lost.', evidence, ...more };
    return annotations({ title: '', text: [], findings: [finding] }, String).join();
  };
  const LONG_COMMAND = `npx zabsim replay ${'z'.repeat(1500)}`;

  it.each([{ repeat: { command: LONG_COMMAND } }, { commands: [LONG_COMMAND] }])(
    'cuts a long annotation to 4,096 characters, and keeps its start and its whole command',
    (more) => {
      const annotation = longFinding(more);
      expect(annotation.length).toBeLessThanOrEqual(4096);
      expect(annotation).toMatch(/::✘ Lost\.%0A.*0: 100 %25 of.*%0A… The summary of the job has the rest/);
      expect(annotation.endsWith(`%0A${LONG_COMMAND}`)).toBe(true);
    },
  );

  it('shows no part of a command that is too long for an annotation', () => {
    const annotation = longFinding({ repeat: { command: LONG_COMMAND.repeat(3) } });
    expect(annotation.length).toBeLessThanOrEqual(4096);
    expect(annotation).not.toContain('npx');
  });

  it('keeps the text of a user as text', () => {
    const text = ' <img src=x> [a](http://b) *c*\n# d \u001b[31m ';
    const run: Partial<RunResult> = {
      seed: 'a\u001b[31m<b>',
      verdict: 'failed',
      expectations: [{ text, met: false, seen: '```\n::error::forged ##[error]too' }],
    };
    const report = reportOn(run);
    const summary = jobSummary(report);
    expect(summary).toContain(
      String.raw`**&lt;img src=x&gt; \[a\](http\://b) \*c\* \# d  \[31m**: The run missed`,
    );
    expect(summary).toContain(String.raw`seen instead: \`\`\` : :error::forged \#\# \[error\]too`);
    const promises = [{ name: 'atomicity', kept: false, checked: 1, evidence: ['```'] }];
    expect(jobSummary(reportOn({ promises }))).toMatch(/\n````text\n[^]* ```\n[^`]*````\n/);
    expect(summary.replace(/^(`{3,})text$.*?^\1$/gms, '')).not.toContain('<');
    expect(summary + annotations(report, String).join('\n')).not.toContain('\u001b');
    expect(runText(record(run), { columns: 100, palette: PLAIN })).not.toMatch(/::error|##\[/);
  });
});
