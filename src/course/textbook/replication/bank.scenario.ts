import { stack } from "../../../model/index.ts";
import { properties } from "../../../tools/checkers/index.ts";
import {
  type AnyScenario,
  choice,
  type Draw,
  integer,
  numbered,
  type Script,
  scenario,
  toggle,
} from "../../../tools/simulator/index.ts";
import { operationTermination } from "../registers/properties.ts";
import { type AccountCommand, account } from "./account.setup.ts";
import { accountViews } from "./bank.views.ts";
import { replicationLabels } from "./labels.setup.ts";
import { faultsOf, type Order, orderStack, orders } from "./order-stacks.setup.ts";
import { everybodyApplies, sameCommandOrder, sameState } from "./properties.ts";
import { replicatedStateMachine, type StateMachineRules } from "./replicated-state-machine.ts";

const deposit: AccountCommand = { kind: "deposit", dollars: 100 };
const interest: AccountCommand = { kind: "interest", percent: 1 };

const customers =
  (n: number, commands: number) =>
  (draw: Draw): readonly Script[] =>
    Array.from({ length: n }, (_, node) => ({
      node,
      calls: Array.from({ length: commands }, (_one, at) => ({
        request: "execute",
        // The first two commands are those of the book's example: a deposit at one replica, interest at the other.
        args: [at === 0 && node < 2 ? [deposit, interest][node] : draw.pick("command", [deposit, interest])],
        afterMs: draw.pause("pause", 30),
        until: ["output"],
      })),
    }));

/**
 * The replica's own clock decides whether a command takes effect, so the result is no longer a function of state and
 * command.
 */
export const clockDecides: StateMachineRules = {
  resolve: (command, clock) =>
    Math.floor(clock()) % 2 === 0 ? command : ({ ...command, dollars: 0, percent: 0 } as typeof command),
};

export const bankScenario: AnyScenario = scenario({
  id: "replication/account",
  title: "State machine replication: same commands, same order",
  about:
    "An account holds $1,000. One branch deposits $100 while another adds 1 % interest. In one order the account ends at $1,111, in the other at $1,110. Replicas agree only if all of them apply the same commands in the same order.",
  model: { network: "reliable", nodes: "crash-stop", timing: "asynchronous" },
  labels: replicationLabels,
  views: accountViews,
  parameters: {
    n: integer("replicas", 3, 2, 9),
    commands: integer("commands of each replica's customer", 3, 1, 50),
    f: integer("replicas that may crash", 1, 0, 8),
    order: choice("broadcast below", orders),
    anybody: toggle("whether the sequencer may crash too", false),
  },
  setup: ({ n, commands, f, order: name, anybody }, _model, rules: Partial<StateMachineRules>) => {
    const order = name as Order;
    const one = stack(replicatedStateMachine(account, { rules }), { broadcast: orderStack<AccountCommand>(order) });
    return {
      processes: Array.from({ length: n }, (_, node) => ({ ...numbered(node), stack: one })),
      workload: customers(n, commands),
      properties: properties(
        sameCommandOrder("RSM1"),
        operationTermination("RSM2", { execute: "output" }),
        everybodyApplies("RSM3"),
        sameState("SMR1"),
      ),
      ...faultsOf(order, n, f, anybody),
      windowMs: 300,
    };
  },
  counterexamples: [
    {
      change:
        "FIFO instead of total-order broadcast: two replicas apply the deposit and the interest in different orders",
      parameters: { order: "FIFO" },
      violates: "RSM1",
      eventsMax: 12,
    },
    { change: "the sequencer crashes", parameters: { anybody: true }, violates: "RSM2" },
    {
      name: "nondeterministic-apply",
      change: "the result of a command depends on the replica's own clock",
      rules: clockDecides,
      violates: "SMR1",
      eventsMax: 12,
    },
  ],
});
