import { moved, zoomed } from "../../tools/trace/diagram/viewport.ts";
import type { Entry } from "../diagram/entries.ts";
import type { RunStore } from "./run-store.ts";

/** The drawn event that is selected, or the send of a drawn message. */
const cursorOf = ({ view, selected }: RunStore): Pick<Entry, "event" | "node" | "message"> => {
  const { id, node = 0 } = selected.value ?? {};
  const entries = view.entries.value;
  if (id !== undefined) return entries.find(({ event }) => event === id) ?? { event: id, node, message: null };
  const first = entries.find(({ at }) => at >= view.viewport.value.from);
  return { event: (first?.event ?? 0) - 0.5, node: first?.node ?? 0, message: null };
};

const go = (store: RunStore, event: number | undefined): void => {
  if (event !== undefined) void store.goTo(event);
};

/** Selects the next or the previous of some events. */
export const step = (store: RunStore, by: 1 | -1, among: readonly Entry[]): void => {
  const { event } = cursorOf(store);
  go(store, (by === 1 ? among.find((one) => one.event > event) : among.findLast((one) => one.event < event))?.event);
};

const inLane = (store: RunStore, lane: number | undefined): readonly Entry[] =>
  store.view.entries.value.filter(({ node }) => node === lane);

const changeLane = (store: RunStore, by: 1 | -1): void => {
  const { event, node } = cursorOf(store);
  const lanes = store.view.lanes.value.filter((lane) => lane === node || inLane(store, lane).length > 0);
  const entries = inLane(store, lanes[lanes.indexOf(node) + by]);
  go(store, (entries.find((one) => one.event > event) ?? entries.at(-1))?.event);
};

/** Follows the next message that the selected process sends. */
const follow = (store: RunStore): void => {
  const { event, node } = cursorOf(store);
  const { send, from, end } = store.view.scene.value!.messages;
  go(store, end[send.findIndex((id, row) => id >= event && from[row] === node && end[row]! >= 0)]);
};

type Actions = { readonly [key: string]: (store: RunStore) => unknown };

/** The keys that act on the diagram only while it has the focus, because they have other uses elsewhere. */
const inDiagram: Actions = {
  ArrowRight: (store) => step(store, 1, inLane(store, cursorOf(store).node)),
  ArrowLeft: (store) => step(store, -1, inLane(store, cursorOf(store).node)),
  ArrowDown: (store) => changeLane(store, 1),
  ArrowUp: (store) => changeLane(store, -1),
  PageDown: ({ view }) => view.move(moved(view.viewport.value, view.viewport.value.width / 2)),
  PageUp: ({ view }) => view.move(moved(view.viewport.value, -view.viewport.value.width / 2)),
  " ": ({ view }) => view.togglePlay(),
};

const anywhere: Actions = {
  "]": (store) => step(store, 1, store.view.entries.value),
  "[": (store) => step(store, -1, store.view.entries.value),
  m: follow,
  b: (store) => go(store, store.view.scene.value!.messages.send[cursorOf(store).message ?? -1]),
  "+": ({ view }) => view.move(zoomed(view.viewport.value, 1.4)),
  "-": ({ view }) => view.move(zoomed(view.viewport.value, 1 / 1.4)),
  "0": ({ view }) => view.fit(),
  x: ({ view }) => view.toggleCut(),
  u: (store) => store.undo(),
  "/": () => document.querySelector<HTMLElement>("input[type=search]")?.focus(),
};

/** The keys that step through an example. Page Up and Page Down are included because presentation remotes send them. */
const walkSteps: { readonly [key: string]: 1 | -1 } = { ArrowRight: 1, PageDown: 1, ArrowLeft: -1, PageUp: -1 };

/** In an example these keys walk through its parts, except on a slider, or in the diagram with a selected event. */
const walkAction = (
  { view, selected }: RunStore,
  { key, target, shiftKey }: KeyboardEvent,
): Actions[string] | undefined => {
  const by = walkSteps[key];
  const isInDiagram = target instanceof HTMLCanvasElement && selected.value !== null;
  const isOnSlider = target instanceof HTMLInputElement && target.type === "range";
  if (by === undefined || shiftKey || isInDiagram || isOnSlider || view.scene.value!.captions.length === 0)
    return undefined;
  return (store) => store.showPart(view.part.value + by);
};

/** Whether a key belongs to a field, a dialog or the browser. */
export const isTaken = ({ target, ctrlKey, metaKey, altKey }: KeyboardEvent): boolean =>
  metaKey ||
  ctrlKey !== altKey ||
  (target instanceof Element && target.closest("[type=search], [type=number], [type=text], select, dialog") !== null);

/** Handles the keys of a page with a diagram. */
export const onKey = (store: RunStore, event: KeyboardEvent): void => {
  if (isTaken(event) || store.view.scene.value === null) return;
  if (event.key === "Escape") return store.deselect();
  const action =
    anywhere[event.key.toLowerCase()] ??
    walkAction(store, event) ??
    (event.target instanceof HTMLCanvasElement ? inDiagram[event.key] : undefined);
  if (action === undefined) return;
  event.preventDefault();
  action(store);
};
