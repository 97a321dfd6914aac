import type { Command } from "commander";
import type { Finish } from "./options/common-options.ts";

const more = `
Name an event by its id, such as e12, or by a part of its line in the list that
fits no other event, such as "p1 indication enter".

Exit codes: 0 yes, 1 no, 2 unknown because the trace lacks the sending of a
message, 64 bad usage or input.

Example: quorate run clocks/happens-before --trace run.jsonl
         quorate happened-before run.jsonl`;

/** Adds `quorate happened-before`. */
export const addHappenedBefore = (program: Command, finish: Finish): void => {
  program
    .command("happened-before")
    .summary("tell whether one event of a trace led to another")
    .description(
      "With two events: did the first happen before the second, and by which chain of messages? With one: lists its past, its future, and what is concurrent. With none: lists the events with their vector timestamps.",
    )
    .argument("<TRACE>", "a trace file")
    .argument("[EVENT...]", "events of the trace")
    .option("--cut", "tell whether a cut is consistent: give the last event of each process that has one in the cut")
    .option("--all", "also list and search the events between the layers of a process")
    .option("--json", "print JSON")
    .addHelpText("after", more)
    .action(async (trace, events, flags) =>
      finish((await import("./commands/learn/happened-before.ts")).happenedBefore(trace, events, flags)),
    );
};
