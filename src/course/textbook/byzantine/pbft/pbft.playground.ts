import type { NodeId, TraceEvent } from "../../../../model/index.ts";
import { settingsOf } from "../../../../service/consensus/pbft/replica.ts";
import {
  calls,
  type Deed,
  type Goal,
  injects,
  type MessageLabel,
  type Picture,
  type Playground,
  type PlaygroundRun,
} from "../../../../tools/lesson-engine/index.ts";
import { type AnyScenario, type Cell, type Snapshot, signSymbolically } from "../../../../tools/simulator/index.ts";
import { withRules } from "../../with-rules.playground.ts";
import type { PbftMessage } from "./pbft.picture.ts";
import { executionsOf, progressOf, replicaOf } from "./pbft.views.ts";

const settingsFor = (n: number) =>
  settingsOf({ replicas: [...Array(n).keys()], application: { init: () => null, apply: () => null } });

const emptyDigest = settingsFor(1).digestOf([]);
const skip = "Say “skip” from now on";
const wrongResult = "Say “refused”";
const forgery = "Forge a request: “steal”";

/** A request in the name of the client, whose id is the number of replicas. The traitor lacks the client's key. */
const forgedBatch = (client: NodeId) => [
  {
    signer: client,
    body: { client, timestamp: 1, operation: { kind: "write", value: "steal" } },
    proof: new Uint8Array(),
  },
];
const forgedDigestOf = (client: NodeId): string => settingsFor(1).digestOf(forgedBatch(client));
const replicasMax = 7;
const forgedDigests = Array.from({ length: replicasMax + 1 }, (_, client) => forgedDigestOf(client));

/** The scenario with replicas that execute as soon as they are prepared. */
export const skippingCommits = (scenario: AnyScenario): AnyScenario => withRules(scenario, { skipsCommits: true });

/** The client makes one request, so every other batch is empty or forged. `batchCell` can't see a student's lies. */
const batchOf = (digest: string): MessageLabel => {
  if (forgedDigests.includes(digest)) return { text: "steal", tone: "bad" };
  return digest === emptyDigest ? { text: "skip", tone: "amber" } : { text: "pay", tone: "blue" };
};

const messageLabel = ({ data }: TraceEvent): MessageLabel | null => {
  const m = data as PbftMessage;
  const about = (digest: string, sequence: number): MessageLabel => {
    const { text, tone } = batchOf(digest);
    return { text: `${m.kind} #${sequence} ${text}`, tone };
  };
  if (m.kind === "pre-prepare" || m.kind === "prepare") return about(m.order.body.digest, m.order.body.sequence);
  if (m.kind === "commit" || m.kind === "executed") return about(m.digest, m.sequence);
  if (m.kind === "request") return { text: "request", tone: "blue" };
  if (m.kind === "reply") return { text: Object(m.reply.body.outcome).result ?? "paid", tone: "good" };
  return m.kind === "view-change" || m.kind === "new-view" ? { text: m.kind, tone: "purple" } : null;
};

/** A traitor can sign only in its own name. */
const lies: NonNullable<PlaygroundRun["lies"]> = ({ data, node = 0 }, { names }) => {
  const m = data as PbftMessage;
  if (m.kind === "commit") return [{ text: skip, isLasting: true, message: { ...m, digest: emptyDigest } }];
  if (m.kind === "reply") {
    const reply = signSymbolically(node, { ...m.reply.body, outcome: { kind: "result", result: "refused" } });
    return [{ text: wrongResult, message: { ...m, reply } }];
  }
  if ((m.kind !== "pre-prepare" && m.kind !== "prepare") || m.order.signer !== node) return [];
  const order = signSymbolically(node, { ...m.order.body, digest: emptyDigest });
  if (m.kind === "prepare") return [{ text: skip, isLasting: true, message: { ...m, order } }];
  const client = names.indexOf("client 1");
  const forged = signSymbolically(node, { ...m.order.body, digest: forgedDigestOf(client) });
  return [
    { text: skip, isLasting: true, message: { ...m, order, batch: [] } },
    { text: forgery, message: { ...m, order: forged, batch: forgedBatch(client) } },
  ];
};

const executedBy = (node: NodeId, snapshot: Snapshot): readonly Cell[] =>
  executionsOf(node, snapshot).map(({ digest }) => batchOf(digest));

const proposalOf = (node: NodeId, snapshot: Snapshot): MessageLabel | undefined => {
  const digest = progressOf(node, snapshot)?.digest;
  return digest === undefined ? undefined : batchOf(digest);
};

