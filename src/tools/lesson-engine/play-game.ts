import { UsageError } from "../simulator/index.ts";
import type { Play } from "./frame.ts";
import { verdictOf } from "./judge-step.ts";
import type { Game } from "./lesson.ts";
import { makeMoves, type Progress } from "./make-moves.ts";
import type { LessonProperty, Verdict } from "./verdict.ts";

const turnsMax = 100;

/** A game after some choices. */
export interface PlayedGame {
  /** The run before the last choice. */
  readonly previous: Progress;
  readonly last: Progress;
  readonly play: Play;
  /** Undefined until the game is over. */
  readonly verdict: Verdict | undefined;
}

/** Makes the student's choices. Throws `UsageError` if the game does not offer one of them. */
export const playGame = (
  game: Game,
  property: LessonProperty,
  opening: Progress,
  chosen: readonly string[],
): PlayedGame => {
  if (chosen.length > turnsMax) throw new UsageError(`a game must end within ${turnsMax} turns`);
  let previous = opening;
  let last = opening;
  for (const [at, text] of chosen.entries()) {
    const option = game.turn(last.run.snapshot, chosen.slice(0, at))?.options.find((one) => one.text === text);
    if (option === undefined) throw new UsageError(`turn ${at + 1} of the game has no option "${text}"`);
    previous = last;
    last = makeMoves(last, option.moves);
  }
  const turn = game.turn(last.run.snapshot, chosen);
  const played = { chosen, solution: game.solution };
  if (turn !== null) {
    const options = turn.options.map(({ text }) => text);
    return { previous, last, verdict: undefined, play: { kind: "turn", ...played, text: turn.text, options } };
  }
  const verdict = game.judge === undefined ? verdictOf(property, last) : game.judge(last.run.snapshot, chosen);
  const isWon = verdict?.outcome === game.goal;
  return { previous, last, verdict, play: { kind: "over", ...played, isWon, text: isWon ? game.won : game.lost } };
};
