import { crash, type TimedExamples } from "../../textbook/timed-example.setup.ts";
import { replicas, service } from "../replication/examples.ts";

const sessions = { "messages that open sessions": ["open(", "opened("] };
const locking = {
  "messages for leases and the queue": [
    "execute([grant",
    "execute([renew",
    "executed([lease",
    "query(",
    "results([range",
    "pushed([changes(0",
    "progress(",
    "unfollow",
    "executed([",
  ],
};
const put = (value: string): object => ({ kind: "put", key: "a", value, previous: false });

export const storeExamples: TimedExamples = {
  "service/key-value": {
    ...service,
    set: { clients: 1 },
    calls: [
      [400, "client 1", "execute", 1, put("1")],
      [600, "client 1", "execute", 2, put("2")],
    ],
    hides: { ...replicas, "applied commands": ["applied"] },
    parts: [
      ["client 1 outcome(call 1", "The client opens a session and puts a value."],
      [
        "client 1 executed([refused",
        "It stays silent, and its session expires. The next command is refused on its first attempt, so it certainly had no effect.",
      ],
      ["client 1 outcome(call 2", "The client opens a new session and sends the command again."],
    ],
  },
  "service/watch-options": {
    ...service,
    set: { clients: 1 },
    calls: [
      [400, "client 1", "watch", {}],
      [420, "client 1", "watch", { previous: true, only: "delete" }],
      [500, "client 1", "change", ["a1"], [], "x"],
      [600, "client 1", "change", [], ["a1"], ""],
    ],
    hides: {
      ...replicas,
      ...sessions,
      redirections: ["redirect", "queries refused", "commands refused"],
      "reports of progress": ["progress(", "ask progress", "pushed([changes(0"],
    },
    parts: [
      [499, "The client starts two watches. The second asks only for deletions, with the previous entries."],
      [599, "It puts a1. Only the first watch gets the event."],
      [900, "It deletes a1. Both watches get the event, and the second also gets the deleted value."],
    ],
  },
  "service/watch": {
    ...service,
    set: { clients: 1 },
    calls: [
      [400, "client 1", "write", ["a1"], "x"],
      [980, "client 1", "write", ["a2"], "y"],
    ],
    faults: [crash(0, 460)],
    hides: {
      ...replicas,
      ...sessions,
      "reports for the checker": ["watch(", 'write(["a1"])', 'write(["a2"])'],
      redirections: ["redirect", "queries refused", "commands refused"],
      "reports of progress": ["progress(", "ask progress", "pushed([changes(0"],
    },
    parts: [
      [459, "The client watches the keys that begin with a. It writes a1, and receives the event of revision 2."],
      [
        "client 1 events(1 event, revision 3",
        "The leader crashes. The watch resumes at another replica after revision 2, so it receives the next write and misses nothing.",
      ],
    ],
  },
  "service/lease": {
    ...service,
    set: { clients: 1 },
    calls: [[400, "client 1", "abandon", 200, 120]],
    hides: { ...replicas, ...sessions },
    parts: [
      ["client 1 lease #5469 alive", "The client takes a lease for 200 ms, and writes under it in time."],
      ["client 1 lease #5469 gone", "Its renewal comes too late: the lease has expired in the log."],
      ["client 1 lease #5469 gone", "That is final, so a later write under the lease is refused too."],
    ],
  },
  "service/lock": {
    ...service,
    set: { clients: 2 },
    calls: [
      [400, "client 1", "work", 50, null],
      [430, "client 2", "work", 10, null],
    ],
    hides: { ...replicas, ...sessions, ...locking },
    parts: [
      [
        490,
        "Each client takes a lease and joins the queue with a transaction. Client 1 is first: it holds the lock with token 2.",
      ],
      ["client 1 fenced", "The store accepts its write only under that token."],
      ["client 2 fenced", "It revokes its lease. Client 2 is notified, and holds the lock with the higher token 3."],
    ],
  },
  "service/restore": {
    ...service,
    from: 495,
    set: { clients: 1 },
    calls: [
      [400, "client 1", "work", 10, "a", 1_000],
      [870, "client 1", "work", 10, "b", 1_000],
    ],
    faults: [{ kind: "set-back", at: 390, until: 600, nodes: [0, 1, 2] }],
    hides: {
      ...replicas,
      "messages for the lock": [
        "execute([revoke",
        "executed([revoked",
        "pushed(",
        "progress(",
        "unfollow",
        "changes",
        "fenced",
        "results([changes",
        "query(",
      ],
      redirections: ["redirect", "queries refused", "commands refused"],
      "steps of the operator": ["markRestored", "restore("],
    },
    parts: [
      [520, "The client has written a, and has a session and a watch."],
      [600, "All replicas restart from a backup that is older than the write."],
      [
        "client 1 opened",
        "The store refuses the old watch and the old session. The client notices, and opens a new session.",
      ],
    ],
  },
  "service/repair": {
    ...service,
    set: { clients: 1 },
    calls: [
      [400, "client 1", "ask", { kind: "execute", command: put("1") }, null],
      [600, "client 1", "ask", { kind: "query", query: { key: "a" }, consistency: "linearizable" }, null],
    ],
    faults: [{ kind: "damaged-disk", form: "lost log", node: 0, at: 450, until: 460 }],
    parts: [
      ["client 1 receives(call 1", "The client puts a value through the leader."],
      [460, "The leader loses its whole log, and restarts."],
      [
        "client 1 receives(call 2",
        "The other two replicas elect a leader, which repairs the first one and answers the read.",
      ],
    ],
  },
  "service/full-disks": {
    ...service,
    hides: { ...replicas, ...sessions },
    set: { clients: 1 },
    calls: [
      [400, "client 1", "execute", 1, put("1")],
      [500, "client 1", "execute", 2, put("2")],
      [550, "client 1", "query", 3, { key: "a" }, "linearizable"],
    ],
    faults: [1, 2].map((node) => ({ kind: "disk-stays-full", node, at: 440, hasReserve: true })),
    parts: [
      ["client 1 outcome(call 1", "The client puts a value."],
      [
        "client 1 outcome(call 2",
        "Two disks fill. The leader has space, but no majority has, so it refuses the next put.",
      ],
      [600, "Reads go on."],
    ],
  },
  "service/store": {
    ...service,
    set: { clients: 1 },
    calls: [
      [400, "client 1", "ask", { kind: "execute", command: put("1") }, null],
      [450, "client 1", "ask", { kind: "query", query: { key: "a" }, consistency: "linearizable" }, null],
      [480, "client 1", "ask", { kind: "execute", command: { kind: "delete", key: "a" } }, null],
    ],
    parts: [
      ["client 1 receives(call 1", "The client puts a value through the leader."],
      [
        "client 1 receives(call 3",
        "It reads the key and deletes it. A reference model follows the log, and every answer must equal the model's.",
      ],
    ],
  },
};
