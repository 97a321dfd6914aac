import { type Signal, useSignal } from "@preact/signals";
import type { ComponentChildren, JSX, TargetedInputEvent, TargetedSubmitEvent } from "preact";
import { useEffect } from "preact/hooks";
import { drawFigure } from "../../tools/lesson-engine/draw/draw-figure.ts";
import { layOutScenes, type Scene } from "../../tools/lesson-engine/draw/lay-out-scene.ts";
import { figureWords } from "../../tools/lesson-engine/frame-words.ts";
import type { Figure, Point } from "../../tools/lesson-engine/index.ts";
import type { Drill, EventPair } from "../../tools/lesson-engine/practice.ts";
import type { Tone } from "../../tools/simulator/index.ts";
import { type Shape, shape } from "../../tools/trace/svg/markup.ts";
import { Button } from "../page/controls.tsx";
import { SvgOf, useWidth } from "./drawing-view.tsx";
import type { WalkProps } from "./lesson-controls.tsx";
import { pagePalette } from "./page-palette.ts";

interface PracticeProps<Kind extends Drill["kind"] = Drill["kind"]> extends WalkProps {
  readonly figure: Figure;
  readonly drill: Extract<Drill, { kind: Kind }>;
  readonly height: number;
  readonly scale: number;
}

/** Paths to highlight, each as the labels of its events. */
interface Glow {
  readonly tone: Tone;
  readonly paths: readonly (readonly string[])[];
}

interface SheetProps extends PracticeProps {
  readonly glows?: readonly Glow[];
  readonly points: readonly Point[];
  readonly isWon: boolean;
  readonly status: string;
  readonly children: ComponentChildren;
  onTouch?(event: string): void;
}

/** In a lower picture, the dots of a lane would touch. */
const heightMin = 340;
const pairsToFind = 3;

const drawGlow = ({ tone, paths }: Glow, { figure, grid }: Scene): Shape => {
  const placeOf = (event: string): string => {
    const { lane, row } = figure.points.find(({ text }) => text === event)!;
    return `${grid.xOf(lane)} ${grid.yOf(row)}`;
  };
  const d = paths.map((path) => `M${path.map(placeOf).join("L")}`).join("");
  const line = { "stroke-width": 22, "stroke-linecap": "round", "stroke-linejoin": "round", "pointer-events": "none" };
  return shape("path", { class: "glow", d, fill: "none", stroke: pagePalette[tone], opacity: 0.22, ...line });
};

const drawAnother = ({ walk }: WalkProps): void => void walk.play([`${Math.floor(Math.random() * 1e9)}`]);

/** The diagram, and the box with the student's answers. */
const Sheet = (props: SheetProps): JSX.Element => {
  const { walk, figure, points, glows = [], height, scale, isWon, status, children, onTouch } = props;
  const [element, width] = useWidth();
  const shown = { ...figure, points };
  const [scene] =
    width === 0 ? [] : layOutScenes([shown], { width: width / scale, height: Math.max(height, heightMin) });
  const touch = ({ target }: PointerEvent): void => {
    const id = (target as Element).closest("[data-id]")?.getAttribute("data-id")?.replace("label of ", "");
    const point = points.find((one) => one.id === id);
    if (point !== undefined) onTouch?.(point.text);
  };
  return (
    <>
      <div class={onTouch === undefined ? "card space-time" : "card space-time picks"} data-is-over="true">
        <div ref={element} class="drawing" role="img" aria-label={figureWords(shown)} onPointerUp={touch}>
          {scene !== undefined && (
            <SvgOf
              drawing={drawFigure(scene, pagePalette, undefined, { above: glows.map((glow) => drawGlow(glow, scene)) })}
            />
          )}
        </div>
      </div>
      <div class="side">
        <div class={isWon ? "card asks game practice is-won" : "card asks game practice"}>
          {children}
          <p role="status">{status}</p>
          <div class="retries">
            <Button class={isWon ? "primary" : ""} onClick={() => drawAnother(props)}>
              New diagram
            </Button>
          </div>
          {walk.error.value !== "" && <p role="alert">{walk.error.value}</p>}
        </div>
      </div>
    </>
  );
};

