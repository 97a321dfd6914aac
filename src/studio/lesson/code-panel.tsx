import type { JSX } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";
import { blockAt } from "../../lesson/code-block.ts";
import type { Frame } from "../../lesson/index.ts";
import type { ShownLesson } from "../engine/show-lesson.ts";

/** Pixels of the code that stay in view above the marked block. */
const contextHeight = 36;

/** The protocol's source with the handler that the step is about, and what a bug changes in it. */
export const CodePanel = ({ lesson, frame }: { readonly lesson: ShownLesson; readonly frame: Frame }): JSX.Element => {
  const { handler, bug } = frame;
  const scroller = useRef<HTMLPreElement>(null);
  useLayoutEffect(() => {
    const top = scroller.current?.querySelector("mark")?.offsetTop ?? 0;
    scroller.current?.scrollTo(0, top - contextHeight);
  }, [handler]);
  const lines = lesson.sources[handler.file]!.split("\n");
  const block = blockAt(lines, handler.anchor);
  if (block === undefined) throw new Error(`${handler.file} does not have exactly one line with "${handler.anchor}".`);
  const { first, last } = block;
  return (
    <section class="card code" aria-label="Code">
      <h2>
        The code that just ran <small>{handler.file}</small>
      </h2>
      {lesson.changes[bug ?? ""]?.map(({ correct, wrong }) => (
        <pre key={wrong} class="bug-lines">
          <del>− {correct.text}</del>
          <ins>+ {wrong}</ins>
        </pre>
      ))}
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: keys can scroll it only if it takes the focus */}
      <pre ref={scroller} class="source" tabIndex={0}>
        {lines.slice(0, first).join("\n")}
        <mark>{lines.slice(first, last + 1).join("\n")}</mark>
        {lines.slice(last + 1).join("\n")}
      </pre>
    </section>
  );
};
