import type { JSX } from "preact";
import type { Question } from "../../tools/lesson-engine/index.ts";
import { Button, marks } from "../page/controls.tsx";

interface QuestionProps {
  readonly question: Question;
  readonly chosen: number | undefined;
  /** Gets undefined if the student wants to answer again. */
  onChoose(option: number | undefined): void;
}

const quoted = (text: string): string =>
  `“${text
    .replace(/^“([^“]*)”$/, "$1")
    .replaceAll("“", "‘")
    .replaceAll("”", "’")}”`;

export const QuestionBox = ({ question: { text, options }, chosen, onChoose }: QuestionProps): JSX.Element => {
  const answer = options[chosen ?? -1];
  const right = options.find(({ isRight }) => isRight === true)!;
  const classOf = (option: typeof right): string => {
    if (answer !== undefined && option === right) return "holds";
    return option === answer ? "violated" : "";
  };
  return (
    <fieldset class="question">
      <legend>{text}</legend>
      {options.map((option, at) => (
        <Button key={option.text} class={classOf(option)} isPressed={at === chosen} onClick={() => onChoose(at)}>
          {option.text}
        </Button>
      ))}
      <div role="status">
        {answer !== undefined && answer !== right && (
          <p>
            <b class="violated">
              {marks.violated} Not {quoted(answer.text)}.
            </b>{" "}
            {answer.reply}
          </p>
        )}
        {answer !== undefined && (
          <p>
            <b class="holds">
              {marks.holds} {quoted(right.text)} is right.
            </b>{" "}
            {right.reply}{" "}
            <Button class="again" onClick={() => onChoose(undefined)}>
              Ask again
            </Button>
          </p>
        )}
      </div>
    </fieldset>
  );
};
