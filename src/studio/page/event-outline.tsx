import { useSignal } from "@preact/signals";
import type { JSX } from "preact";
import { msText, positionText } from "../../tools/trace/diagram/axis.ts";
import { Button, counted, type StoreProps } from "./controls.tsx";

const pageLength = 100;

/** The diagram as a list, for reading, for the keyboard and for screen readers. */
export const EventOutline = ({ store }: StoreProps): JSX.Element => {
  const { view } = store;
  const scene = view.scene.value!;
  const entries = view.matches.value ?? view.entries.value;
  const wanted = useSignal(0);
  const first = wanted.value < entries.length ? wanted.value : 0;
  const turn = (by: number): void => {
    wanted.value = first + by * pageLength;
  };
  const marked = new Set(scene.marks.map(({ event }) => event));
  return (
    <>
      <ol class="outline" aria-label="Events">
        {entries.slice(first, first + pageLength).map(({ event, at, timeMs, text }) => (
          <li key={event}>
            <Button isPressed={store.selected.value?.id === event} onClick={() => store.goTo(event)}>
              <small>{scene.isTimed ? msText(timeMs) : positionText(scene, at)}</small>{" "}
              {marked.has(event) ? <b class="violated">✘ {text}</b> : text}
            </Button>
          </li>
        ))}
      </ol>
      {entries.length > pageLength && (
        <div class="bar">
          <Button whyNot={first === 0 ? "These are the first events." : ""} onClick={() => turn(-1)}>
            Earlier
          </Button>
          <Button
            whyNot={first + pageLength < entries.length ? "" : "These are the last events."}
            onClick={() => turn(1)}
          >
            Later
          </Button>
          <small>
            From {first + 1} of {counted(entries.length, "event")}
          </small>
        </div>
      )}
    </>
  );
};
