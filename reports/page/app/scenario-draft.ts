import { messageOf } from '../../../sim/kernel/errors.ts';
import type { Problem } from '../../../scenarios/io/problem.ts';
import type { Editor, Mark } from '../editor/editor.ts';
import { type EngineClient, EngineClosed } from '../engine/engine-client.ts';
import type { RunRequest } from '../run-request.ts';
import type { Page } from './page.ts';

/**
 * The state of the editor's text. `shown`: the page shows its run. `changed`: it is still being checked or run.
 * `wrong`: it cannot run. In the last two states, the page still shows the run from before the change.
 */
export interface DraftState {
  readonly kind: 'shown' | 'changed' | 'wrong';
  readonly marks: readonly Mark[];
  readonly release: string | undefined;
  readonly isRecording: boolean;
}

export const NEW_DRAFT: DraftState = { kind: 'changed', marks: [], release: undefined, isRecording: false };

/** A text is checked and run when the reader has not typed for this long. */
const PAUSE_MS = 400;

/** Keeps the editor and the page in step: it runs a typed text, and puts any other run's scenario into the editor. */
export class ScenarioDraft {
  readonly #page: Page;
  readonly #editor: Editor;
  /** This engine has a worker of its own, so that errors and proposals do not wait for a long run. */
  readonly #checker: EngineClient;
  readonly #onState: (state: DraftState) => void;
  readonly #unsubscribe: () => void;
  #state = NEW_DRAFT;
  /** The run that the page showed last. */
  #seen: RunRequest | undefined = undefined;
  /** The run that the last typed text asks for. */
  #typed: RunRequest | undefined = undefined;
  /** Counts the changes of the text. An answer about an earlier text is dropped. */
  #changes = 0;
  #timer: ReturnType<typeof setTimeout> | undefined = undefined;

  constructor(
    page: Page,
    EditorClass: typeof Editor,
    parent: HTMLElement,
    onState: (state: DraftState) => void,
  ) {
    this.#page = page;
    this.#onState = onState;
    this.#checker = page.anotherEngine();
    this.#editor = new EditorClass({
      parent,
      onChange: () => this.#runAfter(PAUSE_MS),
      complete: (text, cursor) => this.#checker.call('complete', [text, cursor, namesIn(page)]),
    });
    // The playground has no editor, so it closes this one while the checker still works on its text.
    const follow = (): void =>
      void this.#followPage().catch((error: unknown) => {
        if (!(error instanceof EngineClosed)) throw error;
      });
    this.#unsubscribe = page.subscribe(follow);
    follow();
  }

  close(): void {
    this.#changes++;
    clearTimeout(this.#timer);
    this.#unsubscribe();
    this.#editor.destroy();
    this.#checker.close();
  }

  goTo(mark: Mark): void {
    this.#editor.goTo(mark);
  }

  async setRelease(release: string): Promise<void> {
    this.#set({ release, kind: 'changed' });
    this.#editor.show(await this.#checker.call('setRelease', [this.#editor.text, release]), false);
    this.#runAfter(0);
  }

  #set(change: Partial<DraftState>): void {
    this.#state = { ...this.#state, ...change };
    this.#onState(this.#state);
  }

  /** Begins the work on a new text. The function that it returns says whether the text is still the newest. */
  #begin(): () => boolean {
    const change = ++this.#changes;
    clearTimeout(this.#timer);
    this.#set({ kind: 'changed' });
    return () => change === this.#changes;
  }

  async #followPage(): Promise<void> {
    const request = this.#page.run?.request;
    if (request === undefined || request === this.#seen) return;
    this.#seen = request;
    const isTyped = request === this.#typed;
    this.#typed = undefined;
    if (isTyped) return;
    const isNewest = this.#begin();
    const draft = this.#page.drafts.get(request.scenario);
    if (draft !== undefined) return this.#resume(request.scenario, draft, isNewest);
    const { text, isRecording } = await this.#checker.call('shownText', [request]);
    if (!isNewest()) return;
    this.#editor.show(text, isRecording);
    await this.#check(request.scenario, isNewest);
    if (isNewest()) this.#set({ kind: 'shown', isRecording });
  }

  /** A text without a run stays in the editor, whichever run of its scenario the page shows. */
  async #resume(scenario: string, draft: string, isNewest: () => boolean): Promise<void> {
    this.#editor.show(draft, false);
    const isRight = await this.#check(scenario, isNewest);
    if (!isNewest()) return;
    this.#set({ kind: 'wrong', isRecording: false });
    if (isRight) this.#runAfter(0);
  }

  #runAfter(ms: number): void {
    this.#page.drafts.set(this.#seen?.scenario ?? '', this.#editor.text);
    const isNewest = this.#begin();
    const fail = (error: unknown): void => {
      if (isNewest()) this.#refuse(messageOf(error));
    };
    this.#timer = setTimeout(() => void this.#run(isNewest).catch(fail), ms);
  }

  async #run(isNewest: () => boolean): Promise<void> {
    const { scenario = '', seed = '1', isStrict } = this.#seen ?? {};
    const isRight = await this.#check(scenario, isNewest);
    if (!isNewest()) return;
    if (!isRight) {
      this.#page.abandonRuns();
      this.#set({ kind: 'wrong' });
      return;
    }
    this.#typed = {
      scenario,
      text: this.#editor.text,
      isEdited: true,
      seed,
      faults: [],
      ...(isStrict && { isStrict }),
    };
    const problem = await this.#page.change(this.#typed);
    if (!isNewest()) return;
    if (problem === undefined) {
      this.#page.drafts.delete(scenario);
      this.#set({ kind: 'shown' });
    } else this.#refuse(problem);
  }

  /** Shows an error that has no position in the text: the loader has accepted the text, but the run has thrown. */
  #refuse(message: string): void {
    this.#set({ kind: 'wrong', marks: [{ line: 1, column: 1, severity: 'error', message }] });
  }

  /** Marks the problems of the text. Returns false if it has an error. */
  async #check(scenario: string, isNewest: () => boolean): Promise<boolean> {
    const { text } = this.#editor;
    const { errors, warnings, release, shared } = await this.#checker.call('checkText', [scenario, text]);
    if (shared !== undefined) this.#page.sharedTexts.set(text, shared);
    const marks = [
      ...errors.map((one) => markOf(one, 'error')),
      ...warnings.map((one) => markOf(one, 'warning')),
    ];
    if (isNewest()) {
      this.#editor.mark(marks);
      this.#set({ marks, release });
    }
    return errors.length === 0;
  }
}

const namesIn = ({ run }: Page): readonly string[] => run?.drawn.run.parties.map(({ name }) => name) ?? [];

function markOf({ line, column, message, expected, suggestion }: Problem, severity: Mark['severity']): Mark {
  const lines = [
    message,
    ...(suggestion === undefined ? [] : [`Did you mean ${suggestion}?`]),
    ...(expected === '' ? [] : [`Expected: ${expected}`]),
  ];
  return { line, column, severity, message: lines.join('\n') };
}
