import { messageOf } from '../../../sim/kernel/errors.ts';
import { micros } from '../../../sim/kernel/time.ts';
import { EngineClosed, type EngineClient } from '../engine/engine-client.ts';
import type { SearchProgress } from '../engine/engine.ts';
import { counterpartOf, entryAt, withDefect } from '../model/compared-runs.ts';
import { differentSteps, type FailureEvidence, presentStep, stepsOf } from '../model/evidence.ts';
import type { LogsPage, PageOutage } from '../logs-page.ts';
import { lessonAt, type Stop } from '../model/tour.ts';
import { loggedRun } from '../model/logged-run.ts';
import { MESSAGE_KINDS } from '../model/message-kinds.ts';
import { readQuery } from '../model/query.ts';
import { lowerBound } from '../../../sim/kernel/lower-bound.ts';
import type { RunRequest } from '../run-request.ts';
import { Examiner } from './examiner.ts';
import { openingOf } from './opening.ts';
import { chancesOf, INITIAL, opened, type OpenRun, type PageState } from './page-state.ts';
import { saveScenario } from './save.ts';
import type { TimelineHandle } from './use-timeline.ts';

export type { OpenRun } from './page-state.ts';

/** The properties that most components need. */
export interface PageProps {
  readonly page: Page;
}
export interface RunProps extends PageProps {
  readonly run: OpenRun;
}
export interface AttachedProps extends PageProps {
  /** The runs that are embedded in the HTML file. */
  readonly attached: readonly RunRequest[];
}

/** The state of the page, and everything that a reader can do with it. */
export class Page {
  #state = INITIAL;
  /** For each typed scenario that may contain a secret, the text that links have instead. */
  readonly sharedTexts = new Map<string, string>();
  readonly #engine: EngineClient;
  readonly #listeners = new Set<() => void>();
  #isReadingMoment = false;
  #isSearching = false;
  /** How many runs are being loaded. */
  #loading = 0;
  /** The engine for `explain`. It has its own worker, so that its search can be cancelled and delays nothing else. */
  #explainer: EngineClient | undefined = undefined;

  /** The timeline that the keyboard shortcuts zoom and pan. */
  timeline: TimelineHandle | undefined = undefined;

  readonly examiner: Examiner;

  /** The last run of each scenario that the reader has edited, by the scenario's name. */
  readonly edits = new Map<string, RunRequest>();
  /** The typed texts that have no run, mostly because of a mistake. No address has them. */
  readonly drafts = new Map<string, string>();

  constructor(engine: EngineClient) {
    this.#engine = engine;
    this.examiner = new Examiner(engine, (run, change) => {
      this.#update(run, change);
      // Only the examiner's extra runs find the known defects. Now a run without them can be opened for comparison.
      if (counterpartOf(run.drawn.run) === undefined) void this.#openCounterpart();
    });
  }

  get state(): PageState {
    return this.#state;
  }

  get run(): OpenRun | undefined {
    return this.#state.runs[this.#state.current];
  }

  /** If the page shows the logs of real servers, everything that needs the engine is switched off. */
  get logs(): LogsPage | undefined {
    return this.run?.drawn.run.logs;
  }

  /** Only a simulated run can be repeated with other faults or random numbers, unlike logs and runs on real servers. */
  get isSimulated(): boolean {
    return this.logs === undefined && this.run?.request.real === undefined;
  }

