import type { JSX } from "preact";
import type { Frame, PerformedLesson, Phrase } from "../../tools/lesson-engine/index.ts";
import { termsIn, WithTerms } from "../course/with-terms.tsx";
import type { StepProps } from "./moving-figure.tsx";
import { pagePalette } from "./page-palette.ts";

type CaptionProps = Pick<StepProps, "walk" | "player">;

const termsOf = (phrases: readonly Phrase[], terms: readonly string[]): readonly string[] =>
  phrases.flatMap(({ text, tone }) => (tone === undefined ? termsIn(text, terms) : []));

/** The terms that each phrase is the first of its lesson to use. Only there is a term marked. */
const newTerms = ({ frames, terms }: PerformedLesson, { id }: Frame, phrases: readonly Phrase[]) => {
  const earlier = frames.slice(
    0,
    frames.findIndex((frame) => frame.id === id),
  );
  const used = new Set(
    termsOf(
      earlier.flatMap(({ caption }) => caption),
      terms,
    ),
  );
  return new Map(
    phrases.map((phrase) => {
      const unused = terms.filter((term) => !used.has(term));
      for (const term of termsOf([phrase], terms)) used.add(term);
      return [phrase, unused];
    }),
  );
};

/** Sentences that are still to come keep their room, and screen readers read them. */
const Sentences = ({ walk, player }: CaptionProps): JSX.Element => {
  const { frame, cues, pointedAt } = player;
  const now = player.at.value;
  const hasPlayed = player.hasPlayed.value;
  const terms = newTerms(
    walk.lesson,
    frame,
    cues.flatMap(({ told, afterword }) => [...told, ...afterword]),
  );
  const point = (marks: Phrase["marks"]) => (): void => {
    pointedAt.value = marks;
  };
  const draw = (phrase: Phrase, at: number): JSX.Element =>
    phrase.tone === undefined ? (
      <WithTerms key={at} text={phrase.text} terms={terms.get(phrase)!} />
    ) : (
      <mark
        key={at}
        style={{ color: pagePalette[(!walk.isJudged && phrase.toneBefore) || phrase.tone] }}
        onPointerEnter={point(phrase.marks)}
        onPointerLeave={point(undefined)}
      >
        {phrase.text}
      </mark>
    );
  const whenOf = (at: number, isDue: boolean): string => {
    if (frame.drill !== undefined || (player.isStill && at <= now)) return "whole";
    if (at < now) return "past";
    return at === now && isDue ? "now" : "later";
  };
  return (
    <>
      {cues.flatMap(({ told, afterword }, at) => [
        <span key={`${frame.id} ${at}`} data-when={whenOf(at, true)}>
          {told.map(draw)}
        </span>,
        <span key={`${frame.id} ${at} after`} data-when={whenOf(at, hasPlayed)}>
          {afterword.map(draw)}
        </span>,
      ])}
    </>
  );
};

export const Caption = (props: CaptionProps): JSX.Element => {
  const { title, condition } = props.player.frame;
  return (
    <div class="caption" aria-live="polite">
      <h2>
        {title} {condition !== undefined && <span class="bug">{condition}</span>}
      </h2>
      <p>
        <Sentences {...props} />
      </p>
    </div>
  );
};
