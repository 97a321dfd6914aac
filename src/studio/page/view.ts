import { batch, computed, type ReadonlySignal, type Signal, signal } from "@preact/signals";
import type { EventId, NodeId } from "../../model/index.ts";
import { namesWidthIn, namesWidthOf } from "../../tools/trace/diagram/lane-names.ts";
import { fitted, revealing, spanOf, type Viewport } from "../../tools/trace/diagram/viewport.ts";
import type { Scene } from "../../tools/trace/scene/scene.ts";
import { type Cut, straightCut } from "../diagram/cut.ts";
import type { Drag } from "../diagram/draw-frame.ts";
import { type Entry, entriesOf } from "../diagram/entries.ts";
import { matcherOf } from "../diagram/query.ts";

/** The playhead of a run that is shown to its end. */
export const whole: number = Number.POSITIVE_INFINITY;

/**
 * The width of a column in pixels. `min` is the narrowest at which a whole run is still shown, and `exampleMax`
 * replaces `max` in an example.
 */
const columnWidth = { min: 34, usual: 62, max: 120, exampleMax: 200 } as const;
const pixelsPerSecond = 150;

/** How the user looks at a scene. */
export class View {
  readonly scene: Signal<Scene | null> = signal(null);
  readonly viewport: Signal<Viewport>;
  /** The position up to which events are drawn. */
  readonly playhead: Signal<number> = signal(whole);
  readonly isPlaying: Signal<boolean> = signal(false);
  readonly speed: Signal<number> = signal(1);
  /** Processes from top to bottom. */
  readonly order: Signal<readonly NodeId[]>;
  readonly hidden: Signal<readonly NodeId[]>;
  readonly lanes: ReadonlySignal<readonly NodeId[]> = computed(() =>
    this.order.value.filter((node) => !this.hidden.value.includes(node)),
  );
  readonly drag: Signal<Drag | null> = signal(null);
  readonly cut: Signal<Cut | null> = signal(null);
  readonly divergence: Signal<number | null> = signal(null);
  /** All but the violation is dimmed. */
  readonly isDimmed: Signal<boolean> = signal(false);
  readonly query: Signal<string> = signal("");
  readonly entries: ReadonlySignal<readonly Entry[]> = computed(() =>
    this.scene.value === null ? [] : entriesOf(this.scene.value),
  );
  /** Null without a query. */
  readonly matches: ReadonlySignal<readonly Entry[] | null> = computed(() =>
    this.query.value.trim() === "" ? null : this.entries.value.filter(matcherOf(this.scene.value!, this.query.value)),
  );
  /**
   * The part that the user chose. The playhead alone does not identify it, since several captions may end at one
   * position.
   */
  readonly #chosenPart: Signal<number> = signal(-1);
  /** The part of an example that the playhead is in; -1 if the whole run is shown. */
  readonly part: ReadonlySignal<number> = computed(() => {
    const captions = this.scene.value?.captions ?? [];
    const playhead = this.playhead.value;
    const chosen = this.#chosenPart.value;
    return captions[chosen]?.until === playhead ? chosen : captions.findIndex(({ until }) => until >= playhead);
  });
  /** The last event up to the playhead; undefined if the whole run is shown. */
  readonly lastShown: ReadonlySignal<EventId | undefined> = computed(() => {
    const playhead = this.playhead.value;
    if (playhead === whole) return undefined;
    const caption = this.scene.value?.captions[this.part.value];
    if (caption?.until === playhead) return caption.last;
    return this.entries.value.findLast(({ at }) => at <= playhead)?.event ?? 0;
  });
  /** The viewport that `frame` last set. Until the user moves the viewport, it adapts to the width of the window. */
  #framed: Viewport | null = null;

  /** @param twin A view that shares its viewport and lanes. */
  constructor(twin?: View) {
    this.viewport = twin?.viewport ?? signal({ from: 0, scale: columnWidth.usual, width: 1_000, namesWidth: 0 });
    this.order = twin?.order ?? signal([]);
    this.hidden = twin?.hidden ?? signal([]);
  }