const pictureOf = (n: number, traitors: readonly NodeId[], hasCommits: boolean): Picture => {
  const replicas = [...Array(n).keys()];
  const correct = replicas.filter((node) => !traitors.includes(node));
  const { quorum } = settingsFor(n);
  const columnOf = (node: NodeId, snapshot: Snapshot): readonly Cell[] => {
    const progress = progressOf(node, snapshot);
    const proposal = proposalOf(node, snapshot);
    const executed = executedBy(node, snapshot);
    const count = (votes = 0): Cell => (votes < quorum ? { text: `${votes}` } : { text: `${votes} ✔`, tone: "good" });
    return [
      { text: `${replicaOf(node, snapshot)?.view ?? 0}` },
      proposal ? { ...proposal, text: `#${progress!.slot.sequence} ${proposal.text}` } : { text: "–" },
      count(progress?.votes),
      count(progress?.commits),
      { ...executed[0], text: executed.map(({ text }) => text).join(", ") || "–" },
    ];
  };
  return {
    lanes: [...replicas.map((node) => `R${node}`), "client"],
    legend:
      "You speak for the red replicas. A replica shows the proposal that it follows. Its dots count equal votes, and then, as diamonds, equal commits. Here, replicas don't resend lost messages.",
    message: messageLabel,
    event: ({ kind, name, node = 0, data }) => {
      if (traitors.includes(node)) return null;
      if (kind === "answer") {
        const [result = "paid"] = data as [string?];
        return { text: `believes “${result}”`, tone: result === "paid" ? "good" : "bad" };
      }
      if (kind === "timer" && name === "suspect") return { text: "times out", tone: "purple" };
      return kind === "note" && name === "executes" ? { text: "executes pay", tone: "good" } : null;
    },
    role: (node, snapshot) => {
      const replica = replicaOf(node, snapshot);
      if (replica === undefined) return null;
      const role = replica.view % n === node ? "primary" : "backup";
      if (traitors.includes(node)) return { text: `${role} (you)`, tone: "bad" };
      if (!replica.isInView) return { text: `wants view ${replica.view}` };
      const progress = progressOf(node, snapshot);
      if (progress?.slot.batches.get(progress.digest)?.isGenuine === false)
        return { text: "bad signature", tone: "bad" };
      const last = executedBy(node, snapshot).at(-1);
      return last === undefined ? { text: role } : { ...last, text: last.text === "pay" ? "paid" : "skipped" };
    },
    views: (snapshot) => {
      const columns = correct.map((node) => columnOf(node, snapshot));
      const rows = ["view", "proposal", "votes", "commits", "executed"].map((name, row) => ({
        name,
        cells: columns.map((cells) => cells[row]!),
      }));
      const title = `The correct replicas (a quorum is ${quorum} of ${n})`;
      const shown = rows.filter(({ name }) => hasCommits || name !== "commits");
      return [{ kind: "table", title, columns: correct.map((node) => `R${node}`), rows: shown }];
    },
  };
};

const saysSkip = (to: string): Deed => ({ kind: "lie", from: "R0", to, message: "pre-prepare", text: skip });
const hasResult = ({ events }: Snapshot): boolean => events.some(({ kind }) => kind === "answer");
const firstOf = (node: NodeId, snapshot: Snapshot): string | undefined => executedBy(node, snapshot)[0]?.text;
const hasLeftView = (snapshot: Snapshot): boolean =>
  [1, 2, 3].some((node) => (replicaOf(node, snapshot)?.view ?? 0) > 0);

const coachSplit = (snapshot: Snapshot): string => {
  const [one, other] = [1, 2].map((node) => proposalOf(node, snapshot)?.text);
  if (hasLeftView(snapshot)) return "A backup waited too long for a quorum, and has left your view. Undo, or reset.";
  if (one === "steal" || other === "steal") return "No correct replica votes for a forged request. Undo, or reset.";
  if (one === undefined || other === undefined)
    return "R1 and R2 must each get a pre-prepare. Touch one to change it, or undo if it is gone.";
  return one === other
    ? `R1 and R2 both follow “${one}”, and each votes only once in a view. Undo, or reset.`
    : "R1 and R2 follow different proposals. Each needs a quorum of votes, and then of commits.";
};

const coachAmongFour = (snapshot: Snapshot): string => {
  const proposals = [1, 2, 3].map((node) => proposalOf(node, snapshot)?.text);
  const lone = proposals.findIndex((text) => proposals.filter((one) => one === text).length === 1);
  return lone < 0 || proposals.includes(undefined) || proposals.includes("steal") || hasLeftView(snapshot)
    ? coachSplit(snapshot)
    : `Only you and R${lone + 1} can vote for “${proposals[lone]}”. That is two votes, and it needs three.`;
};

const coachWithoutCommits = (snapshot: Snapshot): string => {
  const [first, second] = [1, 2, 3].filter((node) => firstOf(node, snapshot) === "skip");
  if (second !== undefined) return "Two correct replicas have skipped #1, so every view change hears of it. Undo.";
  if (first !== undefined) return `R${first} has skipped #1. Cut it off, and play until the others change the view.`;
  return hasLeftView(snapshot)
    ? "The view changes before any replica has skipped #1. Undo, or reset."
    : "Let only one replica receive its third vote.";
};

