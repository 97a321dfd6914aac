import { type Bound, type Links, network, stack } from "../../../../model/index.ts";
import { type AnyScenario, type Setup, scenario, toggle } from "../../../../tools/simulator/index.ts";
import { stubbornLink } from "../../links/index.ts";
import { everybodyBroadcasts, group, processes } from "../broadcasting.setup.ts";
import { gossipLabels } from "../labels.setup.ts";
import { loggedBroadcastProperties, loggedUniformAgreement } from "./logged.properties.ts";
import { relayAfterRestart } from "./logged.story.ts";
import {
  type LoggedBroadcastOptions,
  type LoggedMessage,
  loggedBestEffortBroadcast,
  loggedUniformBroadcast,
} from "./logged-broadcast.ts";

const model = { network: "fair-loss", nodes: "crash-recovery", timing: "asynchronous" } as const;

const stubborn = (): Bound<Links<LoggedMessage<string>>> =>
  stack(stubbornLink({ retransmitMs: 200 }), { fairLoss: network() });

const restarting = (n: number, messages: number, f: number): Omit<Setup, "processes" | "properties"> => ({
  workload: (draw) => everybodyBroadcasts(n, messages, 60)(draw).map((script) => ({ ...script, resumes: true })),
  f,
  faults: { crashes: 3 },
  windowMs: 150,
  patienceMs: 5_000,
});

export const loggedBestEffortScenario: AnyScenario = scenario({
  id: "broadcast/logged-best-effort",
  title: "Logged broadcast: deliver once, although receivers restart",
  labels: gossipLabels,
  about:
    "The sender retransmits forever, so a process that was down still gets the message. Each process keeps what it delivered on disk, so it recognizes duplicates after a restart.",
  model,
  parameters: { ...group(3, 2, 1), asUniform: toggle("uniform agreement is expected too", false) },
  setup: ({ n, messages, f, asUniform }, _model, options: LoggedBroadcastOptions) => ({
    ...restarting(n, messages, f),
    processes: processes(n, stack(loggedBestEffortBroadcast<string>(options), { stubborn: stubborn() })),
    properties: [...loggedBroadcastProperties("LBEB"), ...(asUniform ? [loggedUniformAgreement] : [])],
  }),
  counterexamples: [
    {
      change: "agreement is expected: a sender that restarts has forgotten what to retransmit",
      parameters: { asUniform: true, n: 2, messages: 1 },
      violates: "LURB4",
    },
  ],
});

export const loggedUniformScenario: AnyScenario = scenario({
  id: "broadcast/logged-uniform",
  title: "Logged uniform broadcast: agreement across restarts",
  labels: gossipLabels,
  about:
    "Each process stores a message before it relays it, and relays it again after a restart. It delivers once a majority has relayed. All processes may crash at once, if a majority recovers.",
  model,
  parameters: group(3, 2, 1),
  setup: ({ n, messages, f }, _model, options: LoggedBroadcastOptions) => ({
    ...restarting(n, messages, f),
    processes: processes(n, stack(loggedUniformBroadcast<string>(options), { stubborn: stubborn() })),
    properties: [...loggedBroadcastProperties("LURB"), loggedUniformAgreement],
  }),
  tellingRun: relayAfterRestart,
  counterexamples: [
    {
      change: "a majority stays down",
      model: { nodes: "crash-stop" },
      parameters: { f: 2, messages: 1 },
      violates: "LURB1",
    },
  ],
});
