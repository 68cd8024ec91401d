import { counted } from '../../../kernel/numbers.ts';
import { toMs, micros } from '../../../kernel/time.ts';
import { hasAtEnd } from '../../../model/plan/java-clients.ts';
import { type Decision, failed, held, notTested, type SubjectOutcome } from '../../../model/trace/outcome.ts';
import { leastTested } from '../../../model/trace/subjects.ts';
import { type EventHandlers, PromiseChecker } from '../checker.ts';
import type { CheckerContext } from '../state/context.ts';
import { pathsNamedIn } from './named-paths.ts';
import { codeFailed, endCheckFailed, ownCheckFailed, tokenDoesNotRise, type TokenUse } from './rules.ts';
import { StatedNames } from './stated-names.ts';
import { CodeChecker } from './waits.ts';

interface Resource {
  readonly name: string;
  last?: TokenUse;
  /** How often the resource has accepted a token from another client than the previous token. */
  handovers: number;
  /** Describes the last of these handovers whose tokens may have come from ZooKeeper. */
  lastHandover?: string;
  isBroken?: boolean;
}

/** Decides the outcome for resources that are reported as one. It is enough that one of them was tested. */
function decideResources(resources: readonly Resource[]): Decision {
  const broken = resources.find(({ isBroken }) => isBroken);
  if (broken !== undefined) return failed(`a token of \`${broken.name}\` did not rise`);
  const count = resources.reduce((sum, { handovers }) => sum + handovers, 0);
  const shown = resources.flatMap(({ lastHandover }) => lastHandover ?? []).at(-1);
  if (shown !== undefined)
    return held(`the token rose at ${counted(count, 'change')} of the client; at last ${shown}`, { count });
  const name = resources[0]?.name;
  return notTested(
    count === 0
      ? `no resource got tokens of two clients under the name \`${name}\`; let another client use it, or say needsNoRival("${name}")`
      : `the tokens do not come from ZooKeeper; give \`${name}\` a number such as the czxid of the lock's znode`,
  );
}

/**
 * Promise: the fencing tokens that a resource accepts only rise, and no two clients use the same one.
 * Source: the purpose of fencing. A client that has lost its lock without noticing must not change the resource.
 * Reads: the tokens that clients report.
 * Cost: one map operation per token.
 * Allowed: a client uses its token several times.
 * Planted defects: the wrong recipes in test/reports/api/recipes.
 */
