import { type Command, Option } from "commander";
import type { Finish } from "../../../options/common-options.ts";
import { portMax, portOption, wholeNumber } from "../../../options/option-values.ts";
import { swimJoin, swimMembers } from "./member.ts";

const ports = (text: string, before: readonly number[] = []): readonly number[] => [
  ...before,
  wholeNumber(1, portMax)(text),
];

const withProtocolOptions = (command: Command): Command =>
  command
    .addOption(new Option("--period-ms <N>", "the protocol period").argParser(wholeNumber(20, 60_000)).default(100))
    .addOption(
      new Option("--selection <HOW>", "how the target of a probe is selected")
        .choices(["round-robin", "random"])
        .default("round-robin"),
    )
    .option("--json", "print JSON");

export const declareSwim = (swim: Command, finish: Finish): void => {
  swim.description(
    "Runs the lab's SWIM on real processes. Members that you start with `join` use UDP, and are named by their ports. Their messages are not authenticated, so they use only 127.0.0.1.",
  );
  withProtocolOptions(swim.command("demo", { isDefault: true }))
    .description("start a group, kill members, and show who believes what and how soon (default)")
    .addOption(new Option("--members <N>", "number of processes").argParser(wholeNumber(3, 32)).default(6))
    .addOption(new Option("--kills <N>", "number of crashes to measure").argParser(wholeNumber(1, 1_000)).default(8))
    .action(async (flags) => finish(await (await import("./demo.ts")).swimDemo(flags)));
  withProtocolOptions(swim.command("join"))
    .description("run one member and print each change of its list; Ctrl-C leaves the group")
    .argument("[PORT...]", "members to join through; without any, start a new group", ports)
    .addOption(new Option("--port <N>", "port to listen on; 0: any free one").argParser(portOption).default(0))
    .option("--stop-on-stdin-end", "also leave when standard input closes")
    .action(async (contacts, flags) => finish(await swimJoin(contacts, flags)));
  swim
    .command("members")
    .description("ask all members for their lists, and print who believes what")
    .argument("<PORT>", "any member", wholeNumber(1, portMax))
    .option("--json", "print JSON")
    .action(async (port, flags) => finish(await swimMembers(port, flags)));
};
