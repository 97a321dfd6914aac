import type { JSX } from "preact";
import { reordered } from "../../tools/trace/diagram/lanes.ts";
import { labelledEventsMax } from "../../tools/trace/scene/scene.ts";
import { Button, Check, Choice, Menu, type StoreProps } from "./controls.tsx";
import { step } from "./keys.ts";

const LaneMenu = ({ store: { view } }: StoreProps): JSX.Element => {
  const { order, hidden } = view;
  const { processes } = view.scene.value!;
  const show = (node: number, isShown: boolean): void => {
    hidden.value = isShown ? hidden.value.filter((other) => other !== node) : [...hidden.value, node];
  };
  const move = (node: number, place: number): void => {
    order.value = reordered(order.value, node, place);
  };
  return (
    <Menu label={hidden.value.length === 0 ? "Lanes" : `Lanes (${hidden.value.length} hidden)`}>
      {order.value.map((node, place) => (
        <div key={node} class="row lane">
          <Check
            label={processes[node]!}
            value={!hidden.value.includes(node)}
            onChange={(isShown) => show(node, isShown)}
          />
          <Button label={`Move ${processes[node]} up`} onClick={() => move(node, place - 1)}>
            ↑
          </Button>
          <Button label={`Move ${processes[node]} down`} onClick={() => move(node, place + 1)}>
            ↓
          </Button>
        </div>
      ))}
    </Menu>
  );
};

const Search = ({ store }: StoreProps): JSX.Element => {
  const { query, matches } = store.view;
  return (
    <div class="find">
      <input
        type="search"
        aria-label="Find events"
        placeholder="Find events"
        title="For example: type:prepare from:p1 ballot>=4 !dropped. Enter selects the next match."
        value={query}
        onInput={(event) => {
          query.value = event.currentTarget.value;
        }}
        onKeyDown={({ key, shiftKey }) => key === "Enter" && step(store, shiftKey ? -1 : 1, matches.value ?? [])}
      />
      {matches.value !== null && <small role="status">{matches.value.length.toLocaleString("en")} found</small>}
    </div>
  );
};

const stamps = [
  ["lamport", "Lamport"],
  ["vector", "vector"],
  ["physical", "wall clock"],
] as const;

/** What the diagram draws, and how. */
export const ViewBar = ({ store }: StoreProps): JSX.Element => {
  const { view } = store;
  const { layout, isTimed, foldable, omitted, marks } = view.scene.value!;
  const labels = ["messages", ...(store.summary.value!.events > labelledEventsMax ? [] : stamps), "none"] as const;
  return (
    <div class="bar tools">
      {isTimed && (
        <Choice
          label="Axis"
          value={layout.axis}
          options={["order", "time"]}
          onChange={(axis) => store.layOut({ axis })}
        />
      )}
      <Choice
        label="Labels"
        value={layout.labels}
        options={labels}
        onChange={(chosen) => store.layOut({ labels: chosen })}
      />
      <LaneMenu store={store} />
      <Button isPressed={view.cut.value !== null} onClick={() => view.toggleCut()}>
        Cut
      </Button>
      {(foldable > 0 || omitted !== "" || layout.isFolded) && (
        <Check
          label={omitted === "" ? `Fold heartbeats, repeats ×${foldable.toLocaleString("en")}` : "Only the main events"}
          value={layout.isFolded}
          onChange={(isFolded) => store.layOut({ isFolded })}
        />
      )}
      {marks.length > 0 && (
        <Check
          label="Only what led to it"
          value={layout.isFocused}
          onChange={(isFocused) => store.layOut({ isFocused })}
        />
      )}
      <Search store={store} />
    </div>
  );
};