export class RisingTokens extends CodeChecker {
  readonly name = 'rising-tokens';
  readonly #names = new StatedNames('needsNoRival', 'group');
  readonly handlers: EventHandlers = {
    parts: [this.#names.handlers],
    tokenUsed: (party, { resource, token }) => this.#use(resource, { party, token, at: this.now }),
  };
  readonly #resources = new Map<string, Resource>();

  get subjects(): readonly SubjectOutcome[] {
    return this.#names.subjectsOf([...this.#resources.values()], decideResources);
  }

  get notTested(): string | undefined {
    return leastTested(this.subjects)?.why;
  }

  get witness(): string | undefined {
    return decideResources([...this.#resources.values()]).witness;
  }

  #use(name: string, use: TokenUse): void {
    const resource = this.#resources.getOrInsertComputed(name, (): Resource => ({ name, handovers: 0 }));
    const { last } = resource;
    if (last !== undefined && !mayFollow(use, last)) {
      resource.isBroken = true;
      return this.fail(
        { from: last.at, parties: [use.party, last.party] },
        tokenDoesNotRise.with({ resource: name, use, last }),
      );
    }
    resource.last = use;
    this.pass();
    if (last === undefined || last.party === use.party) return;
    resource.handovers++;
    if (this.#mayComeFromZooKeeper(use, last))
      resource.lastHandover = `\`${name}\` went from ${last.token} to ${use.token}`;
  }

  /** False for tokens that rise without any lock: timestamps, or a counter of clients that never got an answer. */
  #mayComeFromZooKeeper(use: TokenUse, last: TokenUse): boolean {
    if (Math.abs(use.token - last.token - toMs(micros(use.at - last.at))) < 1) return false;
    const client = this.context.applications.of(use.party);
    if (client === undefined) return true;
    return client.lastAnswer !== undefined || client.acknowledged.size > 0;
  }
}

const mayFollow = (use: TokenUse, last: TokenUse): boolean =>
  use.party === last.party ? use.token >= last.token : use.token > last.token;

/**
 * Promise: the code of clients neither throws an error that nothing catches, nor waits forever after its session has
 * ended.
 * Source: an uncaught error ends a process of Node, and watches end with their session.
 * Reads: how the code of clients ends, and which errors Java code has left unhandled when the run ends.
 * Cost: nothing.
 * Allowed: code that still runs when the fault phase ends.
 * Planted defects: the wrong recipes in test/reports/api/recipes.
 */
export class CodeSurvives extends CodeChecker {
  readonly name = 'code-survives';
  readonly handlers: EventHandlers = {
    codeEnded: (party, { error }) => {
      if (error === undefined) this.pass();
      else this.fail({ parties: [party] }, codeFailed.with({ party, error }));
    },
    endChecked: (_party, { check, because }) => {
      if (check === this.name && because !== undefined) this.fail({}, endCheckFailed.with({ because }));
    },
    invoked: (party, { body }) => {
      if (this.context.hasCode(party) && body.op !== 'closeSession') this.#requests++;
    },
    reported: () => this.#onStatement(),
    entered: () => this.#onStatement(),
    expected: () => this.#onStatement(),
    tokenUsed: () => this.#onStatement(),
    fakeCalled: () => void (this.#calls += 1),
    streamOpened: () => void (this.#streams += 1),
  };
  #requests = 0;
  #streams = 0;
  #calls = 0;
  #hasStated = false;

  get notTested(): string | undefined {
    if (this.#requests + this.#streams + this.#calls > 0 || this.#hasStated) return undefined;
    // If no code ever had a session, the report gives that as the reason instead.
    if (this.context.applications.all.length === 0) return undefined;
    return 'the code sent no request and reported nothing';
  }

  get witness(): string {
    const streams =
      this.#streams === 0 ? '' : ` and opened ${counted(this.#streams, 'connection')} between processes`;
    const calls = this.#calls === 0 ? '' : ` and made ${counted(this.#calls, 'call')} of shared fakes`;
    return `the code sent ${counted(this.#requests, 'request')}${streams}${calls} without an uncaught error or a failed assertion`;
  }

  #onStatement(): void {
    this.#hasStated = true;
  }
}

/**
 * Shows a check of the user as a promise of the same name. sim/user-code runs the check after each report, and records
 * a failure as the event `contradicted`, so a replay without the code has the same verdict.
 */
export class OwnCheck extends CodeChecker {
  readonly name: string;
  readonly handlers: EventHandlers = {
    reported: () => this.pass(),
    contradicted: (party, { check, because }) => {
      if (check !== this.name) return;
      this.fail({ parties: [party], paths: pathsNamedIn(because) }, ownCheckFailed.with({ party, because }));
    },
  };

  constructor(name: string, context: CheckerContext) {
    super(context);
    this.name = name;
  }
}

/**
 * Shows a user's check of the final state as a promise of the same name. The event `endChecked` has its verdict.
 * Without a leader that has applied every write there is no tree to check, and the outcome is unknown.
 */
export class OwnEndCheck extends PromiseChecker {
  readonly name: string;
  readonly handlers: EventHandlers = {
    reported: () => void (this.#hasReports = true),
    codeEnded: (_party, { error }) => void (this.#hasFailedCode ||= error !== undefined),
    endChecked: (_party, { check, because }) => {
      if (check !== this.name) return;
      if (because === undefined) this.pass();
      else this.fail({ paths: pathsNamedIn(because) }, endCheckFailed.with({ because }));
    },
  };
  #hasReports = false;
  #hasFailedCode = false;

  constructor(name: string, context: CheckerContext) {
    super(context);
    this.name = name;
  }

  get notTested(): string | undefined {
    if (this.#isSkipped) return 'a process had failed before';
    if (this.#hasReports) return undefined;
    return this.context.codeView?.readsOnlyReports?.(this.name) === true
      ? 'no client reported anything'
      : undefined;
  }

  get #isSkipped(): boolean {
    return this.#hasFailedCode && hasAtEnd(this.context.plan);
  }

  override finish(): void {
    if (this.checked === 0 && !this.#isSkipped)
      this.undecided = 'the ensemble completed no write at the end, so the check did not run';
  }
}
