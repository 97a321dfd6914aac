import { raftStaleReadScenario } from "../../course/service-scenarios/raft/scenarios/stale-read.ts";
import { type AnyScenario, type Prepared, parseReplay, prepare, withFaults } from "../../tools/simulator/index.ts";
import { exportTrace, writeTrace } from "../../tools/trace/index.ts";
import { EventBook } from "./event-details.ts";
import { findViolation, minimized } from "./find-violation.ts";
import { layOut } from "./lay-out.ts";
import { firstPath, pathBefore, pathWithFate } from "./manual-steps.ts";
import { nearestPassing } from "./nearest-passing.ts";
import { type PerformedRun, performRun } from "./perform-run.ts";
import { readTraceFile } from "./read-trace-file.ts";
import { recordedRun } from "./recorded-run.ts";
import { type RunRequest, requestOf } from "./run-request.ts";
import type { Layout } from "./scene.ts";
import { loadUserScenario } from "./user-scenario.ts";
import type { Answers, ShownRun } from "./worker-messages.ts";

/** Short enough that a search ends before the page stops its worker. */
const searchMsMax = 10_000;
const shrinkMsMin = 5_000;
/** The time for one cell is short, since a table has hundreds of cells. */
const cellMsMax = 1_000;

/** The lab is loaded when it is first needed, so that the first page does not grow with it. */
const lab = (): Promise<typeof import("./catalogue.ts")> => import("./catalogue.ts");

/**
 * Answers the questions of the page. It keeps the last run, because the page asks for only a few of the run's details.
 */
export class Engine {
  readonly #code: string;
  readonly #nowMs: () => number;
  #own: AnyScenario | undefined;
  #kept: { readonly run: PerformedRun; readonly book: EventBook } | undefined;

  /** @param code Version of the code, for replay strings. */
  constructor(code: string, nowMs: () => number) {
    this.#code = code;
    this.#nowMs = nowMs;
  }

  readonly answers: Answers = {
    load: async ({ file }) => {
      this.#own = await loadUserScenario(file);
      return null;
    },
    run: async ({ request, layout }) => {
      const prepared = await this.#prepare(request);
      const perform =
        request.schedule === undefined ? performRun : (await import("./perform-schedule.ts")).performSchedule;
      return this.#show(perform(prepared, request, this.#code), layout);
    },
    read: async ({ file, name }) => this.#show(recordedRun(await readTraceFile(file, name), name)),
    tell: async ({ id, story }) =>
      this.#show((await import("./perform-story.ts")).performStory(await this.#scenario(id), story, this.#code)),
    layOut: ({ layout }) => ({ summary: this.#present.run.summary, scene: layOut(this.#present.run, layout) }),
    export: ({ format, all }) => {
      const { trace } = this.#present.run;
      return format === "trace" ? writeTrace(trace) : exportTrace(trace, format, { all });
    },
    open: async ({ replay }) => {
      const parsed = parseReplay(replay);
      const isOtherCode = parsed.code !== this.#code && parsed.code !== "unknown";
      const request = requestOf(parsed);
      return { request, isOtherCode, isOfLab: (await lab()).findScenario(request.scenario) !== undefined };
    },
    find: async ({ request, runs }) =>
      findViolation(
        await this.#prepare(request),
        request,
        this.#timeout(searchMsMax),
        this.#timeout(searchMsMax + shrinkMsMin),
        runs,
      ),
    adversary: async ({ request }) =>
      (await import("./perform-schedule.ts")).adversaryRequest(await this.#prepare(request), request),
    firstStep: async ({ request }) => firstPath(await this.#prepare(request)),
    rewind: async ({ request, id }) => pathBefore(await this.#prepare(request), request.steps!, id),
    minimize: async ({ request }) => minimized(await this.#prepare(request), request, this.#timeout(searchMsMax)),
    compare: () => nearestPassing((request) => this.#prepare(request), this.#present.run, this.#timeout(searchMsMax)),
    list: async () => (await lab()).catalogue(),
    search: async ({ query, own = [] }) => (await lab()).searchLab(query, own),
    game: async ({ id, index, chosen }) => (await import("./course-lessons.ts")).courseGame(id, index, chosen),
    clip: async (question) => (await import("./course-lessons.ts")).courseClip(question),
    demonstration: async ({ goal, ...name }) => (await import("./course-lessons.ts")).courseDemonstration(name, goal),
    models: async () => (await lab()).modelRows(),
    cell: async ({ id, model }) =>
      (await import("./model-cell.ts")).cellFor(
        prepare(await this.#scenario(id), {}, model),
        this.#code,
        this.#timeout(cellMsMax),
      ),
    describe: async ({ id }) => (await lab()).cardOf(await this.#scenario(id)),
    event: ({ id }) => this.#present.book.details(id),
    relate: ({ one, other }) => this.#present.book.relate(one, other),
    states: ({ id }) => this.#present.book.states(id),
    views: async ({ id }) => {
      const { run, book } = this.#present;
      return run.listen === null ? [] : book.views((await this.#scenario(run.trace.header.scenario)).views, id);
    },
    fate: ({ id, fate }) => this.#present.book.edit(id, fate),
    stepFate: async ({ request, fate }) => pathWithFate(await this.#prepare(request), request.steps!, fate),
  };

  get #present(): { readonly run: PerformedRun; readonly book: EventBook } {
    if (this.#kept === undefined) throw new Error("There is no run yet.");
    return this.#kept;
  }

  #show(run: PerformedRun, layout?: Partial<Layout>): ShownRun {
    const scene = layOut(run, layout);
    this.#kept = { run, book: new EventBook(run) };
    return { summary: run.summary, scene };
  }

  #timeout(ms: number): () => boolean {
    const deadline = this.#nowMs() + ms;
    return () => this.#nowMs() > deadline;
  }

  async #scenario(id: string): Promise<AnyScenario> {
    const found = [raftStaleReadScenario, this.#own].find((one) => one?.id === id) ?? (await lab()).findScenario(id);
    if (found === undefined) throw new Error(`The lab has no scenario "${id}".`);
    return found;
  }

  async #prepare({ scenario: id, set, model, faults, bug }: RunRequest): Promise<Prepared> {
    const scenario = await this.#scenario(id);
    if (bug === undefined) return withFaults(prepare(scenario, set, model), faults);
    const found = (await lab()).bugOf(scenario, bug);
    // Refer to a bug in a user's file by its name, because its id is not stable: the id contains the file's hash in the
    // studio, but the scenario's id on the command line.
    const mutant = scenario === this.#own ? found.name : found.id;
    return withFaults(prepare(scenario, set, model, { rules: found.rules, mutant }), faults);
  }
}
