import { useSignal } from "@preact/signals";
import type { JSX } from "preact";
import { drawFigure } from "../../lesson/draw/draw-figure.ts";
import { figureWords } from "../../lesson/frame-words.ts";
import type { Frame } from "../../lesson/index.ts";
import type { ListedExercise } from "../engine/exercises.ts";
import type { LessonMode } from "../page/address.ts";
import { marks } from "../page/controls.tsx";
import { isTaken } from "../page/keys.ts";
import { useWindowEvent } from "../page/use-window-event.ts";
import { CodePanel } from "./code-panel.tsx";
import { DrawingView, pagePalette, ViewsDrawing } from "./drawing-view.tsx";
import { ExerciseCards } from "./exercise-cards.tsx";
import { LectureTools, Pager, Parts, type WalkProps, WaysOn } from "./lesson-controls.tsx";
import type { LessonWalk } from "./lesson-walk.ts";
import { PlayBox } from "./play-box.tsx";
import { QuestionBox } from "./question-box.tsx";

const keys: { readonly [key: string]: (walk: LessonWalk) => void } = {
  ArrowRight: (walk) => walk.next(),
  " ": (walk) => walk.next(),
  PageDown: (walk) => walk.next(),
  ArrowLeft: (walk) => walk.go(walk.at.value - 1),
  PageUp: (walk) => walk.go(walk.at.value - 1),
  Escape: (walk) => walk.mode.value === "present" && walk.go(walk.at.value, "page"),
};

/**
 * Whether a key already has another use: Space presses a button, the arrow keys scroll the code sideways, and with Alt
 * they go through the browser's history.
 */
const isOfControl = ({ key, target, altKey }: KeyboardEvent): boolean =>
  altKey || (key === " " ? target !== document.body : key.startsWith("Arrow") && target instanceof HTMLPreElement);

/** The size of the figure, which shares the first screen with the caption. The numbers follow lesson.css. */
const figureSize = (
  mode: LessonMode,
  [width, height]: readonly [number, number],
  { question, play }: Frame,
): { height: number; scale: number } => {
  if (mode === "embed") return { height: width < 700 ? 220 : height - ((question ?? play) ? 215 : 150), scale: 1 };
  if (width <= 900) return { height: Math.max(250, Math.min(height - 540, 420)), scale: 1 };
  if (mode === "page") return { height: Math.max(300, Math.min(height - 380, 620)), scale: 1 };
  const scale = Math.max(1, Math.min(width / 1200, height / 680));
  return { height: height / scale - 265, scale };
};

const Caption = ({ frame: { title, caption, verdict, condition } }: { readonly frame: Frame }): JSX.Element => (
  <div class="caption" aria-live="polite">
    <h2 class={verdict?.outcome === "violated" ? "violated" : undefined}>
      {title} {condition !== undefined && <span class="bug">{condition}</span>}
    </h2>
    <p>
      {caption.map(({ text, tone }) =>
        tone === undefined ? (
          text
        ) : (
          <code key={text} style={{ color: pagePalette[tone] }}>
            {text}
          </code>
        ),
      )}
    </p>
  </div>
);

/**
 * The step that states the lesson's rule. It is the last step before the game, and ends the main part of the lesson.
 */
const ruleStepOf = ({ frames }: LessonWalk["lesson"]): number => frames.findLastIndex(({ part }) => part !== "play");

const Rule = ({ walk: { at, lesson } }: WalkProps): JSX.Element | false =>
  at.value === ruleStepOf(lesson) && (
    <p class="card rule">
      <b>The rule.</b> {lesson.rule}
    </p>
  );

/** The state after the step, and what the student or the checker says about it. */
const Side = ({ walk, scale }: WalkProps & { readonly scale: number }): JSX.Element => {
  const { views, viewsBefore, question, verdict, play } = walk.frame.value;
  return (
    <div class="side">
      {play !== undefined && <PlayBox walk={walk} play={play} />}
      {views.length > 0 && (
        <div class="card state">
          <ViewsDrawing views={views} viewsBefore={viewsBefore} scale={scale} />
        </div>
      )}
      {question !== undefined && (
        <div class="card asks">
          <QuestionBox
            question={question}
            chosen={walk.answers.value.get(walk.at.value)}
            onChoose={(at) => walk.answer(at)}
          />
        </div>
      )}
      {verdict !== undefined && (
        <p class={`card outcome ${verdict.outcome}`}>
          {verdict.outcome === "pending" ? "…" : marks[verdict.outcome]} {verdict.sentence}
        </p>
      )}
      {walk.mode.value !== "present" && <Rule walk={walk} />}
    </div>
  );
};

export const LessonView = ({
  walk,
  exercises,
}: WalkProps & { readonly exercises: readonly ListedExercise[] }): JSX.Element => {
  const { lesson } = walk;
  const [frame, mode] = [walk.frame.value, walk.mode.value];
  const screen = useSignal([innerWidth, innerHeight] as const);
  useWindowEvent("resize", () => {
    screen.value = [innerWidth, innerHeight];
  });
  useWindowEvent("keydown", (event) => {
    const action = isTaken(event) || isOfControl(event) ? undefined : keys[event.key];
    if (action === undefined) return;
    event.preventDefault();
    action(walk);
  });
  const { height, scale } = figureSize(mode, screen.value, frame);
  return (
    <main class={`lesson ${mode}`} data-step={walk.at.value + 1} style={{ "--scale": scale }}>
      <div class="heading">
        <h1>
          {lesson.number}. {lesson.title}
        </h1>
        <Parts walk={walk} />
        <LectureTools walk={walk} />
      </div>
      <p class="problem">{lesson.problem}</p>
      {mode === "present" && <Rule walk={walk} />}
      <Caption frame={frame} />
      <Pager walk={walk} />
      <div class="card space-time">
        <DrawingView
          label={figureWords(frame.figure)}
          scale={scale}
          draw={(width) => drawFigure(frame.figure, { width, height }, pagePalette)}
        />
      </div>
      <small class="reading">{frame.legend}</small>
      <Side walk={walk} scale={scale} />
      {mode === "page" && frame.handler !== undefined && (
        <CodePanel lesson={lesson} frame={frame} handler={frame.handler} />
      )}
      {mode === "page" && (
        <WaysOn walk={walk}>{walk.at.value >= ruleStepOf(lesson) && <ExerciseCards exercises={exercises} />}</WaysOn>
      )}
    </main>
  );
};
