import { useComputed } from "@preact/signals";
import type { JSX } from "preact";
import { positionText } from "../../tools/trace/diagram/axis.ts";
import { spanOf, zoomed } from "../../tools/trace/diagram/viewport.ts";
import { firstFrom } from "../../tools/trace/diagram/visible-rows.ts";
import type { Scene } from "../../tools/trace/scene/scene.ts";
import { Button, Choice } from "./controls.tsx";
import { usePlayback } from "./use-playback.ts";
import { type View, whole } from "./view.ts";

const bars = 100;

/** Messages over the whole run, as an SVG path. */
const densityOf = ({ start, end, messages }: Scene): string => {
  const before = (bar: number): number => firstFrom(messages.sentAt, start + ((end - start) * bar) / bars);
  const counts = Array.from({ length: bars }, (_, bar) => before(bar + 1) - before(bar));
  const most = Math.max(1, ...counts);
  return counts.map((count, bar) => `M${bar} 10h.7v${(-8 * count) / most}h-.7z`).join("");
};

/**
 * An overview of the whole run that marks the visible part. Dragging it moves the playhead, or the viewport if the
 * whole run is drawn.
 */
const Scrubber = ({ view }: { readonly view: View }): JSX.Element => {
  const density = useComputed(() => densityOf(view.scene.value!));
  const scene = view.scene.value!;
  const viewport = view.viewport.value;
  const playhead = view.playhead.value;
  const { start, end, marks } = scene;
  const x = (at: number): number => (bars * (at - start)) / (end - start);
  const span = spanOf(viewport);
  const at = playhead === whole ? Math.min(end, viewport.from + span / 2) : playhead;
  const go = (to: number): void =>
    playhead === whole && span < end - start ? view.move({ ...viewport, from: to - span / 2 }) : view.stopAt(to);
  return (
    <div class="scrubber">
      <svg viewBox={`0 0 ${bars} 10`} preserveAspectRatio="none" aria-hidden="true">
        <path d={density} />
        <rect class="window" x={x(viewport.from)} width={Math.max(0.5, x(start + span))} height="10" />
        {marks.map((mark) => (
          <rect key={mark.event} class="mark" x={x(mark.at)} width="0.4" height="10" />
        ))}
        {playhead !== whole && <rect x={x(playhead)} width="0.3" height="10" />}
      </svg>
      <input
        type="range"
        aria-label="Position in the run"
        aria-valuetext={positionText(scene, at)}
        min={start}
        max={end}
        step="any"
        value={at}
        onInput={(event) => go(event.currentTarget.valueAsNumber)}
      />
    </div>
  );
};

/** Play, pause, move through the run, and zoom. */
export const PlaybackBar = ({ view }: { readonly view: View }): JSX.Element => {
  usePlayback(view);
  const setSpeed = (text: string): void => {
    view.speed.value = Number.parseFloat(text);
  };
  return (
    <div class="bar playback">
      <Button class="play" onClick={() => view.togglePlay()}>
        {view.isPlaying.value ? "Pause" : "Play"}
      </Button>
      <Scrubber view={view} />
      <Choice label="Speed" value={`${view.speed.value}×`} options={["0.3×", "1×", "3×", "10×"]} onChange={setSpeed} />
      <div class="group">
        <Button label="Zoom out" onClick={() => view.move(zoomed(view.viewport.value, 1 / 1.6))}>
          −
        </Button>
        <Button label="Zoom in" onClick={() => view.move(zoomed(view.viewport.value, 1.6))}>
          +
        </Button>
        <Button onClick={() => view.fit()}>Whole run</Button>
      </div>
    </div>
  );
};
