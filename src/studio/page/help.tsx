import { Fragment, type JSX } from "preact";
import { useRef } from "preact/hooks";
import { Button } from "./controls.tsx";
import { isTaken } from "./keys.ts";
import { useWindowEvent } from "./use-window-event.ts";

const actions = [
  ["Click", "select an event: its causal past turns blue, its future orange"],
  ["Shift + click", "did one event happen before the other?"],
  ["Drag", "move the diagram, a lane by its name, or a delivery by its arrow head"],
  ["Ctrl + wheel", "zoom"],
  ["← →, Page Up, Down", "in an example: previous or next part"],
  ["← → ↑ ↓", "in the diagram: along a lane, to another lane"],
  ["Page Up, Down", "in the diagram: scroll"],
  ["Space", "in the diagram: play or pause"],
  ["[ ]", "previous or next event of the run"],
  ["M B", "follow the next message; back to its send"],
  ["+ − 0", "zoom in, zoom out, whole run"],
  ["1 … 9", "step by step: choose the next event"],
  ["/", "find events, such as type:prepare from:p1 ballot>=4 !dropped"],
  ["X", "show or hide a cut"],
  ["U", "undo"],
  ["Esc", "deselect"],
] as const;

/** How to read the diagram, and what mouse and keyboard do. */
export const Help = (): JSX.Element => {
  const dialog = useRef<HTMLDialogElement>(null);
  useWindowEvent("keydown", (event) => event.key === "?" && !isTaken(event) && dialog.current!.showModal());
  return (
    <>
      <Button onClick={() => dialog.current!.showModal()}>Help</Button>
      <dialog ref={dialog} class="card" aria-label="Help">
        <div class="panel">
          <h2>Reading the diagram</h2>
          <Button class="close" label="Close" onClick={() => dialog.current!.close()}>
            ×
          </Button>
          <p>
            Time goes right. Each line is a process, each arrow a message. On the axis of order every event has the same
            room; on the axis of time the slope of an arrow is its delay.
          </p>
          <p>
            A <b>term</b> is a numbered period with at most one leader; each election starts a new one. A{" "}
            <b>linearization point</b> is a moment between the call and the return of an operation at which it can have
            taken effect. If these moments explain all results, the history is linearizable.
          </p>
          <p>
            The length of a counterexample counts <b>events</b>: calls, deliveries, timeouts and faults. The list has{" "}
            <b>rows</b> for results, notes and undelivered messages too. The trace also <b>records</b> each send and
            each call between layers.
          </p>
          <dl>
            {actions.map(([keys, text]) => (
              <Fragment key={keys}>
                <dt>
                  <kbd>{keys}</kbd>
                </dt>
                <dd>{text}</dd>
              </Fragment>
            ))}
          </dl>
        </div>
      </dialog>
    </>
  );
};
