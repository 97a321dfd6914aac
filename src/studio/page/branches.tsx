import type { JSX } from "preact";
import { Button, type StoreProps } from "./controls.tsx";

/** Lists the runs that the user has made on this page. Each of them can be shown again. */
export const Branches = ({ store }: StoreProps): JSX.Element | null => {
  const branches = store.branches.value;
  const present = store.branch.value ?? 0;
  if (branches.length < 2) return null;
  // A run from which another run was derived is not listed, since Undo leads back to it.
  const parents = new Set(branches.map(({ parent }) => parent));
  return (
    <section class="bar branches" aria-label="Branches">
      <Button whyNot={present === 0 ? "This is the first run." : ""} onClick={() => store.undo()}>
        ↶ Undo
      </Button>
      <small>Branches</small>
      {branches.map(
        ({ label }, at) =>
          (at === 0 || at === present || !parents.has(at)) && (
            <Button key={at} class="chip" isPressed={at === present} onClick={() => store.showBranch(at)}>
              {at + 1}. {label}
            </Button>
          ),
      )}
    </section>
  );
};