  show(scene: Scene): void {
    this.scene.value = scene;
    this.cut.value = null;
    this.#measure(this.viewport.value.width);
    if (scene.processes.length === this.order.value.length) return;
    this.order.value = scene.processes.map((_, node) => node);
    this.hidden.value = [];
  }

  #measure(width: number): void {
    const scene = this.scene.value;
    const namesWidth = scene === null ? namesWidthOf([], width) : namesWidthIn(scene, width);
    const { value } = this.viewport;
    if (value.width !== width || value.namesWidth !== namesWidth) this.viewport.value = { ...value, width, namesWidth };
  }

  /** Moves the playhead to the end of a part of an example. If there is no such part, shows the whole run. */
  showPart(part: number): void {
    batch(() => {
      this.#chosenPart.value = part;
      this.stopAt(this.scene.value!.captions[part]?.until ?? whole);
    });
  }

  /** Moves the viewport, but not away from the run. */
  move(viewport: Viewport): void {
    const { start = 0, end = 0 } = this.scene.value ?? {};
    this.viewport.value = { ...viewport, from: Math.max(start, Math.min(end - spanOf(viewport) / 4, viewport.from)) };
  }

  resize(width: number): void {
    if (width === this.viewport.value.width) return;
    const isFramed = this.#framed === this.viewport.value;
    this.#measure(width);
    if (isFramed) this.frame();
    else if (this.playhead.value !== whole) this.reveal(this.playhead.value);
  }

  /** Shows the whole run if it stays legible, or else its violation or its beginning. */
  frame(): void {
    const { start, end, layout, marks, loopFrom, captions } = this.scene.value!;
    const all = fitted(this.viewport.value, start, end);
    const widest = captions.length === 0 ? columnWidth.max : columnWidth.exampleMax;
    const legible = all.scale < columnWidth.min ? columnWidth.usual : Math.min(all.scale, widest);
    this.viewport.value = layout.axis === "time" ? all : { ...all, scale: legible };
    if (this.viewport.value.scale > all.scale)
      this.reveal(Math.min(this.playhead.value, marks.at(-1)?.at ?? (loopFrom === null ? start : end)));
    this.#framed = this.viewport.value;
  }

  fit(): void {
    const { start, end } = this.scene.value!;
    this.stopAt(whole);
    this.viewport.value = fitted(this.viewport.value, start, end);
  }

  reveal(at: number): void {
    const { value } = this.viewport;
    const isRestVisible = at >= value.from && value.from + spanOf(value) >= this.scene.value!.end;
    if (!isRestVisible) this.move(revealing(value, at, 0.15));
  }

  stopAt(at: number): void {
    batch(() => {
      this.isPlaying.value = false;
      this.playhead.value = at;
      if (at !== whole) this.reveal(at);
    });
  }

  togglePlay(): void {
    if (this.playhead.value === whole) this.playhead.value = this.viewport.value.from;
    this.isPlaying.value = !this.isPlaying.value;
  }

  toggleCut(): void {
    const viewport = this.viewport.value;
    const scene = this.scene.value!;
    const middle = Math.floor((viewport.from + Math.min(scene.end, viewport.from + spanOf(viewport))) / 2) + 0.5;
    this.cut.value = this.cut.value === null ? straightCut(scene, middle) : null;
  }

  /** Advances the playhead for `realMs` of real time, and keeps the playhead in view. */
  advance(realMs: number): void {
    const pixels = (realMs / 1_000) * pixelsPerSecond * this.speed.value;
    const at = this.playhead.value + pixels / this.viewport.value.scale;
    if (at >= this.scene.value!.end) return this.stopAt(whole);
    batch(() => {
      this.playhead.value = at;
      this.reveal(at);
    });
  }
}
