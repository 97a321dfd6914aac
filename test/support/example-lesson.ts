import { readFileSync } from "node:fs";

const manual = readFileSync(new URL("../../docs/learn/writing-a-lesson.md", import.meta.url), "utf8");
const blockOf = (name: string): string => manual.split(`\`\`\`ts name=${name}\n`)[1]!.split("```")[0]!;

/** The lesson that the manual shows. */
export const exampleLesson: string = blockOf("crash.lesson.ts");

/** The manual's custom playground. It imports the example from `crash.lesson.ts`. */
export const examplePlayground: string = blockOf("play.lesson.ts");

/** The example with a game in its last step, which the student wins by losing the message. */
export const exampleWithGame: string = exampleLesson
  .replace(
    /moves: \[loses\("p0", "p2"\)\],\s+verdict: "violated",/,
    `moves: [], game: {
    turn: (_snapshot, chosen) => chosen.length > 0 ? null : { text: "Your move", options: [
      { text: "Lose it", moves: [loses("p0", "p2")] }, { text: "Deliver it", moves: [arrives("p0", "p2")] } ] },
    goal: "violated", won: "They disagree.", lost: "They agree.", solution: ["Lose it"] },`,
  )
  .replace('After the [lost "hi"], p1', "Make <b>p1</b>");