/** A state that starts again with each diagram. A new component would do that too, but would lose the focus. */
const useProgress = <State,>(drill: Drill, initial: State): readonly [State, (state: State) => void] => {
  const saved: Signal<{ readonly drill: Drill; readonly state: State }> = useSignal({ drill, state: initial });
  const set = (state: State): void => {
    saved.value = { drill, state };
  };
  return [saved.value.drill === drill ? saved.value.state : initial, set];
};

/** A comma or a space moves on to the next box, so that a vector can be typed or pasted as it is written. */
const spreadEntries = ({ currentTarget: input }: TargetedInputEvent<HTMLInputElement>): void => {
  const all = [...input.form!.querySelectorAll("input")];
  const boxes = all.slice(all.indexOf(input));
  const entries = input.value.replace(/^[[,\s]+|]$/g, "").split(/[,\s]+/);
  if (entries.length > boxes.length) return;
  for (const [at, entry] of entries.entries()) if (boxes[at]!.value !== entry) boxes[at]!.value = entry;
  boxes[entries.length - 1]!.focus({ preventScroll: true });
};

const Stamping = (props: PracticeProps<"stamp">): JSX.Element => {
  const { fields, tasks } = props.drill;
  const [{ done, mistakes, status }, set] = useProgress(props.drill, { done: 0, mistakes: 0, status: "" });
  const task = tasks[done];
  const check = (event: TargetedSubmitEvent<HTMLFormElement>): void => {
    event.preventDefault();
    const inputs = [...event.currentTarget.querySelectorAll("input")];
    const isRight = inputs.every(({ value }, at) => Number(value) === task!.stamp[at]);
    const text = `${isRight ? "Right." : `Not ${inputs.map(({ value }) => value).join(", ")}.`} ${task!.why}`;
    set({ done: done + Number(isRight), mistakes: mistakes + Number(!isRight), status: text });
    event.currentTarget.reset();
    inputs[0]!.focus({ preventScroll: true });
  };
  const points = props.figure.points.map((point): Point => {
    const at = tasks.findIndex(({ event }) => event === point.text);
    const stamp = tasks[at]!.stamp.join(",");
    const known = fields.length === 1 ? { stamp } : { detail: `[${stamp}]` };
    return { ...point, ...(at < done && known), isCurrent: at === done || task === undefined };
  });
  return (
    <Sheet {...props} points={points} isWon={task === undefined} status={status}>
      {task === undefined ? (
        <b class="headline">
          All {tasks.length} events are stamped, with {mistakes || "no"} {mistakes === 1 ? "mistake" : "mistakes"}.
        </b>
      ) : (
        <form onSubmit={check}>
          <b aria-live="polite">
            Which stamp does {task.event} get? ({done + 1} of {tasks.length})
          </b>
          {fields.map((field) => (
            <label key={field}>
              {field}{" "}
              <input
                inputMode="numeric"
                pattern="\s*\d{1,2}\s*"
                title="A number from 0 to 99"
                autoComplete="off"
                required
                onInput={spreadEntries}
              />
            </label>
          ))}
          <button type="submit" class="primary">
            Check
          </button>
        </form>
      )}
    </Sheet>
  );
};

interface EventsProps {
  readonly points: readonly Point[];
  readonly picked: readonly string[];
  onPick(event: string): void;
}

/** The events as buttons, for the keyboard. */
const Events = ({ points, picked, onPick }: EventsProps): JSX.Element => (
  <div class="events">
    {points
      .map(({ text }) => text)
      .toSorted()
      .map((text) => (
        <button key={text} type="button" aria-pressed={picked.includes(text)} onClick={() => onPick(text)}>
          {text}
        </button>
      ))}
  </div>
);

