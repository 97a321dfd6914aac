import type { AnyScenario, Prepared } from "../../tools/simulator/index.ts";
import { exportTrace, writeTrace } from "../../tools/trace/index.ts";
import type { Layout } from "../../tools/trace/scene/scene.ts";
import type { NarratedTrace } from "../../tools/trace/view/narration.ts";
import { EventBook } from "./event-details.ts";
import { findViolation, minimized } from "./find-violation.ts";
import { historyOf, layOut } from "./lay-out.ts";
import { firstPath, pathBefore, pathWithFate } from "./manual-steps.ts";
import { nearestPassing } from "./nearest-passing.ts";
import { type PerformedRun, performRun } from "./perform-run.ts";
import { readTraceFile } from "./read-trace-file.ts";
import { recordedRun } from "./recorded-run.ts";
import type { RunRequest } from "./run-request.ts";
import type { Answers, RunQuestions, ShownRun } from "./worker-messages.ts";

/** Short enough that a search ends before the page stops its worker. */
const searchMsMax = 10_000;
const shrinkMsMin = 5_000;

/** Where the scenarios of a worker come from. */
interface Scenarios {
  prepare(request: RunRequest): Promise<Prepared>;
  viewsOf(id: string): Promise<AnyScenario["views"]>;
}

/** Answers the questions about runs. It keeps the last run, because the page asks for only a few of its details. */
export class RunEngine {
  readonly #code: string;
  readonly #nowMs: () => number;
  readonly #scenarios: Scenarios;
  #kept: { readonly run: PerformedRun; readonly book: EventBook } | undefined;

  /** @param code Version of the code, for replay strings. */
  constructor(code: string, nowMs: () => number, scenarios: Scenarios) {
    this.#code = code;
    this.#nowMs = nowMs;
    this.#scenarios = scenarios;
  }

  readonly answers: Answers<keyof RunQuestions> = {
    run: async ({ request, layout }) => {
      const prepared = await this.#scenarios.prepare(request);
      const perform =
        request.schedule === undefined ? performRun : (await import("./perform-schedule.ts")).performSchedule;
      return this.show(perform(prepared, request, this.#code), layout);
    },
    read: async ({ file, name }) => this.show(recordedRun(await readTraceFile(file, name), name)),
    layOut: ({ layout }) => ({ summary: this.present.run.summary, scene: layOut(this.present.run, layout) }),
    export: ({ format, all }) => {
      const { run } = this.present;
      const trace: NarratedTrace = { ...run.trace, history: historyOf(run) };
      return format === "trace" ? writeTrace(trace) : exportTrace(trace, format, { all });
    },
    find: async ({ request, runs }) =>
      findViolation(
        await this.#scenarios.prepare(request),
        request,
        this.timeout(searchMsMax),
        this.timeout(searchMsMax + shrinkMsMin),
        runs,
      ),
    adversary: async ({ request }) =>
      (await import("./perform-schedule.ts")).adversaryRequest(await this.#scenarios.prepare(request), request),
    firstStep: async ({ request }) => firstPath(await this.#scenarios.prepare(request)),
    rewind: async ({ request, id }) => pathBefore(await this.#scenarios.prepare(request), request.steps!, id),
    minimize: async ({ request }) =>
      minimized(await this.#scenarios.prepare(request), request, this.timeout(searchMsMax)),
    compare: () =>
      nearestPassing((request) => this.#scenarios.prepare(request), this.present.run, this.timeout(searchMsMax)),
    event: ({ id }) => this.present.book.details(id),
    relate: ({ one, other }) => this.present.book.relate(one, other),
    states: ({ id }) => this.present.book.states(id),
    views: async ({ id }) => {
      const { run, book } = this.present;
      return run.listen === null ? [] : book.views(await this.#scenarios.viewsOf(run.trace.header.scenario), id);
    },
    fate: ({ id, fate }) => this.present.book.edit(id, fate),
    stepFate: async ({ request, fate }) => pathWithFate(await this.#scenarios.prepare(request), request.steps!, fate),
  };

  get present(): { readonly run: PerformedRun; readonly book: EventBook } {
    if (this.#kept === undefined) throw new Error("There is no run yet.");
    return this.#kept;
  }

  show(run: PerformedRun, layout?: Partial<Layout>): ShownRun {
    const scene = layOut(run, layout);
    this.#kept = { run, book: new EventBook(run) };
    return { summary: run.summary, scene };
  }

  timeout(ms: number): () => boolean {
    const deadline = this.#nowMs() + ms;
    return () => this.#nowMs() > deadline;
  }
}
