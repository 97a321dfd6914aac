/* The last round of the lesson on leader election: a paused leader writes to storage after its lease has expired. */
import {
  arrives,
  at,
  calls,
  drains,
  fires,
  type Handler,
  injects,
  type LessonRun,
  type Move,
  type Picture,
  summary,
} from "../../../tools/lesson-engine/index.ts";
import { hueOf } from "../../../tools/simulator/index.ts";
import type { FileReply, FileRequest } from "./fenced-storage.ts";
import { fencingScenario } from "./fencing.scenario.ts";
import type { LockGrant, LockRequest } from "./lock-server.ts";

const [storage, first, second] = [1, 2, 3];
const resumesAtMs = 100;

const pictureOf = (isFenced: boolean): Picture => ({
  lanes: ["s1", "leases", "storage", "s2"],
  processes: [first, 0, storage, second],
  legend:
    "★ marks a server that believes that it holds the lease. A leader reads the bookings, and writes them back with one more.",
  message: ({ data }) => {
    const m = data as FileRequest | FileReply | LockRequest | LockGrant;
    if (m.kind === "acquire" || m.kind === "release") return null;
    if (m.kind === "content") return { text: m.file.join(", ") || "no bookings", tone: hueOf(m.token) };
    const text = m.kind === "grant" ? "lease" : m.kind === "write" ? `write ${m.file.join(", ")}` : m.kind;
    const hasToken = isFenced && (m.kind === "grant" || m.kind === "write");
    return { text: hasToken ? `${text} #${m.token}` : text, tone: hueOf(m.token) };
  },
  event: ({ kind, name, data }) => {
    if (name === "pause begin") return { text: "pauses", tone: "amber" };
    if (kind === "timer" && name === "lease") return { text: "expires", tone: "amber" };
    return name === "appended" ? { text: `confirms ${(data as [string])[0]}`, tone: "good" } : null;
  },
  role: (lane, { state, events, nowMs }) => {
    if (lane === 0 && nowMs < resumesAtMs && events.some(({ name }) => name === "pause begin"))
      return { text: "★ paused" };
    const own = lane % 3 === 0 ? state<{ line: unknown; token: number }>(lane === 0 ? first : second, "") : undefined;
    return own?.line && own.token ? { text: "★ leader", tone: hueOf(own.token) } : null;
  },
  views: ({ record }) => {
    const file = record<readonly string[]>(storage, "", "file") ?? [];
    const rows = [{ name: "bookings", items: file.map((text) => ({ text })) }];
    const fence = { name: "highest token", items: [{ text: `#${record<number>(storage, "", "highest") ?? 0}` }] };
    return [{ kind: "lists", title: "The storage", rows: isFenced ? [...rows, fence] : rows }];
  },
});

const asks = (server: string, service: string): readonly Move[] => [arrives(server, service), arrives(service, server)];
const pauses = [
  calls("c1", "append", "Ann"),
  ...asks("c1", "lock"),
  arrives("c1", "storage"),
  injects({ kind: "pause", node: first }, 80),
];
const takesOver = [fires("lock", "lease"), calls("c2", "append", "Bob"), ...asks("c2", "lock")];
const reads = asks("c2", "storage");
const writesLate = [at(resumesAtMs, arrives("storage", "c1")), ...asks("c1", "storage")];

const common = {
  scenario: fencingScenario,
  model: { timing: "asynchronous" },
  property: { id: "FT1", name: "A confirmed booking stays in the storage" },
  ring: { view: "diagram" },
} as const;

export const fencingHandlers: { readonly [name: string]: Handler } = {
  lease: {
    file: "src/course/textbook/mutex/lock-server.ts",
    anchor: "whenever(s, io) {",
    handles: ({ name }) => name === "granted",
  },
  storage: {
    file: "src/course/textbook/mutex/fenced-storage.ts",
    anchor: "deliver(_s, io, from, request) {",
    handles: ({ kind, node }) => kind === "deliver" && node === storage,
  },
};

export const fencingRuns: readonly LessonRun[] = [
  {
    ...common,
    action: "Break it: pause a leader",
    condition: "the leader pauses",
    parameters: { fencing: false },
    picture: pictureOf(false),
    steps: [
      {
        id: "lease",
        part: "break",
        title: "A lease is the right to lead for a limited time",
        caption:
          "Leaders often write to outside storage, which counts no votes. Here s1 gets a [lease]: no other server may lead until it expires. To book for Ann, s1 sends a [read]. Then it [pauses], as in a long garbage collection.",
        moves: pauses,
        handler: "lease",
      },
      {
        id: "lease-expires",
        part: "break",
        title: "The lease expires, and the paused leader can't notice",
        caption:
          "The lease of s1 [expires], so s2 gets the next [lease]. It finds [no bookings], sends [write Bob], and [confirms Bob]. Meanwhile s1 executes no code at all.",
        moves: [...takesOver, ...reads, ...reads],
        handler: "storage",
        question: {
          text: "Would s1 be safe if it checked its lease just before each write?",
          options: [
            { text: "Yes", reply: "The pause can begin right after the check, or the write can be slow." },
            { text: "No", reply: "Any time may pass between the check and the arrival of the write.", isRight: true },
          ],
        },
      },
      {
        id: "late-write",
        part: "why",
        title: "The old leader's late write erases a booking",
        caption:
          "s1 resumes where it stopped, with a stale read: [no bookings]. It sends [write Ann], and [confirms Ann]. The storage cannot know that this lease has expired.",
        moves: writesLate,
        handler: "storage",
        verdict: "violated",
        story: "Bob's booking was confirmed, and now it is gone.",
      },
    ],
  },
  {
    ...common,
    action: "Fix it: number the leases",
    picture: pictureOf(true),
    steps: [
      {
        id: "fencing-token",
        part: "fix",
        title: "The storage refuses an old fencing token",
        caption:
          "Now each lease has a higher number, like a term, and every request carries it. This is a fencing token. The storage has seen [write Bob #2], so the late [write Ann #1] is [refused]. This holds however long s1 pauses.",
        moves: [
          summary("as before: s1 pauses, and s2 takes over", ...pauses, ...takesOver, ...reads),
          ...reads,
          ...writesLate,
          summary("s1 starts over with lease #3", drains()),
        ],
        handler: "storage",
        verdict: "holds",
        story: "Bob's booking is still there. With a new lease, s1 has added Ann's after it.",
      },
    ],
  },
];
