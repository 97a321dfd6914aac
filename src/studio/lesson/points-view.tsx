/* Practice on linearizability: the student drags a point along the bar of each operation. */
import { useSignal } from "@preact/signals";
import type { JSX } from "preact";
import type { OperationBar, PointOrder, PointsDrill } from "../../tools/lesson-engine/practice.ts";
import { Button } from "../page/controls.tsx";
import type { WalkProps } from "./lesson-controls.tsx";
import { pagePalette } from "./page-palette.ts";

/** A slider has this many steps between two calls or returns. All positions here count such steps. */
const steps = 20;
/** A point keeps this distance from the ends of its bar. */
const inset = 2;

interface Attempt {
  readonly drill: PointsDrill;
  readonly points: readonly number[];
  /** The button that the student has pressed since the last drag. */
  readonly said?: "impossible" | "show me";
}

interface ChartProps {
  readonly lanes: readonly string[];
  readonly attempt: Attempt;
  readonly judged: PointOrder;
  onMove(bar: number, point: number): void;
}

const attemptAt = (drill: PointsDrill): Attempt => ({
  drill,
  points: drill.bars.map(({ from, to }) => (steps * (from + to)) / 2),
});

const judge = ({ drill, points }: Attempt): PointOrder => {
  const order = [...points.keys()].sort((one, other) => points[one]! - points[other]!).join();
  return drill.orders.find((one) => one.order.join() === order)!;
};

const Chart = ({ lanes, attempt: { drill, points }, judged, onMove }: ChartProps): JSX.Element => {
  const end = steps * Math.max(...drill.bars.map(({ to }) => to));
  const across = (from: number, to: number) => ({
    left: `${(100 * from) / end}%`,
    width: `${(100 * (to - from)) / end}%`,
  });
  const drawBar = ({ isRead, lane, text, tone = "plain", from, to }: OperationBar, bar: number): JSX.Element => {
    const why = judged.wrong.find((one) => one.bar === bar)?.why;
    const min = steps * from + inset;
    const max = steps * to - inset;
    const name = `${lanes[lane]} ${text}`;
    const mark = why !== undefined ? " ✘" : isRead ? " ✔" : "";
    return (
      <div
        key={bar}
        class="operation"
        data-fits={why === undefined}
        style={{ "--lane-at": lane, "--tone": pagePalette[tone] }}
      >
        <span class="interval" style={across(steps * from, steps * to)}>
          <b>{name + mark}</b>
        </span>
        <span class="plumb" style={across(points[bar]!, points[bar]!)} />
        <span class="track" style={across(min, max)}>
          <input
            type="range"
            aria-label={name}
            aria-valuetext={`Dot ${judged.order.indexOf(bar) + 1} of ${points.length}. ${why ?? ""}`}
            {...{ min, max }}
            value={points[bar]}
            onInput={({ currentTarget }) => onMove(bar, currentTarget.valueAsNumber)}
          />
        </span>
      </div>
    );
  };
  const starts = [0, ...judged.order.map((bar) => points[bar]!)];
  const changes = judged.values
    .map((value, at) => ({ ...value, from: starts[at]! }))
    .filter(({ text }, at) => text !== judged.values[at - 1]?.text);
  return (
    <div class="card space-time" data-is-over="true">
      <div class="points" style={{ "--lanes": lanes.length }}>
        {drill.bars.map(drawBar)}
        {changes.map(({ text, tone = "plain", from }, at) => (
          <b
            key={text}
            class="stored"
            style={{ ...across(from, changes[at + 1]?.from ?? end), "--tone": pagePalette[tone] }}
          >
            {text}
          </b>
        ))}
      </div>
      <small class="axis">
        <span>What a single copy would store</span> <span>time →</span>
      </small>
    </div>
  );
};

const statusOf = ({ drill: { solution, moral }, said }: Attempt, { fits, wrong }: PointOrder): string => {
  if (fits || (solution === undefined && said !== undefined)) return moral;
  const reasons = wrong.map(({ why }) => why).join(" ");
  return said === "impossible" ? `It can be done: keep trying. ${reasons}` : reasons;
};

export const PointsView = ({
  walk,
  lanes,
  drill,
}: WalkProps & { readonly lanes: readonly string[]; readonly drill: PointsDrill }): JSX.Element => {
  const saved = useSignal(attemptAt(drill));
  const seed = useSignal(1);
  const attempt = saved.value.drill === drill ? saved.value : attemptAt(drill);
  const judged = judge(attempt);
  const change = (changed: Omit<Attempt, "drill">): void => {
    saved.value = { drill, ...changed };
  };
  const { points, said } = attempt;
  const isWon = said !== "show me" && (judged.fits || (drill.solution === undefined && said === "impossible"));
  const show = (): void =>
    change({ points: drill.solution?.map((at) => Math.round(steps * at)) ?? points, said: "show me" });
  return (
    <>
      <Chart {...{ lanes, attempt, judged }} onMove={(bar, point) => change({ points: points.with(bar, point) })} />
      <div class="side">
        <div class={isWon ? "card asks game is-won" : "card asks game"}>
          <p role="status">
            {isWon && <b class="headline">You win. </b>}
            {statusOf(attempt, judged)}
          </p>
          <div class="retries">
            <Button class={isWon ? "primary" : ""} onClick={() => void walk.play([`${++seed.value}`])}>
              Another run
            </Button>
            {!judged.fits && <Button onClick={() => change({ points, said: "impossible" })}>It can't be done</Button>}
            <Button onClick={show}>Show me</Button>
          </div>
          {walk.error.value !== "" && <p role="alert">{walk.error.value}</p>}
        </div>
      </div>
    </>
  );
};
