import type { JSX } from "preact";
import { useMemo } from "preact/hooks";
import { drawFigure, drawRoutes } from "../../tools/lesson-engine/draw/draw-figure.ts";
import type { Room } from "../../tools/lesson-engine/draw/grid.ts";
import { layOutScenes } from "../../tools/lesson-engine/draw/lay-out-scene.ts";
import { handleSize } from "../../tools/lesson-engine/draw/place-handles.ts";
import type { Box, Drawing } from "../../tools/lesson-engine/draw/shapes.ts";
import { type Arrow, type Frame, laneId } from "../../tools/lesson-engine/frame.ts";
import { figureWords } from "../../tools/lesson-engine/frame-words.ts";
import type { Position } from "../playground/lay-out-ring.ts";
import { discOf, drawStepRing, layOutRing } from "./draw-step-ring.ts";
import { SvgOf, useWidth } from "./drawing-view.tsx";
import type { WalkProps } from "./lesson-controls.tsx";
import type { LessonWalk } from "./lesson-walk.ts";
import { lightUp, namedBy } from "./light-up.ts";
import { pagePalette } from "./page-palette.ts";
import type { StepPlayer } from "./step-player.ts";
import { TaskSpots } from "./task-view.tsx";

export interface StepProps extends WalkProps {
  readonly player: StepPlayer;
  readonly height: number;
  readonly scale: number;
}

/** One of the two pictures of a step. Boxes are given by their middles. */
interface Painter {
  /** Without a row, it draws the still picture of the step's end. It has a handle for each touchable message. */
  draw(row: number | undefined, touchable: readonly Arrow[]): Drawing & { readonly handles: readonly Position[] };
  laneAt(lane: number): Box;
}

const painterOf = (walk: LessonWalk, frame: Frame, isRing: boolean, room: Room): Painter => {
  const { figures, at } = walk.figuresOfRun(frame);
  const { startRow } = frame;
  const faultsBefore = figures[at - 1]?.points.flatMap(({ id, isAtFault }) => (isAtFault ? id : [])) ?? [];
  const points = frame.figure.points.map((one) => ({ ...one, isAtFault: faultsBefore.includes(one.id) }));
  const figure = walk.isJudged ? frame.figure : { ...frame.figure, points };
  if (isRing) {
    // The scale stays the same through a run.
    const { timerUsMax } = walk.lesson.frames.findLast(({ run, ring }) => run === frame.run && ring)!.ring!;
    const scene = layOutRing(figure, { ...frame.ring!, timerUsMax }, startRow, room);
    const size = 2 * scene.ring.radius + 20;
    return {
      draw: (row = Number.POSITIVE_INFINITY, touchable) => ({
        ...drawStepRing(scene, { startRow, row }),
        handles: touchable.map((arrow) => discOf(arrow, scene, { startRow, row })),
      }),
      laneAt: (lane) => ({ ...scene.ring.places[lane]!, width: size, height: size }),
    };
  }
  const scenes = layOutScenes(figures, room);
  const scene = { ...scenes[at]!, figure };
  const { xOf, headHeight, lanePitch } = scene.grid;
  return {
    draw(row, touchable) {
      if (row === undefined) return { ...drawFigure(scene, pagePalette), handles: [] };
      const playhead = { startRow, row, before: scenes[at - 1] };
      const routes = drawRoutes(touchable, scene, playhead, pagePalette);
      return { ...drawFigure(scene, pagePalette, playhead, routes), handles: routes.handles };
    },
    laneAt: (lane) => ({
      x: xOf(lane),
      y: headHeight / 2,
      width: Math.min(130, lanePitch - 2),
      height: headHeight + 4,
    }),
  };
};

/** The diagram or the ring, as far as the step has played. */
export const MovingFigure = ({ walk, player, height, scale }: StepProps): JSX.Element => {
  const [element, width, shownHeight] = useWidth();
  const { frame } = player;
  const task = player.task.value;
  const view = walk.viewOf(frame);
  const painter = useMemo(
    () => (width === 0 ? undefined : painterOf(walk, frame, view === "ring", { width: width / scale, height })),
    [walk, walk.isJudged, frame, view, width, height, scale],
  );
  const touchable = frame.figure.arrows.filter((arrow) => task?.targets.some(({ id }) => id === arrow.id));
  const drawing = painter?.draw(player.isOver.value ? undefined : player.row.value, touchable);
  const boxInDrawing = (id: string): Box => {
    const handle = drawing!.handles[touchable.findIndex((one) => one.id === id)];
    if (handle !== undefined) return { ...handle, width: handleSize, height: handleSize };
    return painter!.laneAt(frame.figure.lanes.findIndex((_, lane) => laneId(lane) === id));
  };
  // In a presentation or a frame, the drawing shrinks to the height that is left, and stands in the middle.
  const boxOf = (id: string): Box => {
    const box = boxInDrawing(id);
    const zoom = Math.min(width / drawing!.width, shownHeight / drawing!.height);
    const x = (width - zoom * drawing!.width) / 2 + zoom * box.x;
    return { x, y: zoom * box.y, width: zoom * box.width, height: zoom * box.height };
  };
  return (
    <div class="stage">
      <div ref={element} class="drawing" role="img" aria-label={figureWords(frame.figure)}>
        {drawing !== undefined && <SvgOf key={view} drawing={lightUp(drawing, namedBy(player))} />}
      </div>
      {drawing !== undefined && task !== undefined && (
        <TaskSpots
          key={`${frame.id} ${player.at.value}`}
          {...{ player, task, boxOf }}
          room={{ width, height: shownHeight }}
        />
      )}
    </div>
  );
};
