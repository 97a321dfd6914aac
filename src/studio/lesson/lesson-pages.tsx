import { useSignal } from "@preact/signals";
import type { ComponentChild, JSX } from "preact";
import { useEffect } from "preact/hooks";
import type { ListedLesson } from "../engine/show-lesson.ts";
import { type Address, lessonHash } from "../page/address.ts";
import { Messages, type StoreProps } from "../page/controls.tsx";
import type { RunStore } from "../page/run-store.ts";

const LessonList = ({ lessons }: { readonly lessons: readonly ListedLesson[] }): JSX.Element => (
  <main>
    <h1>Lessons</h1>
    <p>Each lesson runs a real protocol: watch it, break it, see why, and fix it.</p>
    <div class="ways">
      {lessons.map(({ id, number, title, problem }) => (
        <a key={id} class="card" href={lessonHash({ id, step: 1, mode: "page" })}>
          <b>
            {number}. {title}
          </b>
          {problem}
        </a>
      ))}
    </div>
  </main>
);

/** The code that draws a lesson is loaded with the first one, so that the other pages don't grow with it. */
const load = async ({ simulator }: RunStore, address: Address): Promise<ComponentChild> => {
  if (address.kind !== "lesson") return <LessonList lessons={await simulator.ask("lessons", {})} />;
  const [lesson, { LessonView }, { LessonWalk }] = await Promise.all([
    simulator.ask("lesson", { id: address.id }),
    import("./lesson-view.tsx"),
    import("./lesson-walk.ts"),
  ]);
  if (address.mistake !== undefined) throw new Error(address.mistake);
  document.title = `${lesson.title} · quorate`;
  const walk = new LessonWalk(lesson, address, (index, chosen) =>
    simulator.ask("game", { id: lesson.id, index, chosen }),
  );
  return <LessonView walk={walk} />;
};

/** One lesson, or the list of all. */
export const LessonPages = ({ store, address }: StoreProps & { readonly address: Address }): ComponentChild => {
  const content = useSignal<ComponentChild>(null);
  useEffect(() => {
    void store.attempt(async () => {
      content.value = await load(store, address);
    }, "Loading");
  }, [store, address, content]);
  return (
    content.value ?? (
      <main aria-busy={store.error.value === ""}>
        <Messages store={store} />
      </main>
    )
  );
};
