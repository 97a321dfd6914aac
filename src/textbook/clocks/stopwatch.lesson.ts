import { at, calls, fires, injects, type Lesson, type LessonRun } from "../../lesson/index.ts";
import { twoClocksPicture, twoComputersPicture } from "./stopwatch.picture.ts";
import { stopwatchScenario } from "./stopwatch.scenario.ts";

/** A run starts at 08:00:00. This moves it to two seconds before midnight, when leap seconds are inserted. */
const lateEvening = at(1, injects({ kind: "clock-step", node: 0, byMs: 16 * 3_600_000 - 2_000 }));

const uploads = (process: string) => calls(process, "measure", "upload", 300);
const ends = fires("p0", "done");
const earlyStart = [lateEvening, at(200, uploads("p0"))];
const acrossMidnight = [lateEvening, at(1_800, uploads("p0")), at(2_000, injects({ kind: "leap-second" }))];

const normal: LessonRun = {
  steps: [
    {
      part: "watch",
      title: "A computer has two clocks",
      caption:
        "A program wants to time an upload, so it reads a clock when the [upload starts]. The time-of-day clock, or wall clock, shows [23:59:58.2]. The monotonic clock shows [5.2 s]: it only counts up from some arbitrary moment, such as the boot.",
      moves: earlyStart,
      handler: "start",
    },
    {
      part: "watch",
      title: "A duration is end minus start",
      caption:
        "At the end the program reads the time of day again, [23:59:58.5], and subtracts: the upload [took 0.3 s]. The monotonic clock, now at [5.5 s], would give the same result. So far either clock will do.",
      moves: [ends],
      handler: "end",
      verdict: "holds",
    },
  ],
};

const stepped: LessonRun = {
  action: "Break it: set the clock meanwhile",
  condition: "the clock is set",
  steps: [
    {
      part: "break",
      title: "The time-of-day clock can jump",
      caption:
        "The same upload runs again. Meanwhile the time service NTP finds the time-of-day clock 1 s behind, so [NTP sets it] forward. The program counts the jump as work, and reports that the upload [took 1.3 s].",
      moves: [...earlyStart, at(300, injects({ kind: "clock-step", node: 0, byMs: 1_000 })), ends],
      handler: "end",
    },
  ],
};

const leaping: LessonRun = {
  action: "Break it: insert a leap second",
  condition: "a leap second",
  steps: [
    {
      part: "break",
      title: "A leap second sets the clock back",
      caption:
        "Now the upload starts at [23:59:59.8]. This day gets a [leap second]: an extra second that keeps official time (UTC) in step with the Earth's rotation. The computer's clock has no 23:59:60, so at midnight it jumps back and repeats the last second.",
      moves: acrossMidnight,
      handler: "start",
      question: {
        text: "The upload ends 0.1 s after the jump. Which duration does the program report?",
        options: [
          { text: "0.3 s", reply: "That is the true duration, but the program subtracts two times of day." },
          { text: "1.3 s", reply: "That would follow from a jump forward. This jump goes back." },
          { text: "−0.7 s", reply: "The clock then shows 23:59:59.1, and 59.1 − 59.8 = −0.7.", isRight: true },
        ],
      },
    },
    {
      part: "why",
      title: "The upload ends before it starts",
      caption:
        "The end, [23:59:59.1], reads earlier than the start, [^23:59:59.8]. So the upload [took −0.7 s], which can crash code that expects no negative duration. Some operators therefore “smear” a leap second: they slow the clock for hours instead.",
      moves: [ends],
      handler: "end",
      verdict: "violated",
    },
  ],
};

const fixed: LessonRun = {
  action: "Fix it: use the monotonic clock",
  parameters: { clock: "monotonic" },
  picture: twoClocksPicture("monotonic"),
  steps: [
    {
      part: "fix",
      title: "The program reads the monotonic clock",
      caption:
        "This time the program notes [6.8 s] on the monotonic clock when the [upload starts]. The same [leap second] follows 0.2 s later, and sets the time of day back.",
      moves: acrossMidnight,
      handler: "start",
      question: {
        text: "The upload ends 0.1 s after the jump. What does the monotonic clock show then?",
        options: [
          { text: "6.1 s", reply: "Only the time-of-day clock jumps. The monotonic clock only counts up." },
          { text: "7.1 s", reply: "It keeps counting: 6.8 + 0.2 + 0.1.", isRight: true },
        ],
      },
    },
    {
      part: "fix",
      title: "A monotonic clock never goes back",
      caption:
        "Neither a leap second nor NTP makes the monotonic clock jump. It goes from [^6.8 s] to [7.1 s], so the upload [took 0.3 s], which is right. Use this clock for durations and timeouts.",
      moves: [ends],
      handler: "end",
      verdict: "holds",
    },
  ],
};

const twoComputers: LessonRun = {
  action: "Compare two computers",
  parameters: { n: 2, clock: "monotonic" },
  picture: twoComputersPicture,
  steps: [
    {
      part: "fix",
      title: "Each computer counts from its own start",
      caption:
        "At the same instant A reads [5.2 s] and B reads [6.2 s], because each counts from its own starting point. Only the difference of two readings on one computer has a meaning. For dates and times you still need the time-of-day clock.",
      moves: [at(200, uploads("p0"), uploads("p1")), at(500, ends, fires("p1", "done"))],
      handler: "end",
      verdict: "holds",
    },
  ],
};

const file = "src/textbook/clocks/stopwatch.ts";

/** The lesson `monotonic-clocks`. */
export const monotonicClocksLesson: Lesson = {
  id: "monotonic-clocks",
  number: 7,
  title: "Monotonic clocks and leap seconds",
  problem:
    "To time a task, a program reads a clock before and after it, and subtracts. What if the clock is set in between?",
  rule: "The time-of-day clock can jump forward or back, by NTP or a leap second. Measure durations and timeouts on the monotonic clock, and never compare its readings between computers.",
  keywords: [
    "wall clock",
    "time-of-day clock",
    "negative duration",
    "elapsed time",
    "UTC",
    "leap smear",
    "clock step",
    "nanoTime",
  ],
  scenario: stopwatchScenario,
  parameters: { n: 1, clock: "time of day" },
  property: { id: "MC1", name: "No duration is negative" },
  picture: twoClocksPicture("wall"),
  handlers: {
    start: { file, anchor: "measure(s, io, name, milliseconds)", handles: ({ kind }) => kind === "call" },
    end: { file, anchor: "done(s, io, name)", handles: ({ kind }) => kind === "timer" },
  },
  runs: [normal, stepped, leaping, fixed, twoComputers],
};
