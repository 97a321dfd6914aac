import { positionOfTime, timeOf } from "../../tools/trace/diagram/axis.ts";
import { reordered } from "../../tools/trace/diagram/lanes.ts";
import { moved, positionAt } from "../../tools/trace/diagram/viewport.ts";
import type { EditablePicture } from "../diagram/draw-frame.ts";
import { pickCut, pickHead, pickLane } from "../diagram/pick-event.ts";
import type { RunStore } from "./run-store.ts";

/** What a drag in the diagram does. */
export interface Gesture {
  readonly cursor: string;
  move(x: number, y: number): void;
  end?(): Promise<void>;
}

/** Delivers a message earlier or later, within its limits. */
const headDrag = (store: RunStore, { scene, viewport }: EditablePicture, row: number): Gesture => {
  const { messages, processes } = scene;
  let selecting: Promise<void> | undefined;
  let to = messages.endsAt[row]!;
  return {
    cursor: "ew-resize",
    move(x) {
      to = positionAt(viewport, x);
      selecting ??= store.pick(messages.end[row]!, false);
      const limits = store.selected.value?.message;
      if (limits == null || limits.send !== messages.send[row]) return;
      const earliest = positionOfTime(scene, limits.earliestMs);
      const latest = positionOfTime(scene, limits.latestMs);
      store.view.drag.value = { row, to: Math.min(latest, Math.max(earliest, to)), earliest, latest };
    },
    async end() {
      await selecting;
      const limits = store.selected.value?.message;
      if (limits == null) return;
      const atMs = Math.min(limits.latestMs, Math.max(limits.earliestMs, timeOf(scene, to)));
      const label = `${processes[limits.from]} → ${processes[limits.to]} ${to > messages.endsAt[row]! ? "later" : "earlier"}`;
      await store.decide(
        limits.send,
        { kind: "arrives", afterUs: Math.round((atMs - limits.sentAtMs) * 1_000) },
        label,
      );
    },
  };
};

/** The gesture that begins at a point: it moves a lane, the cut, the head of an arrow, or the diagram. */
export const gestureAt = (
  store: RunStore,
  picture: EditablePicture,
  fromX: number,
  fromY: number,
  canFork: boolean,
): Gesture => {
  const { view } = store;
  const { viewport } = picture;
  const lane = fromX < viewport.namesWidth ? pickLane(picture, fromY) : null;
  const order = view.order.value;
  if (lane !== null)
    return {
      cursor: "ns-resize",
      move(_x, y) {
        const other = pickLane(picture, y);
        if (other !== null) view.order.value = reordered(order, lane, order.indexOf(other));
      },
    };
  const node = pickCut(picture, fromX, fromY);
  if (node !== null)
    return {
      cursor: "col-resize",
      move(x) {
        view.cut.value = new Map(view.cut.value).set(node, positionAt(viewport, x));
      },
    };
  const row = canFork ? pickHead(picture, fromX, fromY) : null;
  return row === null
    ? { cursor: "", move: (x) => view.move(moved(viewport, fromX - x)) }
    : headDrag(store, picture, row);
};
