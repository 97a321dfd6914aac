/* Places the labels of a step in the ring: the events at their processes, and the messages of each link as a dialogue. */
import { type Label, lengthOf } from "../../tools/lesson-engine/draw/lay-out-scene.ts";
import { along, LabelPlacer, type Segment } from "../../tools/lesson-engine/draw/place-labels.ts";
import { type Box, squareAt, wrapped } from "../../tools/lesson-engine/draw/shapes.ts";
import type { Arrow, Figure, Point } from "../../tools/lesson-engine/index.ts";
import { widthOf } from "../../tools/trace/svg/text-width.ts";
import { boxesOf } from "../playground/draw-ring.ts";
import { type Position, pointOn, type Ring } from "../playground/lay-out-ring.ts";

/** What a label stands for. Equal messages on one link share a label. */
type Subject =
  | { readonly kind: "messages"; readonly arrows: readonly Arrow[] }
  | { readonly kind: "event"; readonly point: Point }
  | { readonly kind: "summary"; readonly row: number };

export type Note = Subject & Label;

/** Where a message waits at the end of a step, or gets lost. */
export const restShare = 0.42;
/** The room at the left of a message's label, for its direction. */
export const markWidth = 16;
const gap = 2;

export const noteSizeOf = ({ size }: Ring): number => Math.max(11, Math.min(14, size - 1));

/** The messages that the ring shows: those of this step, and those that are still on their way. */
export const arrowsOf = ({ arrows }: Figure): readonly Arrow[] =>
  arrows
    .filter(({ isCurrent, fate }) => isCurrent || fate === "in transit")
    .toSorted((one, other) => one.sentRow - other.sentRow);

const groupsOf = <Item>(items: readonly Item[], keyOf: (item: Item) => unknown): readonly (readonly Item[])[] =>
  [...new Set(items.map(keyOf))].map((key) => items.filter((item) => keyOf(item) === key));

/** A label at the origin. */
const noteOf = (subject: Subject, content: string, ring: Ring): Note => {
  const size = noteSizeOf(ring);
  // A number stays with the word before it.
  const glued = content.replace(/ (?=\d+\??$)/, "\u00a0").split("\n");
  const lines = glued
    .flatMap((line) => wrapped(line, ring.width < 520 ? 15 : 34))
    .map((line) => line.replace("\u00a0", " "));
  const width = Math.max(...lines.map((line) => widthOf(line, size))) + (subject.kind === "messages" ? markWidth : 0);
  const box = { x: 0, y: 0, width: width + 10, height: lines.length * (size + 2) + 5 };
  return { ...subject, text: lines.join("\n"), box };
};

type Size = Pick<Box, "width" | "height">;

const sizeOf = (notes: readonly Note[]): Size => ({
  width: Math.max(...notes.map(({ box }) => box.width)),
  height: notes.reduce((sum, { box }) => sum + box.height + gap, -gap),
});

const stackedIn = (notes: readonly Note[], { x, y, width }: Box): readonly Note[] =>
  notes.map((note, at) => ({
    ...note,
    box: { ...note.box, x: x + (width - note.box.width) / 2, y: y + sizeOf(notes.slice(0, at)).height + gap },
  }));

/** A box that lies in the direction of `angle`, with its nearest edge or corner `distance` away. */
const boxTowards = ({ x, y }: Position, angle: number, distance: number, { width, height }: Size): Box => {
  const cos = Math.cos(angle);
  const sin = Math.sin(angle);
  const pushed = (share: number): number => Math.max(-1, Math.min(1, 2 * share));
  return {
    x: x + distance * cos + ((pushed(cos) - 1) * width) / 2,
    y: y + distance * sin + ((pushed(sin) - 1) * height) / 2,
    width,
    height,
  };
};

const boxesAround = (place: Position, size: Size, { radius, width }: Ring): readonly Box[] => {
  const outward = place.x < width / 2 - 1 ? Math.PI : 0;
  return [11, 24, 44].flatMap((by) =>
    [0, 4, 1, -1, 2, -2, 3, -3].map((turn) => boxTowards(place, outward + (turn * Math.PI) / 4, radius + by, size)),
  );
};