const Exploring = (props: PracticeProps<"cone">): JSX.Element => {
  const { pairs, first } = props.drill;
  const [picked, pick] = useProgress(props.drill, first);
  const groupOf = (name: string, tone: Tone, has: (pair: EventPair) => boolean) => {
    const own = pairs.filter((pair) => pair.events.includes(picked) && has(pair));
    return { name, tone, events: own.map(({ events }) => events.find((one) => one !== picked)!).toSorted() };
  };
  const groups = [
    groupOf("Past", "blue", ({ path }) => path.at(-1) === picked),
    groupOf("Future", "teal", ({ path }) => path[0] === picked),
    groupOf("Concurrent", "amber", ({ isConcurrent }) => isConcurrent),
  ];
  const glows = groups.slice(0, 2).map(({ tone, events }) => {
    const isInside = (event: string): boolean => event === picked || events.includes(event);
    return { tone, paths: pairs.flatMap(({ path }) => (path.length === 2 && path.every(isInside) ? [path] : [])) };
  });
  const points = props.figure.points.map((one): Point => {
    const { tone = "pink" } = groups.find(({ events }) => events.includes(one.text)) ?? {};
    return { ...one, tone, isCurrent: true };
  });
  const figure = { ...props.figure, arrows: props.figure.arrows.map((one) => ({ ...one, tone: "plain" as const })) };
  return (
    <Sheet {...props} {...{ figure, points, glows }} isWon={false} status="" onTouch={pick}>
      <Events points={points} picked={[picked]} onPick={pick} />
      <div aria-live="polite">
        {groups.map(({ name, tone, events }) => (
          <div key={name}>
            <b style={{ color: pagePalette[tone] }}>
              {name} {name === "Concurrent" ? "with" : "of"} {picked}:
            </b>{" "}
            {events.join(", ") || "none"}
          </div>
        ))}
      </div>
    </Sheet>
  );
};

const Picking = (props: PracticeProps<"pair">): JSX.Element => {
  const { drill, figure } = props;
  const start = { picked: [] as readonly string[], found: [] as readonly EventPair[], status: "" };
  const [{ picked, found, status }, set] = useProgress(drill, start);
  const all = drill.pairs.filter(({ isConcurrent }) => isConcurrent).length;
  const wanted = Math.min(pairsToFind, all);
  const pick = (event: string): void => {
    if (picked.length !== 1) return set({ picked: [event], found, status: `Which event is concurrent with ${event}?` });
    if (picked[0] === event) return set({ ...start, found });
    const pair = drill.pairs.find(({ events }) => events.includes(event) && events.includes(picked[0]!))!;
    const isNew = pair.isConcurrent && !found.includes(pair);
    const verdict = isNew ? "Right." : pair.isConcurrent ? "You have this pair already." : "Not concurrent.";
    set({ picked: pair.events, found: isNew ? [...found, pair] : found, status: `${verdict} ${pair.why}` });
  };
  const { path = [] } = drill.pairs.find(({ events }) => events === picked) ?? {};
  const marked = [...picked, ...path];
  const points = figure.points.map((one) => ({ ...one, isCurrent: marked.length === 0 || marked.includes(one.text) }));
  const glows: readonly Glow[] = path.length === 0 ? [] : [{ tone: "amber", paths: [path] }];
  const isWon = found.length >= wanted;
  return (
    <Sheet {...props} points={points} glows={glows} isWon={isWon} status={status} onTouch={pick}>
      <b class={isWon ? "headline" : ""}>
        {isWon
          ? `Well done. You found ${found.length} of ${all} concurrent pairs.`
          : `Find concurrent pairs: ${found.length} of ${wanted}.`}
      </b>
      <Events points={points} picked={picked} onPick={pick} />
      {found.length > 0 && <p>Found: {found.map(({ events }) => events.join(" || ")).join(", ")}</p>}
    </Sheet>
  );
};

/** A diagram whose events the student explores, stamps, or picks in pairs. */
export const PracticeView = ({ drill, ...props }: PracticeProps<"stamp" | "pair" | "cone">): JSX.Element => {
  // The lesson's own diagram is the same at every visit, so an exercise shows it only if no other can be drawn.
  const isStale = drill.kind !== "cone" && props.walk.lesson.frames.some((frame) => frame.drill === drill);
  useEffect(() => {
    if (isStale) drawAnother(props);
  }, [drill]);
  if (isStale && props.walk.error.value === "")
    return <div class="card space-time" aria-busy="true" style={{ height: `${props.height}px` }} />;
  if (drill.kind === "cone") return <Exploring {...props} drill={drill} />;
  return drill.kind === "stamp" ? <Stamping {...props} drill={drill} /> : <Picking {...props} drill={drill} />;
};
