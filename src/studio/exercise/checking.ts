import { computed, type ReadonlySignal, type Signal, signal } from "@preact/signals";
import { scoreTests, type TestGrade, type TestResult } from "../../course/grading/grade.ts";
import { isStuck, judgeTests } from "../../course/grading/judge-tests.ts";
import type { ExerciseTest } from "../../course/textbook/exercise.setup.ts";
import { parseReplay } from "../../tools/simulator/index.ts";
import { requestOf } from "../engine/run-request.ts";
import { prefersStill } from "../page/reduced-motion.ts";
import { RunStore } from "../page/run-store.ts";
import type { Simulator } from "../page/simulator.ts";
import { pageExaminer } from "./page-examiner.ts";
import type { ShownExercise } from "./shown-exercise.ts";

/** An exhaustive search may need a gigabyte, and the page needs a core too. */
const workersMax = 4;

/** One grading of one version of the student's files. */
export class Checking {
  readonly exercise: ShownExercise;
  readonly seed: number;
  /** The counterexample on the screen. */
  readonly store: RunStore;
  readonly state: Signal<"running" | "stopped" | "done"> = signal("running");
  /** The names of the tests that have begun. */
  readonly begun: Signal<readonly string[]> = signal([]);
  readonly #results: Signal<readonly TestResult[]> = signal([]);
  readonly grades: ReadonlySignal<readonly TestGrade[]> = computed(() =>
    scoreTests(this.exercise, this.exercise.tests, this.#results.value),
  );
  /** The failed test whose counterexample is shown, or is being prepared. */
  readonly opened: Signal<TestResult | undefined> = signal();
  readonly #simulators: Simulator[] = [];

  /** `simulator` runs the hand-in. */
  constructor(exercise: ShownExercise, seed: number, simulator: Simulator) {
    this.exercise = exercise;
    this.seed = seed;
    this.store = new RunStore(simulator);
  }

  /** Runs the first test alone, and then the others side by side. `onFailure` gets the simplest failed test, once. */
  async run(onFailure: (result: TestResult) => Promise<void>): Promise<void> {
    const [first, ...others] = this.exercise.tests;
    let told: Promise<void> | undefined;
    const tell = (): void => {
      const simplest = this.grades.value.find(({ result }) => result?.outcome !== "holds")?.result;
      if (simplest?.outcome === "violated") told ??= onFailure(simplest);
    };
    await this.#judge([first!], this.store.simulator, 1, tell);
    // On few cores, the start of further workers would delay the first picture.
    await told;
    const waiting = this.#results.value.some(isStuck) ? [].values() : others.values();
    const workers = Math.min(workersMax, navigator.hardwareConcurrency);
    if (this.state.value === "running")
      this.#simulators.push(...Array.from({ length: workers }, () => this.store.simulator.another()));
    await Promise.all(this.#simulators.map((one) => this.#judge(waiting, one, 0, tell).finally(() => one.close())));
    if (this.state.value === "running") this.state.value = "done";
  }

  async #judge(
    tests: Iterable<ExerciseTest>,
    simulator: Simulator,
    drawn: number,
    onResult: () => void,
  ): Promise<void> {
    const examiner = pageExaminer(this.exercise, simulator, this.seed);
    for (const test of tests) {
      this.begun.value = [...this.begun.value, test.name];
      for await (const result of judgeTests(examiner, this.exercise, [test], drawn)) {
        if (this.state.value !== "running") return;
        this.#results.value = [...this.#results.value, result];
        onResult();
      }
    }
  }

  /** Shows the counterexample of a failed test. Only the first test has shrunk its own, so the others search again. */
  async open(failed: TestResult): Promise<void> {
    const { store, exercise } = this;
    if (this.opened.value?.test === failed.test && store.error.value === "") return;
    if (store.tasks.value.length > 0) store.simulator.stop("");
    this.opened.value = failed;
    store.summary.value = null;
    await store.attempt(async () => {
      const test = exercise.tests.find(({ name }) => name === failed.test)!;
      const again = judgeTests(pageExaminer(exercise, store.simulator, this.seed), exercise, [test], 1);
      const result: TestResult = test === exercise.tests[0] ? failed : (await again.next()).value;
      if (this.opened.value?.test !== failed.test) return;
      if (result.outcome !== "violated") throw new Error(result.summary);
      this.opened.value = result;
      await this.#show(result);
    }, "Shortening the counterexample");
  }

  async #show({ replay, trace, test }: TestResult): Promise<void> {
    const { store } = this;
    if (replay !== undefined) await store.start(requestOf(parseReplay(replay)), "counterexample");
    else if (trace !== undefined)
      store.present(await store.simulator.ask("read", { file: new Blob([trace]), name: test }));
    if (store.summary.value === null || prefersStill()) return;
    store.view.togglePlay();
  }

  /** The results so far stay. */
  stop(): void {
    if (this.state.value !== "running") return;
    this.state.value = "stopped";
    for (const simulator of this.#simulators) simulator.close();
    if (this.#results.value.length === 0) this.store.simulator.stop("");
  }

  close(): void {
    this.stop();
    this.store.simulator.close();
  }
}
