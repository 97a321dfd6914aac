import type { ComponentChildren, JSX } from "preact";
import { slideOf } from "../../lesson/draw/draw-slide.ts";
import { type LessonPart, lessonParts } from "../../lesson/lesson.ts";
import { lessonHash } from "../page/address.ts";
import { Button, Menu } from "../page/controls.tsx";
import { save } from "../page/save-file.ts";
import type { LessonWalk } from "./lesson-walk.ts";

export interface WalkProps {
  readonly walk: LessonWalk;
}

const partNames: { readonly [Part in LessonPart]: string } = {
  watch: "Watch",
  break: "Break it",
  why: "See why",
  fix: "Fix it",
  play: "Play",
};

export const Parts = ({ walk }: WalkProps): JSX.Element => (
  <ol class="parts" aria-label="Parts">
    {lessonParts.map((part, number) => {
      const first = walk.lesson.frames.findIndex((frame) => frame.part === part);
      if (first < 0) return null;
      return (
        <li key={part} aria-current={walk.frame.value.part === part ? "step" : undefined}>
          <Button onClick={() => walk.go(first)}>
            {number + 1} {partNames[part]}
          </Button>
        </li>
      );
    })}
  </ol>
);

export const Pager = ({ walk }: WalkProps): JSX.Element => {
  const { frames } = walk.lesson;
  const at = walk.at.value;
  const next = frames[at + 1];
  const breaks = next?.action !== undefined && next.part === "break";
  const label = next === undefined ? "Start again" : (next.action ?? "Next");
  const goOn = (): void => {
    if (walk.isWaiting) document.querySelector<HTMLElement>(".question button")?.focus();
    else walk.go(next === undefined ? 0 : at + 1);
  };
  return (
    <div class="pager">
      <Button whyNot={at === 0 ? "This is the first step." : ""} onClick={() => walk.go(at - 1)}>
        Back
      </Button>
      <small>
        {at + 1} / {frames.length}
      </small>
      <Button class={walk.isWaiting ? "go" : `go primary${breaks ? " breaks" : ""}`} onClick={goOn}>
        {walk.isWaiting ? "Answer to go on" : label}
      </Button>
    </div>
  );
};

const Field = ({ label, text }: { readonly label: string; readonly text: string }): JSX.Element => (
  <label>
    {label} <input type="text" readOnly value={text} onFocus={({ currentTarget }) => currentTarget.select()} />
  </label>
);

/** Tools for a lecturer: the presentation mode, a link to the step, an iframe for course notes, and the step as SVG. */
export const LectureTools = ({ walk }: WalkProps): JSX.Element => {
  const { lesson, frame, at, mode } = walk;
  const urlOf = (hash: string): string => new URL(hash, location.href).href;
  if (mode.value === "present") return <Button onClick={() => walk.go(at.value, "page")}>End presenting</Button>;
  if (mode.value === "embed")
    return (
      <a href={walk.hashFor("page")} target="_blank" rel="noreferrer">
        Open in full
      </a>
    );
  const embedded = `<iframe src="${urlOf(walk.hashFor("embed"))}" title="${lesson.title}" width="100%" height="500"></iframe>`;
  const slide = (): Blob => new Blob([slideOf(lesson, frame.value)], { type: "image/svg+xml" });
  return (
    <div class="lecture">
      <Button onClick={() => walk.go(at.value, "present")}>Present</Button>
      <Menu label="Share">
        <Field label="Link to this step" text={urlOf(walk.hashFor("page"))} />
        <Field label="Frame for notes" text={embedded} />
        <small>
          Frames need a hosted copy of the studio. Write one with <code>quorate studio --out DIR</code>.
        </small>
        <Button onClick={() => save(slide(), `${lesson.id}-${at.value + 1}.svg`)}>Save this step as SVG</Button>
      </Menu>
    </div>
  );
};

export const WaysOn = ({
  walk: { lesson, nextLesson, frame },
  children,
}: WalkProps & { readonly children: ComponentChildren }): JSX.Element => (
  <div class="ways">
    {children}
    {lesson.labScenarios.includes(frame.value.scenario) && (
      <a class="card" href={`#${frame.value.scenario}`}>
        <b>Open it in the lab →</b> Lose messages, crash processes, and search for bugs.
      </a>
    )}
    {nextLesson !== undefined && (
      <a class="card" href={lessonHash({ id: nextLesson.id, step: 1, mode: "page" })}>
        <b>Next lesson →</b> {nextLesson.title}
      </a>
    )}
  </div>
);
