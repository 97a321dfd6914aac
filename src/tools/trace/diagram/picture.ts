import type { EventId } from "../../../model/index.ts";
import { outcomes, type Scene } from "../scene/scene.ts";
import type { Lanes } from "./lanes.ts";
import { positionAt, type Viewport, xOf } from "./viewport.ts";
import { EndIndex, firstFrom, SendIndex } from "./visible-rows.ts";

/** Indexes that make the time to draw a frame independent of the length of the run (bench: studio, time of a frame). */
export interface SceneIndex {
  readonly ends: EndIndex;
  readonly sends: SendIndex;
  readonly operationEnds: EndIndex;
  readonly operationStarts: Float64Array;
  readonly stampPositions: Float64Array;
  /** The calls and replies of operations, which are labelled in the history. */
  readonly inHistory: ReadonlySet<EventId | null>;
}

/** Indexes a scene. */
export const indexOf = (scene: Scene): SceneIndex => ({
  ends: new EndIndex(scene.messages.endsAt),
  sends: new SendIndex(scene),
  operationEnds: new EndIndex(Float64Array.from(scene.operations, ({ until }) => until)),
  operationStarts: Float64Array.from(scene.operations, ({ from }) => from),
  stampPositions: Float64Array.from(scene.stamps, ({ at }) => at),
  inHistory: new Set(scene.operations.flatMap(({ call, answer }) => [call, answer])),
});

/** A selected event, with the sorted ids of its causal past and future. */
export interface Selected {
  readonly id: EventId;
  readonly past: Float64Array;
  readonly future: Float64Array;
}

/** What the diagram shows now. */
export interface Picture extends SceneIndex {
  readonly scene: Scene;
  readonly lanes: Lanes;
  readonly viewport: Viewport;
  /** Later events are not drawn yet; infinite to show the whole run. */
  readonly playhead: number;
  /** Events that violate a property, once all of them have happened. */
  readonly marked: ReadonlySet<EventId>;
  readonly selection: Selected | null;
  /** Matches of a search, or a causal chain. All other events are dimmed. */
  readonly highlighted: ReadonlySet<EventId> | null;
  /** Where this run begins to differ from the one that it is compared with. */
  readonly divergence: number | null;
  /** A printed picture can't be zoomed, so it draws every row, and tries every label in full. */
  readonly isPrinted: boolean;
}

/** A line between two points. */
export type Segment = readonly [fromX: number, fromY: number, toX: number, toY: number];

/** Rows that are drawn one by one; if more are visible, their density is drawn. */
export const rowsMaxOf = ({ isPrinted }: Picture): number => (isPrinted ? Number.POSITIVE_INFINITY : 700);

const stubWidth = 9;

/** The last position that is drawn. */
export const lastVisible = ({ viewport, playhead }: Picture): number =>
  Math.min(positionAt(viewport, viewport.width), playhead + 1e-6);

/** The rows of the messages in view; null if they are too many. */
export const visibleMessages = (picture: Picture): readonly number[] | null => {
  const { sentAt, endsAt } = picture.scene.messages;
  const from = positionAt(picture.viewport, 0);
  const first = picture.ends.firstEndingAfter(from);
  const rowsMax = rowsMaxOf(picture);
  const rows: number[] = [];
  for (let row = firstFrom(sentAt, lastVisible(picture)) - 1; row >= first; row--) {
    if (endsAt[row]! >= from) rows.push(row);
    if (rows.length > rowsMax) return null;
  }
  return rows.reverse();
};

/** The rows of the local events in view; none if they are too many. */
export const visiblePoints = (picture: Picture): readonly number[] => {
  const { at } = picture.scene.points;
  const first = firstFrom(at, picture.viewport.from);
  const length = firstFrom(at, lastVisible(picture)) - first;
  return length > rowsMaxOf(picture) ? [] : Array.from({ length }, (_, row) => first + row);
};

/** The arrow of a message, up to the playhead. Null if one of its lanes is hidden. */
export const arrowOf = ({ scene: { messages }, lanes, viewport, playhead }: Picture, row: number): Segment | null => {
  const fromY = lanes.processes.get(messages.from[row]!);
  const toY = lanes.processes.get(messages.to[row]!);
  if (fromY === undefined || toY === undefined) return null;
  const sentAt = messages.sentAt[row]!;
  const endsAt = messages.endsAt[row]!;
  const fromX = xOf(viewport, sentAt);
  const width = (endsAt - sentAt) * viewport.scale;
  const height = toY - fromY;
  const arrives = messages.outcome[row] === outcomes.delivered;
  const isPending = messages.outcome[row] === outcomes.pending;
  const widthMin = isPending ? Math.min(70, Math.max(stubWidth, viewport.scale * 0.7)) : stubWidth;
  // A message that does not arrive ends short of its receiver.
  const x = arrives ? width : Math.max(widthMin, width);
  const y = arrives ? height : height - Math.sign(height) * 20;
  const share = playhead >= endsAt || endsAt === sentAt ? 1 : (playhead - sentAt) / (endsAt - sentAt);
  return [fromX, fromY, fromX + x * share, fromY + y * share];
};
