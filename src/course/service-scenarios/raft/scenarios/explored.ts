import { network, stack } from "../../../../model/index.ts";
import type { RaftMessage } from "../../../../service/consensus/raft/messages.ts";
import { figure2Rules } from "../../../../service/consensus/raft/raft-rules.ts";
import { type AnyScenario, integer, scenario, toggle } from "../../../../tools/simulator/index.ts";
import {
  committedByTwo,
  figure8,
  limitsOf,
  nameOf,
  twoChanges,
} from "../../../textbook/consensus/raft/explored-goals.setup.ts";
import { raftViews } from "../../../textbook/consensus/raft/invariants/state-views.properties.ts";
import { raftLabels } from "../../../textbook/consensus/raft/labels.setup.ts";
import { bareSessions } from "../../../textbook/links/bare-sessions.ts";
import type { RaftChanges } from "../known-bugs.ts";
import { oneAtATime } from "../scripted/single-server.ts";
import { changedRaft } from "./cluster.ts";
import { proposer } from "./explored-proposer.ts";
import { serverViews } from "./raft.views.ts";

type Message = RaftMessage<string, never>;

export const raftExploredScenario: AnyScenario = scenario({
  id: "consensus/raft-explored",
  title: "Raft in every order of events, within small bounds",
  about:
    "The rules of Figure 2 of the Raft paper, over links that lose, duplicate and reorder messages, for `quorate explore`. Terms and log lengths are limited. Heartbeats are off unless asked for, since these links can deliver an old message again at any time.",
  model: { network: "fair-loss", nodes: "crash-recovery", timing: "asynchronous" },
  labels: raftLabels,
  views: serverViews,
  parameters: {
    n: integer("servers", 3, 1, 5),
    terms: integer("terms", 2, 1, 9),
    entries: integer("entries of a log", 2, 1, 20),
    commands: integer("commands of each leader", 1, 0, 9),
    reads: integer("reads of each leader", 0, 0, 9),
    changes: integer("changes of members of each leader", 0, 0, 9),
    removedAtOnce: integer("how many each of them removes", 1, 1, 4),
    joint: toggle("changes go through a joint configuration", true),
    entriesPerMessage: integer("the most entries in one message", 2, 1, 100),
    commandBytes: integer("bytes of a command, where all other entries count 1", 1, 1, 100),
    bytesPerMessage: integer("the most bytes of entries in one message", 100, 1, 100),
    replicates: toggle("leaders send their log; without it this is about elections alone", true),
    heartbeats: toggle("leaders send heartbeats at any time", false),
  },
  setup: (values, _model, rules: Partial<RaftChanges>) => {
    const { n, terms, entries, commandBytes, replicates, heartbeats, joint } = values;
    const carries = ({ kind }: Message): boolean => replicates || kind !== "AppendEntries";
    const options = {
      electionTimeoutMs: 12,
      heartbeatMs: 100,
      inflightMessagesMax: 1,
      entriesPerMessageMax: values.entriesPerMessage,
      bytesPerMessageMax: values.bytesPerMessage,
      bytesOf: () => commandBytes,
    };
    const one = stack(proposer(values), {
      log: stack(changedRaft<string, never>(options, { ...(joint ? figure2Rules : oneAtATime), ...rules }), {
        sessions: stack(bareSessions<Message>(carries), { links: network("raft") }),
      }),
    });
    return {
      processes: Array.from({ length: n }, (_, node) => ({ name: nameOf(node), stack: one })),
      workload: () => [],
      properties: raftViews("log"),
      goals: [...(n === 3 ? [...figure8, committedByTwo] : []), ...twoChanges(n)],
      f: 0,
      faults: { crashes: 0 },
      bounds: {
        limits: limitsOf(terms, entries),
        settles: "at once",
        dormant: ["log.quorum", "log.disk", ...(heartbeats ? [] : ["log.heartbeat"])],
        foreseenMax: 400_000,
      },
      windowMs: 300,
      patienceMs: 1,
      dials: { delayMsMin: 0.5, delayMsMax: 2, syncMsMax: 5 },
    };
  },
});
