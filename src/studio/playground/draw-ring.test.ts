import { expect, it } from "vitest";
import { drawCharacter } from "../../tools/lesson-engine/draw/draw-character.ts";
import type { Character, Picture } from "../../tools/lesson-engine/index.ts";
import { sceneryOf } from "../../tools/lesson-engine/place.ts";
import type { Shape } from "../../tools/trace/svg/markup.ts";
import { pagePalette } from "../lesson/page-palette.ts";
import { type Cluster, drawDisc, drawProcesses } from "./draw-ring.ts";
import { backdropOf } from "./draw-scenery.ts";

const names = ["a", "b", "c"];
const lanes = names.map(() => ({ role: null, face: null, strip: undefined, timer: undefined, isCutOff: false }));
const room = { width: 800, height: 400 };
const backdropWith = (picture: Picture) => backdropOf(lanes, sceneryOf(picture, names), room);

const allIn = (shapes: readonly (Shape | string)[], tag: string): readonly Shape[] =>
  shapes.flatMap((one) =>
    typeof one === "string" ? [] : [...(one.tag === tag ? [one] : []), ...allIn(one.children, tag)],
  );

const processesOf = (picture: Picture, fields: Partial<Cluster> = {}): readonly Shape[] =>
  drawProcesses(backdropWith(picture).ring, {
    names,
    clients: [],
    links: [],
    lanes,
    timerUsMax: 100,
    nowUs: 0,
    ...fields,
  });

it("a lane has its own character, or else is a phone if it is a client, and a server otherwise", () => {
  const outlineOf = (shapes: readonly Shape[]) => allIn(shapes, "path")[0]!.attributes["d"];
  const outlineAs = (as: Character) =>
    outlineOf(drawCharacter({ as, mood: "glad", colour: "", isSolid: false, lines: [] }, 0, 0, 24, pagePalette));
  const drawn = processesOf({ place: (lane) => (lane === "a" ? { as: "disk" } : {}) }, { clients: ["a", "b"] });
  expect(drawn.map((one) => outlineOf([one]))).toEqual([outlineAs("disk"), outlineAs("phone"), outlineAs("server")]);
  expect(new Set((["server", "phone", "disk", "general"] as const).map(outlineAs)).size).toBe(4);
});

it("a place counts from the upper left corner, and the other lanes stay in the ring", () => {
  const corners: { readonly [lane: string]: readonly [number, number] } = { a: [1, 0], b: [0, 1] };
  const [a, b, c] = backdropWith({ place: (lane) => (lane === "c" ? {} : { at: corners[lane]! }) }).ring.places;
  const sideOf = (share: number) => Math.round(share);
  expect([a!, b!].map(({ x, y }) => [sideOf(x / room.width), sideOf(y / room.height)])).toEqual([
    corners["a"],
    corners["b"],
  ]);
  expect(c).toEqual(backdropWith({}).ring.places[2]);
});

it("the lanes of an area share one frame with its name", () => {
  const { ring, background } = backdropWith({ place: (lane) => (lane === "c" ? {} : { area: "Home" }) });
  const frames = allIn(background, "rect").map(({ attributes }) => attributes as Record<string, number>);
  expect([frames.length, allIn(background, "text").flatMap(({ children }) => children)]).toEqual([1, ["Home"]]);
  const { x: left = 0, y: top = 0, width = 0, height = 0 } = frames[0]!;
  const isInside = ring.places.map(({ x, y }) => x > left && x < left + width && y > top && y < top + height);
  expect(isInside).toEqual([true, true, false]);
});

it("a map has a dot for each # of its rows", () => {
  const [dots] = backdropWith({ map: ["#  #", " ## "] }).background;
  expect(dots!.attributes).toMatchObject({ d: "M100 100h100M700 100h100M300 300h300", "stroke-dasharray": "0 200" });
});

it("the arcs of timers of different lengths have one scale", () => {
  const timers = [100, 50, 40].map((dueUs, lane) => ({ ...lanes[lane]!, timer: { setUs: 10 * lane, dueUs } }));
  const circles = allIn(processesOf({}, { lanes: timers, nowUs: 20 }), "circle");
  const arcs = circles.flatMap(({ attributes }) =>
    attributes["class"] === "timer" ? attributes["stroke-dasharray"] : [],
  );
  expect(arcs).toEqual(["0.8 1", "0.3 1", "0.2 1"]);
});

it("a request travels as a filled disc, and a reply as a hollow one", () => {
  const origin = { x: 0, y: 0 };
  const discs = [false, true].map((isReply) => drawDisc({ tone: "blue", isReply }, origin, origin, 9));
  const fills = allIn(discs, "circle").map(({ attributes }) => attributes["fill"]);
  expect(fills).toEqual([pagePalette.blue, pagePalette.surface]);
});
