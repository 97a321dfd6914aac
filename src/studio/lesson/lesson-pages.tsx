import { useSignal } from "@preact/signals";
import type { ComponentChild } from "preact";
import { useEffect } from "preact/hooks";
import { placeOf } from "../../course/lab/syllabus/lesson-links.ts";
import type { OwnLesson } from "../../course/lab/syllabus/show-lesson.ts";
import { courseLessons, fetchCourseLesson, fetchOwnLessons, ownModuleUrl } from "../course/course-index.ts";
import type { Address } from "../page/address.ts";
import { Messages, type StoreProps } from "../page/controls.tsx";
import type { RunStore } from "../page/run-store.ts";
import type { LessonEngine } from "./lesson-walk.ts";

type OfLesson = Extract<Address, { kind: "lesson" }>;

const playOwn =
  ({ positions }: OwnLesson): LessonEngine["game"] =>
  async (index, chosen) =>
    positions.find((one) => one.index === index && JSON.stringify(one.frame.play!.chosen) === JSON.stringify(chosen))!
      .frame;

/**
 * Loads a lesson. The code that draws lessons is imported when the first lesson is opened, so
 * that the other pages don't have to load it.
 */
const load = async ({ simulator }: RunStore, linked: OfLesson): Promise<ComponentChild> => {
  const own = await fetchOwnLessons();
  const ownLesson = own.find(({ id }) => id === linked.id);
  const address = ownLesson === undefined ? { ...linked, ...placeOf(linked.id, linked.step, linked.moves) } : linked;
  const [lesson, { LessonView }, { LessonWalk }] = await Promise.all([
    ownLesson === undefined ? fetchCourseLesson(address.id) : ownLesson,
    import("./lesson-view.tsx"),
    import("./lesson-walk.ts"),
  ]);
  if (address.mistake !== undefined) throw new Error(address.mistake);
  document.title = `${lesson.title} · quorate`;
  const list = ownLesson === undefined ? courseLessons : own;
  const next = list[list.findIndex(({ id }) => id === lesson.id) + 1];
  const { id } = lesson;
  const moduleUrl = ownLesson?.module && ownModuleUrl(ownLesson.module);
  const engine: LessonEngine = {
    game:
      ownLesson === undefined ? (index, chosen) => simulator.ask("game", { id, index, chosen }) : playOwn(ownLesson),
    clip: (session, fromUs, isStill) => simulator.ask("clip", { id, moduleUrl, session, fromUs, isStill }),
    demonstrate: (goal) => simulator.ask("demonstration", { id, moduleUrl, goal }),
  };
  return <LessonView further={lesson} walk={new LessonWalk(lesson, next, address, engine)} />;
};

/** One lesson. */
export const LessonPages = ({ store, address }: StoreProps & { readonly address: OfLesson }): ComponentChild => {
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
