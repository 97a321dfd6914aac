import type { JSX } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";
import type { ShownLesson } from "../../course/lab/syllabus/show-lesson.ts";
import { blockAt } from "../../tools/lesson-engine/code-block.ts";
import type { Frame } from "../../tools/lesson-engine/index.ts";

/** Pixels of the code that stay in view above the marked block. */
const contextHeight = 36;

interface CodeProps {
  readonly lesson: ShownLesson;
  readonly frame: Frame;
  readonly handler: NonNullable<Frame["handler"]>;
}

/** The protocol's source with the handler that the step is about, and what a bug changes in it. Folded at first. */
export const CodePanel = ({ lesson, frame: { scenario, bug }, handler }: CodeProps): JSX.Element => {
  const scroller = useRef<HTMLPreElement>(null);
  const scroll = (): void => {
    const top = scroller.current?.querySelector("mark")?.offsetTop ?? 0;
    scroller.current?.scrollTo(0, top - contextHeight);
  };
  useLayoutEffect(scroll, [handler]);
  const lines = lesson.sources[handler.file]!.split("\n");
  const { first, last } = blockAt(lines, handler.anchor)!;
  const marked = lines.slice(first, last + 1).join("\n");
  const changes = lesson.changes[`${scenario} ${bug}`] ?? [];
  const isReplaced = changes.some(({ correct }) => marked.includes(correct.text));
  return (
    <details class="card code" onToggle={scroll}>
      <summary>Show the code that runs in this step</summary>
      {changes.map(({ correct, wrong }) => (
        <div key={wrong}>
          <h2>
            What the bug changes <small>{correct.file}</small>
          </h2>
          <pre class="bug-lines">
            <del>{correct.text.replace(/^/gm, "− ")}</del>
            <ins>{wrong.replace(/^/gm, "+ ")}</ins>
          </pre>
        </div>
      ))}
      <h2>
        {isReplaced ? "The correct code, which did not run" : "The code of this step"} <small>{handler.file}</small>
      </h2>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: keys can scroll it only if it takes the focus */}
      <pre ref={scroller} class="source" tabIndex={0}>
        {lines.slice(0, first).join("\n")}
        <mark>{marked}</mark>
        {lines.slice(last + 1).join("\n")}
      </pre>
    </details>
  );
};
