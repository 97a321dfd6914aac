import { channel, stack } from "../../../model/index.ts";
import { type AnyScenario, integer, scenario, toggle } from "../../../tools/simulator/index.ts";
import { slowdownOf, timeoutOf } from "../slow-network.setup.ts";
import { type FencedStorageRules, type FileReply, type FileRequest, fencedStorage } from "./fenced-storage.ts";
import { noLostUpdate, oldTokensRefused, oneHolderPerToken } from "./fencing.properties.ts";
import { mutexLabels } from "./labels.setup.ts";
import { lateWriteAccepted, lateWriteRefused } from "./late-write.story.ts";
import { lockClient } from "./lock-client.ts";
import { type LockGrant, type LockRequest, type LockServerRules, lockServer } from "./lock-server.ts";
import { noStarvation } from "./properties.ts";

const lock = channel<LockRequest, LockGrant>("lock");
const file = channel<FileRequest, FileReply>("file");

const leaseMsDefault = 60;

export const fencingScenario: AnyScenario = scenario({
  id: "mutex/fencing",
  title: "Fencing tokens: the storage refuses an expired lock holder",
  about:
    "Clients lock a file, read it, and write it back with one more line. The lock is a lease, so a paused client can lose it without noticing, and write late. Each grant therefore has a higher token, and the storage refuses tokens below the highest that it has seen.",
  model: { network: "reliable", nodes: "crash-recovery", timing: "eventually-synchronous" },
  notClaimed: [{ id: "ME1", text: "Mutual exclusion: two clients may both believe that they hold the lock." }],
  labels: mutexLabels,
  parameters: {
    clients: integer("clients", 2, 1, 8),
    lines: integer("lines that each client appends", 2, 1, 10),
    leaseMs: integer("time after which the lock expires; the default follows the delays", leaseMsDefault, 1, 10_000),
    fencing: toggle("the storage checks tokens", true),
  },
  setup: (
    { clients, lines, fencing, ...values },
    _model,
    rules: Partial<FencedStorageRules & LockServerRules>,
    settings,
  ) => {
    const slowdown = slowdownOf(settings);
    const leaseMs = timeoutOf(values.leaseMs, leaseMsDefault, slowdown);
    const client = stack(lockClient(0, 1, 400 * slowdown), { lock: lock.caller, storage: file.caller });
    return {
      processes: [
        { name: "lock", stack: stack(lockServer(leaseMs, rules), { clients: lock.callee }) },
        { name: "storage", stack: stack(fencedStorage(fencing, rules), { clients: file.callee }) },
        ...Array.from({ length: clients }, (_, at) => ({ name: `c${at + 1}`, stack: client })),
      ],
      workload: (draw) =>
        Array.from({ length: clients }, (_, at) => ({
          node: 2 + at,
          resumes: true,
          calls: Array.from({ length: lines }, (_line, count) => ({
            request: "append",
            args: [`${"abcdefgh"[at]}${count + 1}`],
            afterMs: draw.pause("pause", 30),
            until: ["appended"],
          })),
        })),
      properties: [
        noLostUpdate("FT1"),
        oneHolderPerToken("FT2"),
        ...(fencing ? [oldTokensRefused("FT3")] : []),
        noStarvation("FT4", "append", "appended"),
      ],
      faults: { crashes: 2, pauses: 2 },
      windowMs: 400,
      patienceMs: 10_000 + leaseMs * clients * lines,
      dials: { gstMs: 400, chaosDelayMsMax: 100, syncMsMax: 5 },
    };
  },
  tellingRun: lateWriteRefused,
  moreTellingRuns: [lateWriteAccepted],
  counterexamples: [
    {
      change: "the storage ignores tokens, and a client writes after its lease has expired",
      parameters: { fencing: false },
      violates: "FT1",
      eventsMax: 18,
    },
  ],
});