  /** The failure whose steps the panel lists. */
  get failure(): FailureEvidence | undefined {
    return this.run?.evidence[this.#state.promise];
  }

  /** The index of the present step of that failure. */
  get step(): number {
    return presentStep(this.failure?.steps ?? [], this.#state.moment, this.#state.step);
  }

  /** Shows the logs of real servers, beginning at their longest outage. */
  openLogs(logs: LogsPage): void {
    const run = loggedRun(logs);
    this.set({ runs: [opened(run.request, run)], tab: 'outages' });
    const [longest] = logs.outages.toSorted((a, b) => b.ms - a.ms);
    if (longest !== undefined) this.showOutage(longest);
  }

  showOutage({ fromMs, visible }: PageOutage): void {
    this.set({ visible: [...visible] });
    this.goTo(fromMs * 1000);
  }

  /** Returns a function that ends the subscription. */
  subscribe(listener: () => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  set(change: Partial<PageState>): void {
    this.#state = { ...this.#state, ...change };
    for (const listener of this.#listeners) listener();
  }

  /** Replaces all open runs. If the request has a counterpart to compare with, that is opened as well. */
  async open(request: RunRequest): Promise<void> {
    this.cancelExplanation();
    const run = await this.#load(withDefect(request), (part) => this.#replaceRuns(part));
    if (typeof run === 'string') this.set({ error: run });
    else if (run !== undefined) this.#openLoaded(run);
  }

  /**
   * Opens the run of an edited scenario, and abandons all runs that are still loading. The old run stays until the new
   * one has ended, so that nothing flickers. Returns what is wrong with the scenario, if anything is.
   */
  async change(request: RunRequest): Promise<string | undefined> {
    this.abandonRuns();
    const run = await this.#load(request);
    if (typeof run !== 'object') return run;
    this.#openLoaded(run);
    return undefined;
  }

  abandonRuns(): void {
    this.cancelExplanation();
    this.#engine.abandonRuns();
  }

  /** Starts an engine for work that must not wait for the runs. */
  anotherEngine(): EngineClient {
    return this.#engine.another();
  }

  #openLoaded(run: OpenRun): void {
    if (run.request.isEdited) this.edits.set(run.request.scenario, run.request);
    this.#replaceRuns(run);
    void this.#openCounterpart();
  }

  #replaceRuns(run: OpenRun): void {
    const { speed, axis, hidden, isDark, library, task, tab, showsDetails } = this.#state;
    // A reader who edits a scenario stays in the editor. Any other scenario opens on the tab that `openingOf` chooses.
    const isEdited = tab === 'scenario' && this.run?.request.scenario === run.request.scenario;
    // The page shows a run while it is simulated, so the reader may have chosen the full view before its end.
    const hasGrown = this.run?.request === run.request && this.run.drawn.run.result === undefined;
    const opening = {
      ...openingOf(run),
      ...(isEdited && { tab }),
      ...((isEdited || hasGrown) && { showsDetails }),
    };
    this.set({ ...INITIAL, speed, axis, hidden, isDark, library, task, runs: [run], ...opening });
    this.goTo(this.#state.moment);
  }

  async #openCounterpart(): Promise<void> {
    const [run, beside] = this.#state.runs;
    const request = run && counterpartOf(run.drawn.run);
    if (run === undefined || request === undefined || beside !== undefined) return;
    const other = await this.#load(request);
    if (typeof other !== 'object' || this.#state.runs[0]?.request !== run.request) return;
    this.set({ runs: [...this.#state.runs, other] });
    await this.#compare(run, other);
  }

  show(current: number): void {
    this.set({ current, followed: 0, promise: 0, step: undefined, search: { text: '' } });
    this.goTo(this.#state.moment);
  }

  /** Offers faults for the server that the reader has chosen, or else for the leader. */
  offerFaults(): void {
    const chosen = this.run?.drawn.lanes.find(({ party }) => party === this.#state.server);
    this.set({ menu: { x: 200, y: 40, target: chosen?.name ?? 'leader' } });
  }

  /**
   * Opens the run as it would have been with another fault at this moment, beside the first. Returns what is
   * wrong with the fault, if anything is.
   */
  async addFault(fault: string): Promise<string | undefined> {
    const base = this.run;
    if (base === undefined) return undefined;
    const { moment } = this.#state;
    const faults = [...base.request.faults, entryAt(moment, fault)];
    const run = await this.#load({ ...base.request, faults });
    if (typeof run !== 'object') return run;
    const { runs } = this.#state;
    this.set({
      runs: [...runs, run],
      current: runs.length,
      followed: 0,
      promise: 0,
      step: undefined,
      menu: undefined,
    });
    this.goTo(moment);
    await this.#compare(base, run);
    return undefined;
  }

  /** Finds out where two runs begin to differ. */
  async #compare(first: OpenRun, second: OpenRun): Promise<void> {
    const found = await this.#engine.call('difference', [first.request, second.request]);
    if (found === undefined) return;
    const { at } = found;
    const steps = [stepsOf(found.first, first.drawn.run), stepsOf(found.second, second.drawn.run)] as const;
    const [own, others] = differentSteps(...steps);
    this.#update(first, { difference: { other: second.request, at, own, others } });
    this.#update(second, { difference: { other: first.request, at, own: others, others: own } });
  }

  #update({ request }: OpenRun, change: Partial<OpenRun>): void {
    const runs = this.#state.runs.map((run) => (run.request === request ? { ...run, ...change } : run));
    this.set({ runs });
  }

  goTo(moment: number): void {
    const { run } = this;
    if (run === undefined) return;
    const { isPlaying, lesson } = this.#state;
    const stops = lesson?.stops ?? run.drawn.run.captions ?? [];
    this.set({
      moment: micros(Math.min(run.drawn.run.end, Math.max(0, moment))),
      // Captions are shown while the run plays.
      ...(isPlaying && { lesson: lessonAt(stops, moment) }),
    });
    void this.#readMoment();
  }

  /** Shows a step of the chosen failure, if it has that step. */
  goToStep(step: number): void {
    const at = this.failure?.steps[step]?.at;
    if (at === undefined) return;
    this.set({ step, tab: 'promises', isPlaying: false });
    this.goTo(at);
  }

  /** Goes to the next or the previous event of the narration. Returns false if there is none. */
  goToEvent(direction: 1 | -1): boolean {
    return this.#goToNext(this.run?.sentences.map(({ at }) => at) ?? [], direction);
  }

  /** Goes to the sending of the next or the previous message that is not hidden. */
  goToMessage(direction: 1 | -1): boolean {
    const messages = this.run?.drawn.run.messages;
    const hidden = [...this.#state.hidden].map((kind) => MESSAGE_KINDS.indexOf(kind));
    const times = messages?.sentAt.filter((_, index) => !hidden.includes(messages.kind[index] ?? 0));
    return this.#goToNext(times ?? [], direction);
  }

  #goToNext(times: ArrayLike<number>, direction: 1 | -1): boolean {
    const { moment } = this.#state;
    const next =
      times[direction === 1 ? lowerBound(times, Math.floor(moment) + 1) : lowerBound(times, moment) - 1];
    if (next !== undefined) this.goTo(next);
    return next !== undefined;
  }

  /** Starts or pauses the playback. At the end of the run, it starts from the beginning. */
  play(): void {
    const { isPlaying, moment } = this.#state;
    if (!isPlaying && moment === this.run?.drawn.run.end) this.goTo(0);
    this.set({ isPlaying: !isPlaying, tab: 'moment' });
  }

  /** Closes menus and the tour, and ends everything that is in progress. */
  closeAll(): void {
    this.cancelExplanation();
    this.set({ menu: undefined, lesson: undefined, followed: 0, isPlaying: false, isHelpOpen: false });
  }

  /** Emphasizes all messages about one txn. */
  follow(zxid: number): void {
    this.set({ followed: zxid });
  }

  /** Looks for a znode, a txn or a session in the whole run. Words are looked for in the narration. */
  search(text: string): void {
    this.set({ search: { text }, tab: 'narration' });
    if (this.logs !== undefined) return;
    const query = readQuery(text);
    const zxid = 'about' in query ? query.about.zxids?.[0] : undefined;
    if (zxid !== undefined && this.run?.drawn.run.messages.zxid.includes(zxid) === true) this.follow(zxid);
    void this.#find();
  }

  /** Sends the search to the engine. Of the texts that are typed while the engine is busy, only the last is sent. */
  async #find(): Promise<void> {
    const { text } = this.#state.search;
    const query = readQuery(text);
    const { run } = this;
    if (run === undefined || this.#isSearching || !('about' in query)) return;
    this.#isSearching = true;
    try {
      const found = await this.#engine.call('find', [run.request, query.about]);
      if (this.#state.search.text === text) this.set({ search: { text, found } });
    } finally {
      this.#isSearching = false;
    }
    if (this.#state.search.text !== text) void this.#find();
  }

  /** Shows a stop of the tour, or of the captions. */
  teach(stops: readonly Stop[], index = 0): void {
    const stop = stops[index];
    if (stop === undefined) return;
    const { visible, followed = 0 } = stop;
    this.set({ lesson: { stops, index }, followed, visible, isPlaying: false, tab: 'moment' });
    this.goTo(stop.at);
  }

  /** Estimates how likely the failure was at each moment. */
  async explain(): Promise<void> {
    const { run } = this;
    if (run === undefined) return;
    this.cancelExplanation();
    const explainer = this.#engine.another();
    this.#explainer = explainer;
    let known = 0;
    const show = ({ share, chances }: SearchProgress): void => {
      this.set({ task: { text: 'Drawing other futures', share, canCancel: true } });
      if (chances.length === known) return;
      known = chances.length;
      this.#update(run, { chances: chances.toSorted((a, b) => a.at - b.at) });
    };
    show({ share: 0, chances: [] });
    try {
      const explanation = await explainer.call('explain', [run.request], show);
      if (explanation !== undefined) this.#update(run, { explanation, chances: chancesOf(explanation) });
    } catch (error) {
      if (!(error instanceof EngineClosed)) this.set({ error: messageOf(error) });
    }
    if (this.#explainer === explainer) this.cancelExplanation();
  }

  cancelExplanation(): void {
    if (this.#explainer === undefined) return;
    this.#explainer.close();
    this.#explainer = undefined;
    this.set({ task: undefined });
  }

  async loadLibrary(): Promise<void> {
    this.set({ library: await this.#engine.call('library') });
  }

  async save(): Promise<void> {
    const run = this.run?.drawn.run;
    if (run !== undefined) await saveScenario(this.#engine, run, this.drafts.get(run.request.scenario));
  }

  /** Opens a scenario file, or a failure file with the seed that it was written for. */
  async openFile(name: string, text: string): Promise<void> {
    const request: RunRequest = { scenario: name, text, seed: '1', faults: [] };
    try {
      const seed = await this.#engine.call('recordedSeed', [request]);
      await this.open({ ...request, ...(seed !== undefined && { seed }) });
    } catch (error) {
      this.set({ error: messageOf(error) });
    }
  }

  /** Returns the message if the scenario or an added fault is wrong, and undefined if the run was abandoned. */
  async #load(
    request: RunRequest,
    onPart: (part: OpenRun) => void = () => undefined,
  ): Promise<OpenRun | string | undefined> {
    this.#loading++;
    this.set({
      task: { text: request.real === undefined ? 'Running the simulation' : 'Reading the round' },
      error: undefined,
    });
    try {
      const run = await this.#engine.call('run', [request], (part) => onPart(opened(request, part)));
      return opened(request, run);
    } catch (error) {
      return error instanceof EngineClosed ? undefined : messageOf(error);
    } finally {
      this.#loading--;
      if (this.#loading === 0) this.set({ task: undefined });
    }
  }

  /** Asks the engine for the state of the servers. Of the moments chosen while it is busy, only the last is read. */
  async #readMoment(): Promise<void> {
    const { run } = this;
    // Until the run has ended, the engine is busy with it.
    if (run?.drawn.run.result === undefined || this.#isReadingMoment) return;
    this.#isReadingMoment = true;
    const at = Math.floor(this.#state.moment);
    try {
      this.set({ servers: await this.#engine.call('momentAt', [run.request, at]) });
    } finally {
      this.#isReadingMoment = false;
    }
    if (run.request !== this.run?.request || at !== Math.floor(this.#state.moment)) void this.#readMoment();
  }
}
