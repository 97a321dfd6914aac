// Repeats the present run on the code that the user has just saved, and says what became of its violation.
import { thrownId } from "../../tools/checkers/properties/thrown-id.ts";
import type { Search } from "../engine/find-violation.ts";
import { titleOf } from "../engine/property-title.ts";
import { plainRequest, type RunRequest } from "../engine/run-request.ts";
import type { RunVerdict } from "../engine/run-verdicts.ts";
import type { ScenarioFile } from "../engine/user-scenario.ts";
import type { Questions, ShownRun } from "../engine/worker-messages.ts";
import type { RunStore } from "./run-store.ts";
import type { Ask } from "./simulator.ts";

/** `violates Agreement (C4)`, or `throws` */
export const violatesText = (verdict: Parameters<typeof titleOf>[0]): string =>
  verdict.property === thrownId ? "throws" : `violates ${titleOf(verdict)}`;

interface Repeated {
  readonly run: ShownRun;
  /** How it relates to the run before. */
  readonly sentence: string;
}

const settingsOf = ({ scenario, set, model, bug, seed }: RunRequest): RunRequest => ({
  ...plainRequest(scenario),
  ...{ set, model, bug, seed },
});

/** Repeats the previous run on the new code, which may lack that run's steps, parameters or example. */
const repeat = async (store: RunStore, ask: Ask, id: string): Promise<Repeated> => {
  const request = { ...store.request.value!, scenario: id };
  const { run: branch } = store.branches.value[store.branch.value ?? -1] ?? {};
  const { labels, isFolded } = store.view.scene.value!.layout;
  const run = (one: RunRequest): Promise<ShownRun> => ask("run", { request: one, layout: { labels, isFolded } });
  const told = (sentence: string) => (shown: ShownRun) => ({ run: shown, sentence });
  const same =
    branch?.kind === "example"
      ? ask("tell", { id, story: branch.story }).then(told("This is the same example on the new code."))
      : run(request).then(told("This is the same seed on the new code."));
  return same
    .catch(() => run(settingsOf(request)).then(told("The earlier steps don't fit the new code: this is a random run.")))
    .catch(() =>
      run(plainRequest(id)).then(told("The earlier settings don't fit the new code: these are the defaults.")),
    );
};

const outcomeText = (before: RunVerdict | undefined, now: RunVerdict | undefined): string => {
  if (now === undefined) return before === undefined ? "" : `It no longer ${violatesText(before)}.`;
  if (before === undefined) return `It now ${violatesText(now)}.`;
  return before.property === now.property
    ? `It still ${violatesText(now)}.`
    : `It no longer ${violatesText(before)}, but it ${violatesText(now)}.`;
};

const runsWithoutFaults = 100;

/**
 * The searches to run on the file. As in grading, a hand-in is first searched without faults, because a counterexample
 * without faults is easier to read.
 */
const searchesOf = ({ request, file }: RunStore): readonly Questions["find"]["ask"][] => {
  const settings = settingsOf(request.value!);
  if (file.value?.exercise === undefined) return [{ request: settings }];
  const at = (stage: string): RunRequest => ({ ...settings, set: { ...settings.set, stage } });
  return [{ request: at("no-faults"), runs: runsWithoutFaults }, { request: at("faults") }];
};

/** Searches with the present settings. The present run stays unless a violation is found. */
export const searchFurther = (store: RunStore, foundNotice = ""): Promise<void> =>
  store.attempt(async () => {
    let search: Search | null = null;
    for (const question of searchesOf(store))
      if (search?.found == null) search = await store.simulator.ask("find", question);
    if (search?.found != null) {
      await store.start(search.found, "counterexample");
      store.notice.value = foundNotice;
    }
    store.search.value = search;
  }, "Searching random runs");

/**
 * Reruns the present run on a new version of the file. If the new code cannot be run, this rejects, and the previous
 * run stays usable.
 */
export const rerunFile = async (store: RunStore, file: ScenarioFile): Promise<void> => {
  const before = store.violation.value;
  const { card, run, sentence } = await store.simulator.switchFile(file, async (ask) => ({
    card: await ask("describe", { id: file.id }),
    ...(await repeat(store, ask, file.id)),
  }));
  store.adopt(file, card, run);
  const now = store.violation.value;
  const changed = `${file.path} has changed.`;
  store.notice.value = `${changed} ${sentence} ${outcomeText(before, now)}`.trim();
  // If the violation is gone, or a hand-in's run has none, search further: an edit can move a bug out of one run
  // without fixing it, and a student wants to know what fails next.
  if (now !== undefined || (before === undefined && file.exercise === undefined)) return;
  const earlier = before === undefined ? "has no violation" : `no longer ${violatesText(before)}`;
  await searchFurther(store, `${changed} The earlier run ${earlier}, but this run fails.`);
};
