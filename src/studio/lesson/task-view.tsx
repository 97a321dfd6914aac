import { useSignal } from "@preact/signals";
import type { JSX } from "preact";
import type { Room } from "../../tools/lesson-engine/draw/grid.ts";
import type { Box } from "../../tools/lesson-engine/draw/shapes.ts";
import { isWanted, type ShownTask, type Target } from "../../tools/lesson-engine/frame.ts";
import { ActionMenu, menuPlaceOf, spotStyle } from "../playground/action-menu.tsx";
import type { StepPlayer } from "./step-player.ts";

interface TaskProps {
  readonly player: StepPlayer;
  readonly task: ShownTask;
}

export const TaskBar = ({ player, task }: TaskProps): JSX.Element => {
  const wanted = task.targets.filter(isWanted).length;
  const { length } = player.dealtWith.value;
  return (
    <p class="task" role="status">
      <b>Your move.</b> {task.text}{" "}
      {length > 0 && (
        <b>
          Good: {length} of {wanted}.
        </b>
      )}
    </p>
  );
};

interface SpotsProps extends TaskProps {
  readonly room: Room;
  /** The middle and the size of a lane or a message in that room. */
  boxOf(id: string): Box;
}

/** A button over each lane and message of a task, and the menu of the one that was touched. */
export const TaskSpots = ({ player, task, room, boxOf }: SpotsProps): JSX.Element => {
  const menu = useSignal<{ readonly target: Target; readonly answer: string } | undefined>(undefined);
  const show = (target?: Target, answer = ""): void => {
    menu.value = target && { target, answer };
  };
  const { target: open, answer: shown } = menu.value ?? {};
  const act = ({ answer }: Target["acts"][number]): void => {
    show(answer === "" ? undefined : open, answer);
    if (answer === "") player.dealWith(open!.id);
  };
  return (
    <>
      {task.targets.map((target) => (
        <button
          key={target.id}
          type="button"
          class="spot of-task"
          aria-label={target.name}
          aria-expanded={target === open}
          disabled={player.dealtWith.value.includes(target.id)}
          style={spotStyle(boxOf(target.id), room, 1)}
          onClick={() => show(target)}
        />
      ))}
      {open !== undefined && (
        <ActionMenu
          key={open.id}
          name={open.name}
          acts={open.acts}
          place={menuPlaceOf(boxOf(open.id), room)}
          onAct={act}
          onClose={() => show()}
        >
          <p class="answer" role="status">
            {shown}
          </p>
        </ActionMenu>
      )}
    </>
  );
};
