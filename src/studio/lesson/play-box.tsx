import { useSignal } from "@preact/signals";
import type { JSX } from "preact";
import { useEffect, useRef } from "preact/hooks";
import type { Play } from "../../tools/lesson-engine/index.ts";
import { Button } from "../page/controls.tsx";
import type { WalkProps } from "./lesson-controls.tsx";

/** The choices of a game, or how it ended. */
export const PlayBox = ({ walk, play }: WalkProps & { readonly play: Play }): JSX.Element => {
  const { chosen } = play;
  const choose = (choices: readonly string[]) => (): void => {
    shown.value = choices === play.solution ? choices : undefined;
    void walk.play(choices);
  };
  const shown = useSignal<readonly string[] | undefined>(undefined);
  const isShown = shown.value !== undefined && shown.value.join() === chosen.join();
  const status = useRef<HTMLParagraphElement>(null);
  // The button that had the focus is gone when a game ends.
  useEffect(() => {
    if (play.kind === "over") status.current?.focus({ preventScroll: true });
  }, [play]);
  return (
    <div
      class={`card asks game${play.kind === "over" && play.isWon && !isShown ? " is-won" : ""}`}
      data-turn={chosen.length}
    >
      <p ref={status} role="status" tabIndex={-1}>
        {isShown && <b>One way to win: {chosen.join(" → ")}. </b>}
        {play.kind === "over" && !isShown && <b class="headline">{play.isWon ? "You win. " : "Not this time. "}</b>}
        {play.text}
      </p>
      {play.kind === "turn" && (
        <div class="options">
          {play.options.map((option, at) => (
            // Keyed by position, so that a button survives from one move to the next and keeps the focus.
            <Button key={at} class="primary" onClick={choose([...chosen, option])}>
              {option}
            </Button>
          ))}
        </div>
      )}
      {chosen.length > 0 && (
        <div class="retries">
          <Button onClick={choose(chosen.slice(0, -1))}>Undo</Button>
          <Button onClick={choose([])}>Try again</Button>
          {play.kind === "over" && !play.isWon && <Button onClick={choose(play.solution)}>Show a way to win</Button>}
        </div>
      )}
      {walk.error.value !== "" && <p role="alert">{walk.error.value}</p>}
    </div>
  );
};
