// The studio and the site.
import { tests } from "./tests.mjs";

export const studio = {
  // The course in a browser
  // The core checks every lesson in Node. In the browser it opens three of different kinds, and the others rotate.
  "studio: the page of a lesson": {
    sources: ["src/studio/lesson/", "src/tools/lesson-engine/draw/"],
    works: tests(
      "test/web/lessons.test.ts",
      "shows each step of why-distribute",
      "shows each step of linearizability",
      "shows each step of raft-log",
    ),
    refuses: "test/web/lessons.test.ts: the wrong link",
  },
  "studio: questions and pictures": {
    sources: ["src/studio/lesson/"],
    works: [
      ...tests(
        "test/web/lessons.test.ts",
        "a step is saved as an SVG",
        "a presentation has larger type",
        "a touch on a term",
      ),
      "src/studio/playground/draw-ring.test.ts",
      ...tests("test/web/step-motion.test.ts", "a step plays to its still picture", "the arcs of all timers"),
    ],
    refuses: [
      "test/web/lessons.test.ts: a question stops the arrow key",
      "test/web/step-motion.test.ts: the verdict and the marks of a fault wait",
    ],
  },
  "studio: sentences and the student's moves": {
    sources: ["src/studio/lesson/"],
    works: tests("test/web/step-motion.test.ts", "a sentence appears with its event", "the step's goal can be skipped"),
    refuses: "test/web/step-motion.test.ts: Diagram: a wrong move gets an answer",
  },
  "studio: a lecturer's lesson": {
    sources: ["src/studio/course/own-lessons"],
    works: "test/web/lessons.test.ts: 1440 pixels gives a lecturer's lesson a playground",
    refuses: "test/e2e/cli/studio.slow.test.ts: quorate studio --lessons refuses",
  },
  "studio: playgrounds": {
    sources: ["src/studio/playground/"],
    works: tests(
      "test/web/playgrounds.test.ts",
      "the mouse alone wins a goal",
      "a live slider changes",
      "undo takes a move back",
      "Diagram: a message is drawn",
      "does not count the download",
      "has its recap",
    ),
    refuses: tests(
      "test/web/playgrounds.test.ts",
      "is not a win",
      "truncated or impossible link",
      "system model forbids",
      "can't be called impossible",
    ),
  },
  "studio: practice": {
    sources: ["src/studio/lesson/practice-view", "src/studio/lesson/points-view"],
    works: "test/web/practice.test.ts: a linearization point is dragged",
    refuses: "test/web/practice.test.ts: a wrong stamp gets its reason",
  },
  "studio: the editor of an exercise": {
    sources: ["src/studio/exercise/workspace/"],
    works: "test/web/exercise-editor.test.ts: completes with a docstring",
    refuses: "test/web/exercise-editor.test.ts: gets the line of a syntax error",
  },
  "studio: the compiler of hand-ins": {
    sources: ["src/studio/exercise/workspace/worker/", "src/studio/exercise/sandbox/"],
    works: tests(
      "test/exercises/in-the-page.slow.test.ts",
      "gives the command line's run for raft/figure-2.ts",
      "the playground of a hand-in",
      "marks a method that is newer",
    ),
    refuses: "test/exercises/in-the-page.slow.test.ts: refuses, like the command line",
  },
  "studio: a student's saved files": {
    sources: ["src/studio/exercise/workspace/"],
    works: tests("test/web/exercise-editor.test.ts", "the work survives a reload", "files are added, opened"),
    refuses: "test/web/exercise-editor.test.ts: a binary file and a full storage",
  },
  "studio: progress, search and glossary": {
    sources: ["src/studio/course/"],
    works: tests(
      "test/web/course.test.ts",
      "the main button continues",
      "the search answers with a definition",
      "the page of rules",
    ),
    refuses: tests("test/web/course.test.ts", "damaged progress", "a link to the glossary"),
  },
  "studio: grading an exercise": {
    sources: ["src/studio/exercise/"],
    works: tests(
      "test/web/exercises.test.ts",
      "a typed solution gets 100 points",
      "leads to the handler of a step",
      "breaks their own protocol by hand",
      "a task's chapter",
    ),
    refuses: tests(
      "test/web/exercises.test.ts",
      "an endless loop fails",
      "a clock fails",
      "the network fails",
      "with a replaced method fails",
      "the site's Node lacks",
      "a change of a global object",
      "the lab's Raft only by an import",
      "a syntax error",
      "code in the sandbox",
    ),
  },
  "studio: working on a failing run": {
    sources: ["src/studio/exercise/"],
    works: tests(
      "test/web/exercise-debugging.test.ts",
      "after an edit, the failing run is tried first",
      "a run that still fails has its text",
      "a test that runs alone shows no score",
      "the playground goes on from the selected step",
    ),
    refuses: "test/web/exercise-debugging.test.ts: a link chooses seed and test",
  },
  "studio: touching and drawing": {
    sources: ["src/studio/lesson/", "src/studio/playground/"],
    works: tests(
      "test/web/moves.test.ts",
      "a finger catches the messenger in the valley",
      "a chain that is drawn wins its goal",
      "drawn messages keep their heights",
      "a reload during a step's goal keeps the goal",
    ),
    refuses: "test/web/moves.test.ts: never gives a move away",
  },
  "studio: a teacher's exercise": {
    sources: [
      "src/cli/commands/learn/studio/exercise-files",
      "src/studio/exercise/page-examiner",
      "src/studio/exercise/sandbox/main",
      "src/course/lab/exercises/blame",
    ],
    works: [
      "test/web/exercises.test.ts: a teacher's exercise is listed",
      "test/e2e/cli/studio.slow.test.ts: quorate studio --exercises",
    ],
    refuses: [
      "test/web/exercises.test.ts: refuses a teacher's file that imports one",
      "test/web/exercise-errors.test.ts",
    ],
  },

  // The lab in a browser
  "studio: the engine": {
    sources: ["src/studio/engine/", "src/studio/diagram/", "src/tools/trace/scene/"],
    works: [
      "src/studio/engine/engine.test.ts",
      "src/studio/engine/picture-of-run.slow.test.ts",
      "src/studio/engine/find-violation.slow.test.ts",
    ],
    refuses: "src/studio/engine/examples.slow.test.ts: a timed example",
  },
  "studio: the lab and its runs": {
    sources: [
      "src/studio/page/",
      "src/studio/diagram/",
      "src/tools/trace/diagram/",
      "src/studio/*.css",
      "src/studio/index.html",
    ],
    works: [
      "test/web/lab.test.ts: the lab finds what the command finds",
      ...tests(
        "test/web/studio.test.ts",
        "dragging a message forks the run",
        "a run can be stepped manually",
        "each view control changes",
      ),
    ],
    refuses: tests("test/web/studio.test.ts", "a known bug's run can be explained", "a cell in the table of models"),
  },
  "studio: the story and examples": {
    sources: ["src/studio/page/story"],
    works: "test/web/studio.test.ts: keys walk through it",
    refuses: "test/web/studio.test.ts: the story shows a stale read and its fix (motion: reduce)",
  },
  "studio: users' files": {
    sources: ["src/studio/page/*-file.ts", "src/cli/commands/learn/studio/served-file"],
    works: "test/web/studio-files.test.ts: the printed studio command opens a violation",
    refuses: tests("test/web/studio-files.test.ts", "cannot use the network", "damaged links and files"),
  },
  "studio: branches and selection": {
    sources: ["src/studio/page/run-"],
    works: "src/studio/page/run-store.test.ts",
    refuses: "src/studio/page/run-store.test.ts: stays there if a run fails",
  },
  "quorate studio": {
    sources: ["src/cli/commands/learn/studio/"],
    works: tests("test/e2e/cli/studio.slow.test.ts", "the page that its arguments name", "if 4400 is taken"),
    refuses: tests("test/e2e/cli/studio.slow.test.ts", "only to GET requests", "a file that is no trace"),
  },
  "quorate studio --out": {
    sources: ["src/cli/commands/learn/studio/*site"],
    works: tests("test/e2e/cli/studio.slow.test.ts", "creates the directory", "replaces an earlier version"),
    refuses: "test/e2e/cli/studio.slow.test.ts: writes nothing if it would overwrite",
  },

  // The site
  "the site": {
    sources: ["scripts/site/", "scripts/build/site.mjs"],
    works: tests(
      "test/web/site.test.ts",
      "the front page leads to the manual",
      "the course's page opens a lesson",
      "the search of a lesson is the site's",
      "finds the lessons that the site's search puts first",
      "share their dark switch",
    ),
    refuses: "test/web/site.test.ts: broken links and anchors fail the build",
  },
};