/** The side of the link that faces away from the middle of the ring comes first. */
const boxesAlong = ({ x1, y1, x2, y2 }: Segment, size: Size, { width, height }: Ring): readonly Box[] => {
  const normal = Math.atan2(y2 - y1, x2 - x1) + Math.PI / 2;
  const facesOut = Math.cos(normal) * (x1 + x2 - width) + Math.sin(normal) * (y1 + y2 - height) > 0;
  const sides = facesOut ? [normal, normal + Math.PI] : [normal + Math.PI, normal];
  const places = [0.5, 0.35, 0.65, 0.2, 0.8].map((share) => ({ x: x1 + share * (x2 - x1), y: y1 + share * (y2 - y1) }));
  return [
    ...[18, 34, 54].flatMap((by) => sides.flatMap((side) => places.map((place) => boxTowards(place, side, by, size)))),
    ...places.map(({ x, y }) => ({ ...size, x: x - size.width / 2, y: y - size.height / 2 })),
  ];
};

const dialoguesOf = (arrows: readonly Arrow[], ring: Ring) =>
  groupsOf(arrows, ({ from, to }) => `${Math.min(from, to)} ${Math.max(from, to)}`).map((onLink) => {
    const [start, end] = [0, 1].map((share) => pointOn(ring, onLink[0]!.from, onLink[0]!.to, share, 0));
    const notes = groupsOf(onLink, ({ from, text, fate }) => `${from} ${fate === "lost"} ${text}`).map((alike) =>
      noteOf({ kind: "messages", arrows: alike }, `${alike[0]!.text}${alike[1] ? ` ×${alike.length}` : ""}`, ring),
    );
    return { notes, link: { x1: start!.x, y1: start!.y, x2: end!.x, y2: end!.y } };
  });

/** A label on a short link would hide most of its arrows. */
const shortLinkBoxes = (link: Segment): readonly Box[] =>
  lengthOf(link) > 200
    ? []
    : [0.1, 0.3, 0.5, 0.7, 0.9].map((share) => along(link, share)).map(([x, y]) => squareAt({ x, y }, 11));

/** The labels at the end of a step. They keep these places while it plays. */
export const notesOf = (figure: Figure, startRow: number, ring: Ring): readonly Note[] => {
  const arrows = arrowsOf(figure);
  const dialogues = dialoguesOf(arrows, ring);
  const ends = arrows.map(({ from, to, fate }) => pointOn(ring, from, to, fate === "delivered" ? 1 : restShare));
  const placer = new LabelPlacer(
    { x: 1, y: 1, width: ring.width - 2, height: ring.height - 2 },
    dialogues.map(({ link }) => link),
    [
      ...boxesOf(ring),
      ...dialogues.flatMap(({ link }) => shortLinkBoxes(link)),
      ...ends.map((end) => squareAt(end, 8)),
    ],
  );
  const points = figure.points.filter(({ isCurrent, isAtFault }) => isCurrent || isAtFault);
  const events = groupsOf(points, ({ lane }) => lane).flatMap((atLane) => {
    const notes = atLane.map((point) =>
      noteOf({ kind: "event", point }, [point.text, point.detail ?? []].flat().join("\n"), ring),
    );
    return stackedIn(notes, placer.place(boxesAround(ring.places[atLane[0]!.lane]!, sizeOf(notes), ring)));
  });
  // A dialogue that repeats another is shown only where it hides nothing, and only if no links cross.
  const alike = groupsOf(dialogues, ({ notes }) => notes.map(({ text }) => text).join("\n"));
  const messages = alike
    .map((group) => group[0]!)
    .toSorted((one, other) => sizeOf(other.notes).height - sizeOf(one.notes).height)
    .flatMap(({ notes, link }) => stackedIn(notes, placer.place(boxesAlong(link, sizeOf(notes), ring))));
  const summaries = figure.summaries
    .filter(({ row }) => row > startRow)
    .flatMap(({ row, text }) => {
      const note = noteOf({ kind: "summary", row }, text, ring);
      const { width, height } = note.box;
      const places = [1, 0, 0.5, 0.35, 0.65].flatMap((down) =>
        [0, 1, 0.5, 0.3, 0.7].map((right) => ({ x: right * (ring.width - width), y: down * (ring.height - height) })),
      );
      return stackedIn([note], placer.place(places.map((place) => ({ ...place, width, height }))));
    });
  const repeats = alike
    .flatMap((group) => (ring.places.length > 3 ? [] : group.slice(1)))
    .flatMap(({ notes, link }) => {
      const box = placer.placeIfClear(boxesAlong(link, sizeOf(notes), ring));
      return box === undefined ? [] : stackedIn(notes, box);
    });
  return [...summaries, ...events, ...messages, ...repeats];
};
