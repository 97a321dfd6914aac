import { useSignal } from "@preact/signals";
import type { ComponentChild, JSX } from "preact";
import { useEffect } from "preact/hooks";
import type { OwnLesson } from "../../lab/course/show-lesson.ts";
import type { ListedLesson } from "../engine/course-lessons.ts";
import { type Address, lessonHash } from "../page/address.ts";
import { Messages, type StoreProps } from "../page/controls.tsx";
import type { RunStore } from "../page/run-store.ts";
import type { PlayGame } from "./lesson-walk.ts";

const LessonCards = ({ lessons }: { readonly lessons: readonly ListedLesson[] }): JSX.Element => (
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
);

const LessonList = ({ own, course }: Record<"own" | "course", readonly ListedLesson[]>): JSX.Element => (
  <main>
    <h1>Lessons</h1>
    <p>Each lesson runs a real protocol: watch it, break it, see why, and fix it.</p>
    {own.length > 0 && (
      <>
        <h2>From your lecturer</h2>
        <LessonCards lessons={own} />
        <h2>The course</h2>
      </>
    )}
    <LessonCards lessons={course} />
  </main>
);

/** The lessons that `quorate studio --lessons` has run. */
const fetchOwnLessons = async (): Promise<readonly OwnLesson[]> => {
  const url = document.querySelector<HTMLMetaElement>('meta[name="own-lessons"]')!.content;
  const response = await fetch(url);
  if (!response.ok) throw new Error(`The server lacks ${url}. Reload the page, or upload the whole site again.`);
  return response.json();
};

const playOwn =
  ({ positions }: OwnLesson): PlayGame =>
  async (index, chosen) =>
    positions.find((one) => one.index === index && JSON.stringify(one.frame.play!.chosen) === JSON.stringify(chosen))!
      .frame;

/**
 * Loads a lesson or the list of lessons. The code that draws lessons is imported when the first lesson is opened, so
 * that the other pages don't have to load it.
 */
const load = async ({ simulator }: RunStore, address: Address): Promise<ComponentChild> => {
  const [own, course] = await Promise.all([fetchOwnLessons(), simulator.ask("lessons", {})]);
  if (address.kind !== "lesson") return <LessonList own={own} course={course} />;
  const ownLesson = own.find(({ id }) => id === address.id);
  const [lesson, { LessonView }, { LessonWalk }] = await Promise.all([
    ownLesson ?? simulator.ask("lesson", { id: address.id }),
    import("./lesson-view.tsx"),
    import("./lesson-walk.ts"),
  ]);
  if (address.mistake !== undefined) throw new Error(address.mistake);
  const exercises = await simulator.ask("exercises", { id: lesson.id });
  document.title = `${lesson.title} · quorate`;
  const list = ownLesson === undefined ? course : own;
  const next = list[list.findIndex(({ id }) => id === lesson.id) + 1];
  const playCourse: PlayGame = (index, chosen) => simulator.ask("game", { id: lesson.id, index, chosen });
  return (
    <LessonView
      exercises={exercises}
      walk={new LessonWalk(lesson, next, address, ownLesson === undefined ? playCourse : playOwn(ownLesson))}
    />
  );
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
