import type { JSX } from "preact";
import { crossingOf } from "../diagram/cut.ts";
import { messageEntry } from "../diagram/entries.ts";
import { counted } from "./controls.tsx";
import type { View } from "./view.ts";

/** Says whether the cut is consistent, and moves it at each process. */
export const CutBar = ({ view }: { readonly view: View }): JSX.Element | null => {
  const scene = view.scene.value!;
  const cut = view.cut.value;
  if (cut === null) return null;
  const { orphans, inTransit } = crossingOf(scene, cut);
  const [orphan] = orphans;
  const move = (node: number, at: number): void => {
    view.cut.value = new Map(cut).set(node, at);
  };
  return (
    <div class="bar cut">
      <p role="status">
        {orphan === undefined ? <b class="holds">✔ Consistent cut.</b> : <b class="violated">✘ Inconsistent cut.</b>}{" "}
        {orphan === undefined
          ? `The system could be in this state, with ${counted(inTransit, "message")} in transit. Drag a circle.`
          : `${messageEntry(scene, orphan).text} before the cut, but it is sent after the cut.`}
      </p>
      {view.lanes.value.map((node) => (
        <label key={node} class="field">
          {scene.processes[node]}
          <input
            type="range"
            aria-label={`Cut at ${scene.processes[node]}`}
            min={scene.start + 0.5}
            max={scene.end}
            value={cut.get(node)}
            onInput={(event) => move(node, event.currentTarget.valueAsNumber)}
          />
        </label>
      ))}
    </div>
  );
};