const goals: readonly Goal[] = [
  {
    id: "view-change",
    title: "Get yourself replaced",
    text: "You are the primary, R0. Make the backups move to a new view. The client must still get its result.",
    hint: "Drop your three pre-prepares and crash R0. Then press Play, and watch the timers of the backups.",
    moral:
      "The backups needed no proof that you are a traitor. A request that waits too long is enough for a view change. As long as messages arrive in time, a bad primary can only cost time.",
    bans: [{ verbs: ["time out"], reason: "For this goal, let the timers run out by themselves." }],
    coach: (snapshot) => (hasResult(snapshot) ? "The client has its result. Reset, and be less helpful." : ""),
    reached: (snapshot) => {
      const states = [1, 2, 3].map((node) => replicaOf(node, snapshot));
      return hasResult(snapshot) && states.filter((state) => state?.isInView && state.view > 0).length >= 2;
    },
    solution: {
      deeds: [
        { kind: "drop", message: "pre-prepare", isForAll: true, says: "R0 orders nothing, and falls silent." },
        { kind: "crash", at: "R0" },
        { kind: "wait", until: 30 },
        {
          kind: "wait",
          until: "times out",
          says: "The client sends its request to all. The backups start their timers.",
        },
        { kind: "wait", until: "believes", says: "The backups ask for view 1, and its primary R1 orders the payment." },
      ],
    },
  },
  {
    id: "fool-client",
    title: "Fool the client",
    text: "The replies are on their way, and this client believes the first one. Make it believe that its payment was refused.",
    hint: "Touch the reply of R0, and change it. Then touch it again, and choose “Deliver now”.",
    moral:
      "The replicas agreed, and it did not help: one reply can be a lie. A real client waits for f + 1 equal replies, because at least one of them comes from a correct replica.",
    settings: { countsReplies: false },
    opening: [{ kind: "wait", until: 28 }],
    coach: (snapshot) =>
      hasResult(snapshot)
        ? "A true reply came first. Reset, change your reply, and then choose “Deliver now” for it."
        : "Your reply must be false, and it must arrive first.",
    breaks: "PBFT9",
    reached: ({ events }) => events.some(({ kind, data }) => kind === "answer" && (data as [unknown])[0] === "refused"),
    solution: {
      deeds: [
        { kind: "lie", from: "R0", text: wrongResult, says: "R0 lies to the client, and is the fastest." },
        { kind: "deliver", from: "R0", to: "client" },
      ],
    },
  },
  {
    id: "three",
    title: "Split three replicas",
    text: "There are only three replicas, and a quorum is two. Make R1 and R2 execute different things as #1.",
    hint: "Touch your pre-prepare to R1, and say “skip” from now on. Let R2 hear the truth.",
    moral:
      "The quorum for pay and the quorum for skip shared only you, and you voted for both. Three replicas can survive a crash, but not a liar.",
    settings: { replicas: 3 },
    coach: coachSplit,
    breaks: "PBFT1",
    solution: {
      deeds: [{ ...saysSkip("R1"), says: "R0 proposes “skip” to R1, and “pay” to R2. Its commits will say the same." }],
    },
  },
  {
    id: "four",
    title: "Split four replicas",
    text: "Now there are four replicas, and a quorum is three. Make two correct replicas execute different things as #1.",
    hint: "Each of the two proposals needs your vote and those of two backups. Count the backups.",
    moral:
      "Two quorums of three among four replicas share two, and only one of them can be you. The other is correct and votes once per view. A view change carries every proposal that may have been executed into the next view.",
    coach: coachAmongFour,
    breaks: "PBFT1",
    isImpossible: true,
    solution: {
      deeds: [
        { ...saysSkip("R1"), says: "R0 proposes “skip” to R1, and “pay” to the other two." },
        { kind: "wait", until: 15 },
        { kind: "wait", until: 25, says: "R1 has only two votes for skip, so it never executes it." },
      ],
    },
  },
  {
    id: "forge",
    title: "Forge a request",
    text: "Tell all backups the same lie, so that they can't catch you by comparing. Make one of them execute “steal”, which the client never asked for.",
    hint: "Touch each of your pre-prepares, and forge its request. Then count the prepares.",
    moral:
      "Quorums stop equivocation, and signatures stop forgery. Each backup checks the client's signature, which you can't compute without the client's key. You can delay or skip a request, but you can't invent or alter one.",
    reached: (snapshot) => [1, 2, 3].some((node) => executedBy(node, snapshot).some(({ text }) => text === "steal")),
    isImpossible: true,
    solution: {
      deeds: [
        ...["R1", "R2", "R3"].map(
          (to): Deed => ({
            kind: "lie",
            to,
            message: "pre-prepare",
            text: forgery,
            says: "R0 proposes “steal” to all three backups.",
          }),
        ),
        { kind: "wait", until: 15, says: "The client's signature is wrong, so no backup sends a prepare." },
      ],
    },
  },
  {
    id: "accomplice",
    title: "Bring an accomplice",
    text: "There are four replicas again, but you speak for both R0 and R3. Make R1 and R2 execute different things as #1.",
    hint: "Let R2 hear the truth, and tell R1 “skip” from now on. R3 then backs your lie.",
    moral:
      "The two quorums shared R0 and R3, and both lied. With more than f traitors, PBFT promises nothing. To withstand two, it needs 3 · 2 + 1 = 7 replicas.",
    settings: { traitors: 2 },
    coach: coachSplit,
    breaks: "PBFT1",
    solution: {
      deeds: [{ ...saysSkip("R1"), says: "Both traitors vote and commit “skip” to R1, and “pay” to R2." }],
    },
  },
  {
    id: "no-commits",
    title: "Two phases only",
    text: "These four replicas execute as soon as they are prepared. You have told R1 and R3 “skip”, and R2 “pay”. Make two correct replicas execute different things as #1.",
    hint: "Deliver the prepare from R1 to R3. Then cut R3 off, so that the view change takes place without it.",
    moral:
      "Only one replica was prepared, and the view change did not hear of it. With the commit phase, a replica executes only when f + 1 correct replicas are prepared, and every view change includes one of them.",
    settings: { hasCommits: false },
    opening: [saysSkip("R1"), saysSkip("R3"), { kind: "wait", until: 9 }],
    coach: coachWithoutCommits,
    breaks: "PBFT1",
    solution: {
      deeds: [
        { kind: "deliver", from: "R1", to: "R3", says: "R3 gets its third vote, and skips #1." },
        { kind: "wait", until: 1 },
        { kind: "cut off", at: "R3", says: "R3 is cut off. No other replica is prepared, and the client retries." },
        { kind: "time out", at: "R1", says: "R1 and R2 time out. The new view knows nothing of skip." },
        { kind: "time out", at: "R2" },
      ],
    },
  },
];

