import { type AnyProperty, property } from "../../../../tools/checkers/index.ts";
import {
  alsoChecking,
  at,
  calls,
  fires,
  injects,
  type Lesson,
  type LessonRun,
} from "../../../../tools/lesson-engine/index.ts";
import { type Stretch, twoClocksPicture, twoComputersPicture } from "./stopwatch.picture.ts";
import { stopwatchPlayground } from "./stopwatch.playground.ts";
import { stopwatchScenario } from "./stopwatch.scenario.ts";

/** Stricter than the scenario's property, which allows a duration that is too long. */
const durationIsTrue: AnyProperty = property<{ readonly startedAt: Map<number, number> }>({
  id: "true-duration",
  kind: "safety",
  text: "A measured duration is the time that has really passed.",
  init: () => ({ startedAt: new Map() }),
  on({ startedAt }, { name, node, event, at: nowMs, args: [, measuredMs] }, report) {
    if (name === "measure") startedAt.set(node, nowMs);
    if (name !== "elapsed") return;
    report.premise();
    const trueMs = nowMs - startedAt.get(node)!;
    if (Math.abs((measuredMs as number) - trueMs) >= 1)
      report.violated(`process ${node} measures ${String(measuredMs)} ms for a task of ${trueMs} ms`, event);
  },
});

/** A run starts at 08:00:00. This moves it to two seconds before midnight, when leap seconds are inserted. */
const lateEvening = at(1, injects({ kind: "clock-step", node: 0, byMs: 16 * 3_600_000 - 2_000 }));

const uploads = (process: string) => calls(process, "measure", "upload", 300);
const ends = fires("p0", "done");
const earlyStart = [lateEvening, at(200, uploads("p0"))];
const ticksMs = [1_000, 1_100, 1_500];
const acrossMidnight = [
  lateEvening,
  ...ticksMs.map((ms) => at(ms)),
  at(1_800, uploads("p0")),
  at(2_000, injects({ kind: "leap-second" })),
];

const early = (): Stretch => ({ fromMs: 100, toMs: 500, zeroMs: 100, tickMs: 100 });
const aroundMidnight = (): Stretch => ({ fromMs: 1_000, toMs: 2_200, zeroMs: 1_000, tickMs: 200 });

const normal: LessonRun = {
  picture: twoClocksPicture("wall", early),
  steps: [
    {
      part: "watch",
      title: "A computer has two clocks",
      caption:
        "A program times an upload, so it reads a clock when the [upload starts]. The time-of-day clock, or wall clock, shows [23:59:58.2] in UTC. The monotonic clock shows [5.2 s]: it counts up from some arbitrary moment, such as the boot.",
      moves: [lateEvening, at(100), at(200, uploads("p0"))],
      handler: "start",
    },
    {
      part: "watch",
      title: "A duration is end minus start",
      caption:
        "At the end the program reads the time of day again, [23:59:58.5], and subtracts: the upload [took 0.3 s]. The monotonic clock, now at [5.5 s], would give the same result. So far either clock will do.",
      moves: [at(300), at(400), ends],
      handler: "end",
      verdict: "holds",
    },
  ],
};

const stepped: LessonRun = {
  action: "Break it: set the clock meanwhile",
  condition: "the clock is set",
  picture: twoClocksPicture("wall", early),
  steps: [
    {
      part: "break",
      title: "The time-of-day clock can jump",
      caption:
        "During the same upload, the time-of-day clock turns out to be 1 s behind, so [NTP sets the clock] forward. This is called stepping. The program reports that the upload [took 1.3 s] instead of 0.3 s. A timeout of 1 s would have aborted this healthy upload.",
      moves: [...earlyStart, at(300), at(400, injects({ kind: "clock-step", node: 0, byMs: 1_000 })), ends],
      handler: "end",
      verdict: "violated",
    },
  ],
};

const leaping: LessonRun = {
  action: "Break it: insert a leap second",
  condition: "a leap second",
  picture: twoClocksPicture("wall", aroundMidnight),
  steps: [
    {
      part: "break",
      title: "A leap second sets the clock back",
      caption:
        "Now the upload starts at [23:59:59.8]. This day gets a [leap second], an extra second that keeps clocks in step with the Earth. The computer has no 23:59:60, so at midnight it jumps back and shows [23:59:59.0] again.",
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
        "The end, [23:59:59.1], reads earlier than the start, [^23:59:59.8]. So the upload [took −0.7 s]. At the leap second of New Year 2017, such a negative duration made Cloudflare's DNS software panic, and some lookups failed.",
      moves: [ends],
      handler: "end",
      verdict: "violated",
    },
  ],
};

const slews = (ms: number, partsPerMillion: number) =>
  at(ms, injects({ kind: "clock-drift", node: 0, partsPerMillion }));

const smeared: LessonRun = {
  action: "Try: slow the clock instead",
  condition: "a smeared leap second",
  picture: twoClocksPicture("wall", () => ({ fromMs: 100, toMs: 4_100, zeroMs: 100, tickMs: 1_000 })),
  steps: [
    {
      id: "smear",
      part: "fix",
      title: "A clock can be slowed instead of set",
      caption:
        "NTP can also change a clock's rate, which is called slewing. A leap smear slews away the whole leap second, here in only 3 s. The upload [took 0.2 s]: too short, but never negative. Google smears over 24 hours, which hardly changes a duration.",
      // The timer runs on the slowed clock too, so its 200 ms are 300 ms of true time.
      moves: [
        lateEvening,
        slews(600, -333_333),
        at(1_800, calls("p0", "measure", "upload", 200)),
        at(2_100, ends),
        slews(3_600, 0),
        at(4_100),
      ],
      handler: "end",
      verdict: "violated",
      story: "The duration is too short. And a smear does not help if NTP steps the clock.",
    },
  ],
};

const fixed: LessonRun = {
  action: "Fix it: use the monotonic clock",
  parameters: { clock: "monotonic" },
  picture: twoClocksPicture("monotonic", aroundMidnight),
  steps: [
    {
      part: "fix",
      title: "The program reads the monotonic clock",
      caption:
        "The fix is one word: time.monotonic() in Python, or System.nanoTime() in Java. The program notes [6.8 s] when the [upload starts]. The same [leap second] follows 0.2 s later, and sets the time of day back.",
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

const file = "src/course/textbook/clocks/physical/stopwatch.ts";

export const monotonicClocksLesson: Omit<Lesson, "number"> = {
  id: "monotonic-clocks",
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
  terms: ["Time-of-day clock", "Monotonic clock", "UTC", "NTP", "Stepping", "Slewing", "Leap second"],
  scenario: alsoChecking(stopwatchScenario, durationIsTrue),
  parameters: { n: 1, clock: "time of day" },
  property: {
    id: "true-duration",
    name: "Every measured duration is right",
    violated: "The program reported a duration that is not the time that really passed.",
    holds: "The program reported the time that really passed.",
  },
  handlers: {
    start: { file, anchor: "measure(s, io, name, milliseconds)", handles: ({ kind }) => kind === "call" },
    end: { file, anchor: "done(s, io, name)", handles: ({ kind }) => kind === "timer" },
  },
  runs: [normal, stepped, leaping, smeared, fixed, twoComputers],
  playground: stopwatchPlayground,
};
