import { type Command, Option } from "commander";
import { networkModels, nodeModels, timingModels } from "../model/index.ts";
import { exitCodes, type Finish, modelOption, setOption, stepOption, workersOption } from "./options/common-options.ts";
import { secondsOption, wholeNumber } from "./options/option-values.ts";

const budgetOption = (name: string, text: string): Option =>
  new Option(`--${name} <N>`, text).argParser(wholeNumber(0, 1_000_000));

const megabytesMax = 16_384;

/** `quorate explore`. */
export const addExplore = (program: Command, finish: Finish): void => {
  program
    .command("explore")
    .summary("check every reachable state of a scenario, within bounds")
    .description(
      "Explores every order of events, every random choice and every fault within the bounds, on the protocol's own code. Each distinct state is visited once. Reference models with published counts: reference/two-phase-commit, reference/paxos, reference/abd, reference/single-copy.",
    )
    .argument("<ID|FILE.ts...>", "ids of scenarios or of reference models, or files that export a scenario")
    .addOption(modelOption("network", "the network model", networkModels))
    .addOption(modelOption("nodes", "the failure model of the nodes", nodeModels))
    .addOption(modelOption("timing", "the timing model", timingModels))
    .addOption(setOption())
    .addOption(budgetOption("crashes", "maximum crashes in one run (default: the scenario's)"))
    .addOption(budgetOption("losses", "maximum messages lost in one run, each as a separate step"))
    .addOption(budgetOption("duplicates", "maximum duplicated messages in one run"))
    .addOption(budgetOption("timeouts", "maximum timeouts in one run (default: unlimited)"))
    .addOption(budgetOption("partitions", "maximum partitions in one run, one at a time (default: 0)"))
    .addOption(budgetOption("traitors", "number of Byzantine nodes (default: the scenario's, if nodes are byzantine)"))
    .addOption(budgetOption("lies", "maximum messages from Byzantine nodes in one run (default: unlimited)"))
    .addOption(budgetOption("forgeries", "maximum messages forged by the network (default: 1 if it is arbitrary)"))
    .addOption(new Option("--sync <WHEN>", "when writes become durable").choices(["at-once", "later"]))
    .addOption(new Option("--goal <ID>", "a goal of the scenario: print a run that reaches it"))
    .addOption(
      new Option("--stages <ID,ID>", "waypoints: goals to reach one after the other before the search continues"),
    )
    .option("--bug [NAME]", "inject a known bug, and show the changed line; without a name: list them")
    .addOption(new Option("--mutant <ID>", "inject a known bug by its id, without changing parameters or bounds"))
    .addOption(
      new Option("--carries <KIND>", "network semantics: deliver messages once, repeatedly, or in order").choices([
        "multiset",
        "set",
        "ordered",
      ]),
    )
    .addOption(new Option("--depth <N>", "maximum steps of one run").argParser(wholeNumber(0, 1_000_000_000)))
    .option("--depth-first", "search depth-first: smaller frontier, but counterexamples are not minimal")
    .option("--few-interruptions", "explore runs with few context switches first: finds deep violations sooner")
    .addOption(new Option("--seconds <N>", "time limit of each search").argParser(secondsOption).default(60))
    .addOption(
      new Option("--memory-mb <N>", "memory limit of each search, in megabytes")
        .argParser(wholeNumber(1, megabytesMax))
        .default(1_024),
    )
    .addOption(workersOption())
    .option("--go-on", "keep going after a violation, to count all states within the bounds")
    .option("--no-symmetry", "visit every state, not one per orbit of interchangeable processes")
    .option("--no-reduction", "disable partial-order reduction: take every step")
    .option("--trace <FILE>", "write the first violation to a trace file")
    .addOption(stepOption())
    .option("--json", "print JSON")
    .addHelpText(
      "after",
      `${exitCodes}\n\nA goal holds if a run reaches it, and is violated if no run does.\n\nExamples: quorate explore reference/two-phase-commit --set managers=5\n          quorate explore consensus/paxos-safety --goal chosen --timeouts 2\n          quorate explore registers/abd --bug no-query-phase`,
    )
    .action(async (texts, flags) =>
      finish(await (await import("./commands/verify/explore/explore.ts")).explore(texts, flags)),
    );
};