export const pbftPlaygroundOn = (scenario: AnyScenario): Playground => ({
  caption:
    "Real PBFT, and you are its primary. The client has asked to pay, and your pre-prepares are on their way. Touch one of your messages to drop it, or to change it to “skip”: “request number 1 is empty”. Your replicas then keep telling that receiver “skip”.",
  settings: [
    { kind: "slider", name: "replicas", text: "Replicas", min: 3, max: replicasMax, initial: 4 },
    { kind: "slider", name: "traitors", text: "Traitors", min: 1, max: 2, initial: 1 },
    { kind: "rule", name: "countsReplies", text: "The client waits for f + 1 replies", bug: "believes-first-reply" },
    { kind: "rule", name: "hasCommits", text: "Replicas wait for commits" },
  ],
  run: (values) => {
    const n = Number(values["replicas"]);
    const traitors = [0, n - 1].slice(0, Number(values["traitors"]));
    const { quorum } = settingsFor(n);
    const hasCommits = values["hasCommits"] === true;
    return {
      scenario: hasCommits ? scenario : skippingCommits(scenario),
      parameters: { n, f: traitors.length },
      picture: pictureOf(n, traitors, hasCommits),
      properties: [
        {
          id: "PBFT1",
          name: "Correct replicas execute the same requests",
          violated: "One has executed the payment as #1, and another has skipped #1.",
        },
        {
          id: "PBFT9",
          name: "The client's result has f + 1 signatures",
          violated: "The client trusted a single reply.",
        },
      ],
      clients: ["client"],
      timers: [
        { name: "replica.suspect", text: "Suspect the primary" },
        // Periodic progress reports would keep the run from ever coming to rest.
        { name: "replica.progress", text: "Report progress", at: [], isManual: true },
      ],
      lies,
      face: (node, snapshot) => {
        const progress = traitors.includes(node) ? undefined : progressOf(node, snapshot);
        if (progress === undefined) return null;
        const [count, full, empty] =
          hasCommits && progress.slot.isPrepared ? [progress.commits, "◆", "◇"] : [progress.votes, "●", "○"];
        return { ...batchOf(progress.digest), detail: full.repeat(count).padEnd(quorum, empty) };
      },
      delayMs: () => 10,
      msPerSecond: 5,
      opening: [
        ...traitors.map(
          (node): Deed => ({ kind: "move", move: injects({ kind: "byzantine", node, behaviour: "arbitrary" }) }),
        ),
        { kind: "move", move: calls("client 1", "invoke", { kind: "write", value: "pay" }) },
        { kind: "wait", until: 15 },
      ],
    };
  },
  goals,
});
