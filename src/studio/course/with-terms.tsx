import type { JSX } from "preact";
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { entryOf } from "../../course/lab/syllabus/glossary.ts";
import type { GlossaryEntry } from "../../course/lab/syllabus/glossary-entry.ts";
import { splitAtTerms } from "../../course/lab/syllabus/term-matching.ts";

export { termsIn } from "../../course/lab/syllabus/term-matching.ts";

const gapPx = 8;

/** Puts the popover below its word, or above it if there is no room, and keeps it inside the window. */
const place = (popover: HTMLElement, word: HTMLElement): void => {
  const { left, top, bottom } = word.getBoundingClientRect();
  const { offsetWidth, offsetHeight } = popover;
  const { clientWidth, clientHeight } = document.documentElement;
  const isBelow = bottom + offsetHeight + 2 * gapPx <= clientHeight || top < offsetHeight + 2 * gapPx;
  popover.style.left = `${scrollX + Math.max(gapPx, Math.min(left, clientWidth - offsetWidth - gapPx))}px`;
  popover.style.top = `${scrollY + (isBelow ? bottom + gapPx : top - offsetHeight - gapPx)}px`;
};

/** Shows the popover until the returned function is called. `close` is called when the student dismisses it. */
const show = (popover: HTMLElement, word: HTMLElement, close: () => void): (() => void) => {
  const shown = new AbortController();
  const options = { capture: true, signal: shown.signal };
  const closeIfOutside = ({ target }: Event): void => {
    if (![popover, word].some((part) => target instanceof Node && part.contains(target))) close();
  };
  const closeOnEscape = (event: KeyboardEvent): void => {
    if (event.key !== "Escape") return;
    // Escape would also end a presentation.
    event.stopPropagation();
    word.focus();
    close();
  };
  popover.showPopover();
  place(popover, word);
  addEventListener("pointerdown", closeIfOutside, options);
  addEventListener("focusin", closeIfOutside, options);
  addEventListener("keydown", closeOnEscape, options);
  addEventListener("resize", () => place(popover, word), options);
  return () => shown.abort();
};

const Term = ({ text, entry }: { readonly text: string; readonly entry: GlossaryEntry }): JSX.Element => {
  const [isOpen, setIsOpen] = useState(false);
  const word = useRef<HTMLButtonElement>(null);
  const popover = useRef<HTMLSpanElement>(null);
  useLayoutEffect(
    () => (isOpen ? show(popover.current!, word.current!, () => setIsOpen(false)) : undefined),
    [isOpen, popover, word],
  );
  return (
    <>
      <button ref={word} type="button" class="term" aria-expanded={isOpen} onClick={() => setIsOpen(!isOpen)}>
        {text}
      </button>
      <span aria-live="polite">
        {isOpen && (
          <span ref={popover} popover="manual" class="term-popover" role="note">
            <b>{entry.title}</b> {entry.definition}{" "}
            <a href={`#glossary/${entry.id}`} target={window === top ? undefined : "_blank"}>
              Open the glossary
            </a>
          </span>
        )}
      </span>
    </>
  );
};

/** Single letters and numbers with operators between them, such as `r + w > n` or `2f + 1`. */
const formula = /(\b(?:\d*[a-z]\d?|\d+)(?: [+−×÷=><≥≤] (?:\d*[a-z]\d?|\d+)\b)+)/;

const withTiedFormulas = (text: string): readonly (JSX.Element | string)[] =>
  text.split(formula).map((part, at) =>
    at % 2 === 0 ? (
      part
    ) : (
      <span key={part} class="tied">
        {part}
      </span>
    ),
  );

interface WithTermsProps {
  readonly text: string;
  readonly terms: readonly string[];
}

/** Plain text in which the first occurrence of each term opens its definition. Terms without one stay plain. */
export const WithTerms = ({ text, terms }: WithTermsProps): JSX.Element => {
  const parts = splitAtTerms(text, terms).map((part) => ({ ...part, entry: part.term && entryOf(part.term) }));
  // A line may break before and after a button, so the punctuation around a term is tied to it.
  const tieOf = (at: number): string => (parts[at]?.entry ? /^\S*/.exec(parts[at + 1]?.text ?? "")![0] : "");
  const restOf = (at: number): string => parts[at]?.text.slice(tieOf(at - 1).length) ?? "";
  const leadOf = (at: number): string => (parts[at]?.entry ? /[(“]*$/.exec(restOf(at - 1))![0] : "");
  return (
    <>
      {parts.map(({ text: words, entry }, at) =>
        entry ? (
          <span key={`${words} ${text}`} class="tied">
            {leadOf(at)}
            <Term text={words} entry={entry} />
            {tieOf(at)}
          </span>
        ) : (
          withTiedFormulas(restOf(at).slice(0, restOf(at).length - leadOf(at + 1).length))
        ),
      )}
    </>
  );
};
