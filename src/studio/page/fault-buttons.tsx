import type { JSX } from "preact";
import type { NodeId } from "../../model/index.ts";
import type { Fault } from "../../tools/simulator/index.ts";
import { Button, type StoreProps } from "./controls.tsx";

const faultMs = 200;

/** Faults of a process at a moment. What the system model forbids is disabled, with the reason. */
export const FaultButtons = ({
  store,
  node,
  at: eventMs,
}: StoreProps & { readonly node: NodeId; readonly at: number }): JSX.Element => {
  const { faults, model } = store.request.value!;
  const { processes } = store.view.scene.value!;
  // Inject the fault one microsecond after the selected event, so that the event itself still happens.
  const at = (Math.round(eventMs * 1_000) + 1) / 1_000;
  const until = at + faultMs;
  const right = [...processes.keys()].filter((other) => other !== node);
  const untimely = model?.timing === "synchronous" ? "Timing is synchronous: nothing is late." : "";
  const final = model?.nodes === "crash-stop" ? "In crash-stop, no process restarts." : "";
  const offers: readonly (readonly [string, Fault, whyNot: string])[] = [
    ["Crash", { kind: "crash", at, node }, ""],
    ["Restart", { kind: "crash", at, node, recoverAt: until }, final],
    ["Pause", { kind: "pause", at, until, node }, untimely],
    [
      "Cut off",
      { kind: "partition", at, until, form: "full", left: [node], right },
      model?.network === "reliable" ? untimely : "",
    ],
  ];
  return (
    <fieldset>
      <legend>{processes[node]}, right after this event</legend>
      {offers.map(([name, fault, whyNot]) => (
        <Button
          key={name}
          whyNot={whyNot}
          onClick={() => store.fork({ faults: [...faults, fault] }, `${name.toLowerCase()} ${processes[node]}`)}
        >
          {name}
        </Button>
      ))}
      <small>
        All but a crash last {faultMs} ms. {final} {untimely}
      </small>
    </fieldset>
  );
};
