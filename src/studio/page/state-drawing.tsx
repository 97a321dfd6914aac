import { useSignal } from "@preact/signals";
import type { ComponentChild } from "preact";
import { useEffect } from "preact/hooks";
import type { StoreProps } from "./controls.tsx";
import { shownEventOf } from "./state-table.tsx";

/** The views that the scenario declares, after the selected event or at the playhead. */
export const StateDrawing = ({ store }: StoreProps): ComponentChild => {
  const content = useSignal<ComponentChild>(null);
  const id = shownEventOf(store);
  const summary = store.summary.value;
  useEffect(() => {
    if (id === null) return;
    const draw = async (): Promise<ComponentChild> => {
      const views = await store.simulator.ask("views", { id });
      if (views.length === 0) return null;
      // Import the code that draws views only when it is needed, since most scenarios have no views.
      const { ViewsDrawing } = await import("../lesson/drawing-view.tsx");
      return <ViewsDrawing views={views} viewsBefore={[]} scale={1} />;
    };
    void draw()
      .catch(({ message }: Error) => <p role="alert">{message}</p>)
      .then((drawn) => {
        content.value = drawn;
      });
  }, [store, id, summary, content]);
  return (
    content.value !== null && (
      <section class="card state-drawing" aria-label="State">
        {content.value}
      </section>
    )
  );
};
