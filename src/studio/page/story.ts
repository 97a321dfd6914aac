import { batch, computed, type ReadonlySignal, type Signal, signal } from "@preact/signals";
import { fitted, spanOf } from "../../tools/trace/diagram/viewport.ts";
import { cutMs, cutStepMs, latestCutMs, startMs, storyRequest } from "../engine/story-request.ts";
import { prefersStill } from "./reduced-motion.ts";
import type { RunStore } from "./run-store.ts";

/** The run continues for a moment after the decisive reply, so that the user can read the reply. */
const lingerMs = 12;
const pixelsPerMs = 2.6;
const layout = { axis: "time", isFocused: false, isFolded: true, labels: "none" } as const;

/** Where the story is. */
export type Chapter = "running" | "cut off" | "stale read" | "repaired" | "consistent";

/**
 * The story of the stale read: a leader that was cut off still answers reads, until the fix makes it ask a majority
 * first.
 */
export class StaleReadStory {
  readonly confirmsReads: Signal<boolean> = signal(false);
  readonly #store: RunStore;
  readonly #cutAtMs: Signal<number | null> = signal(null);
  /**
   * The time at which playback stops: just after the stale reply, or after the reply that had to wait for the network
   * to heal.
   */
  readonly #pointMs: ReadonlySignal<number> = computed(() => {
    const { marks, operations, end } = this.#store.view.scene.value!;
    const waited = operations.find(({ node, until }) => node === 0 && until > this.#cutAtMs.value! + cutMs);
    return (marks.at(-1)?.at ?? waited?.until ?? end) + lingerMs;
  });
  /** The current chapter. "stale read" and "consistent" are decided by the checker's verdict on the run. */
  readonly chapter: ReadonlySignal<Chapter> = computed(() => {
    const { view, violation, summary, request } = this.#store;
    if (this.#cutAtMs.value === null) return "running";
    const isOver = view.playhead.value >= this.#pointMs.value;
    if (isOver && violation.value !== undefined) return "stale read";
    if (isOver && summary.value!.verdicts.every(({ verdict }) => verdict === "holds")) return "consistent";
    return request.value?.set["confirmsReads"] === true ? "repaired" : "cut off";
  });
  #followed: Chapter = "running";

  constructor(store: RunStore) {
    this.#store = store;
  }

  begin(): Promise<void> {
    this.confirmsReads.value = false;
    return this.#run(null);
  }

  /** Resumes the story from the state that is stored in the current entry of the browser's history. */
  async resume(): Promise<void> {
    const { cutAtMs = null, confirmsReads = false } = history.state ?? {};
    this.confirmsReads.value = confirmsReads;
    await this.#run(cutAtMs);
    if (this.#cutAtMs.value !== null) this.#store.view.playhead.value = this.#pointMs.value;
  }

  /** Separates the leader from the other servers, from the present moment on. */
  cutOff(): Promise<void> {
    const nowMs = Math.max(startMs, Math.min(latestCutMs, this.#store.view.playhead.value));
    return this.#run(Math.ceil(nowMs / cutStepMs) * cutStepMs);
  }

  /** Shows the same seed and the same cut under the other rule for reads. */
  setConfirmsReads(confirmsReads: boolean): Promise<void> {
    this.confirmsReads.value = confirmsReads;
    return this.#run(this.#cutAtMs.value);
  }

  /** Called when the playhead moves, since the story may have reached its next chapter. */
  follow(playheadMs: number): void {
    const { view } = this.#store;
    const chapter = this.chapter.value;
    if (chapter === "running" && playheadMs > latestCutMs && view.isPlaying.value) view.playhead.value = startMs;
    if (chapter === this.#followed) return;
    this.#followed = chapter;
    view.isDimmed.value = chapter === "stale read";
    if (chapter !== "stale read" && chapter !== "consistent") return;
    view.stopAt(this.#pointMs.value);
    view.move(fitted(view.viewport.value, this.#cutAtMs.value! - 90, this.#pointMs.value + 30));
  }

  #run(at: number | null): Promise<void> {
    const store = this.#store;
    const { view } = store;
    const request = storyRequest(at, this.confirmsReads.value);
    view.isPlaying.value = false;
    return store.attempt(async () => {
      const run = await store.simulator.ask("run", {
        request,
        layout,
      });
      history.replaceState({ cutAtMs: at, confirmsReads: this.confirmsReads.value }, "");
      const viewport = { ...view.viewport.value, scale: pixelsPerMs };
      batch(() => {
        store.replace(run);
        this.#cutAtMs.value = at;
        view.move({ ...viewport, from: (at ?? startMs) - spanOf(viewport) * 0.85 });
        view.playhead.value = prefersStill() && at !== null ? this.#pointMs.value : (at ?? startMs);
        view.isPlaying.value = !prefersStill();
      });
    });
  }
}
