import type { JSX } from "preact";
import { useRef, useState } from "preact/hooks";
import { Button } from "../page/controls.tsx";
import { progress } from "./progress.ts";

/** Says where progress is kept, and resets it after a confirmation. */
export const ResetProgress = (): JSX.Element => {
  const dialog = useRef<HTMLDialogElement>(null);
  const [wasReset, setWasReset] = useState(false);
  const reset = (): void => {
    progress.reset();
    setWasReset(true);
    dialog.current!.close();
  };
  return (
    <div class="reset-progress">
      <p role="status">
        {wasReset && progress.isEmpty
          ? "Your progress was reset."
          : "Your progress stays in this browser. There is no account."}
      </p>
      {!progress.isEmpty && <Button onClick={() => dialog.current!.showModal()}>Reset progress</Button>}
      <dialog ref={dialog} class="card" aria-label="Reset your progress?">
        <h2>Reset your progress?</h2>
        <p>This forgets your finished lessons, your answers and your goals. You can't undo it.</p>
        <div class="row">
          <Button onClick={() => dialog.current!.close()}>Keep it</Button>
          <Button class="danger" onClick={reset}>
            Reset
          </Button>
        </div>
      </dialog>
    </div>
  );
};
