import { network, stack } from "../../../../model/index.ts";
import { type AnyScenario, integer, scenario, toggle } from "../../../../tools/simulator/index.ts";
import { withFourProcesses } from "../../four-processes.setup.ts";
import { slowdownOf } from "../../slow-network.setup.ts";
import { viewstampedInvariants } from "../invariants/viewstamped.properties.ts";
import { withInvariants } from "../invariants/with-invariants.setup.ts";
import { withAgreementBrokenIn } from "../known-limit.setup.ts";
import { withCrashesOfAnyReplica } from "./any-replica-crashes.setup.ts";
import { logLabels } from "./labels.setup.ts";
import { drawnCommands, logModel, logSetup, withCrashesOf } from "./log.setup.ts";
import { forgottenViewChange, primaryRecovers } from "./viewstamped.story.ts";
import { viewstampedReplication } from "./viewstamped.ts";

export const viewstampedScenario: AnyScenario = scenario({
  id: "consensus/viewstamped",
  title: "Viewstamped Replication: a log in memory, recovered from the others",
  about:
    "Replicas take turns as the primary. Commands are never written to disk. A restarted replica has forgotten what it acknowledged, so it takes no part until it has recovered the log. Progress is required while at most f replicas are down or recovering at a time.",
  model: logModel,
  notClaimed: [
    { id: "LOG4-restarts", text: "Progress after a majority has lost its memory: the replicas wait forever." },
    {
      id: "LOG1-diskless",
      text: "Agreement with diskless=true. Random runs rarely break it; the story forgotten-view-change does.",
    },
  ],
  labels: logLabels,
  parameters: {
    n: integer("replicas", 3, 3, 9),
    f: integer("replicas that may be down or recovering at a time", 1, 0, 9),
    commands: drawnCommands,
    diskless: toggle("do not even store the view number, which is not safe", false),
  },
  setup: ({ diskless, ...size }, model, rules, settings) => {
    const replica = stack(viewstampedReplication<string>({ ...rules, diskless }), { links: network() });
    const log = logSetup(size, model, () => replica, slowdownOf(settings));
    const limited = withCrashesOf(size.f, withInvariants(viewstampedInvariants("log"), model, log));
    const setup = model.nodes === "crash-recovery" ? withCrashesOfAnyReplica(size.f, limited) : limited;
    return diskless && model.nodes === "crash-recovery" && size.f > 0
      ? withAgreementBrokenIn("forgotten-view-change", "LOG1", setup)
      : setup;
  },
  tellingRun: primaryRecovers,
  moreTellingRuns: [forgottenViewChange],
  counterexamples: [
    {
      change: "a majority loses its memory at the same time, and cannot recover",
      parameters: { f: 2 },
      violates: "LOG4",
    },
  ],
});

/** Viewstamped Replication with four replicas. */
export const evenViewstampedScenario: AnyScenario = withFourProcesses(viewstampedScenario);
