import { effect, type ReadonlySignal } from "@preact/signals";
import { useEffect } from "preact/hooks";

/** Something with a playhead. */
export interface Playable {
  readonly isPlaying: ReadonlySignal<boolean>;
  advance(realMs: number): void;
}

/** The longest step of an animation: a page in the background gets no frames, and must not jump afterwards. */
const frameMsMax = 100;

const followFrames = (view: Playable): (() => void) =>
  effect(() => {
    if (!view.isPlaying.value) return;
    let before = performance.now();
    let frame = requestAnimationFrame(function next(now: number): void {
      // Request the next frame first, so that it is cancelled if this frame ends the playback.
      frame = requestAnimationFrame(next);
      view.advance(Math.max(0, Math.min(frameMsMax, now - before)));
      before = now;
    });
    return () => cancelAnimationFrame(frame);
  });

/** Moves the playhead while the view plays. */
export const usePlayback = (view: Playable): void => useEffect(() => followFrames(view), [view]);
