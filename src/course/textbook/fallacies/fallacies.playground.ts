import type { Ban, Deed, Goal, Playground } from "../../../tools/lesson-engine/index.ts";
import type { Snapshot } from "../../../tools/simulator/index.ts";
import { argsOf } from "./fallacies.picture.ts";
import { programNames, programs } from "./programs.playground.ts";

const { page, camera, bank, service, firewall, download, numbers } = programNames;

const handsOff: Ban = {
  verbs: ["deliver", "delay", "hold", "cut off"],
  reason: "In this goal, the link works as it should.",
};
const noCrash: Ban = {
  verbs: ["crash"],
  reason: "The fallacies are about the network, so the computers keep running.",
};

const press = (at: string, says: string): Deed => ({ kind: "request", at, says });

const hasAnswer = (snapshot: Snapshot): boolean => argsOf("answer", snapshot).length > 0;

/** A goal that fails until the student switches the precautions on. `isTested` tells whether the run is hard enough. */
const mending = (program: string, isTested: (snapshot: Snapshot) => boolean, tooEasy: string) =>
  ({
    settings: { program, isCareful: false },
    unlocks: ["isCareful"],
    isAtRest: true,
    reached: isTested,
    coach: (snapshot, { isCareful }) => {
      if (snapshot.atFault.size === 0) return hasAnswer(snapshot) && !isTested(snapshot) ? tooEasy : "";
      if (isCareful) return "Even the precautions can't help before an answer has come. Press Reset, and wait for one.";
      return "It broke. Now fix it: switch the precautions on, and do the same again.";
    },
  }) satisfies Partial<Goal>;

const careful = { isCareful: true };
const faster = "a faster link";
const nearer = "a nearer server";
const cache = "a copy on the phone";

const goals: readonly Goal[] = [
  {
    id: "reliable",
    title: "Reliable?",
    text: "This shop believes that the network is reliable. Let it send an order, and make the order vanish for good.",
    hint: "Touch the order while it travels, and drop it. Then wait, and see whether the shop reacts.",
    moral:
      "The shop never sent the order again. Switch its precautions on in free play: then it retransmits until it has an ack.",
    settings: { isCareful: false },
    blocks: "PL1",
    coach: (snapshot) => (hasAnswer(snapshot) ? "The order arrived. Press Reset, and stop it on its way." : ""),
    isAtRest: true,
    solution: { deeds: [press("shop", "The shop sends its order once, and we drop it."), { kind: "drop" }] },
  },
  {
    id: "latency",
    title: "Instant?",
    text: "This page believes that latency is zero, and fetches three rows one by one. Find the smallest latency at which it takes over 400 ms.",
    hint: "Each row needs a query and an answer. How many one-way trips does that make?",
    moral:
      "Three round trips are six one-way trips, and 6 × 70 = 420 ms. With one query for all rows, the page would take 140 ms.",
    settings: { program: page, isCareful: false },
    unlocks: ["latencyMs"],
    bans: [handsOff],
    breaks: "FAST",
    reached: (_snapshot, { latencyMs }) => latencyMs === 70,
    coach: ({ events }, { latencyMs }) => {
      if (!events.some(({ name }) => name === "loaded")) return "Set the latency, and load the page.";
      return latencyMs === 70 ? "" : `That took ${6 * Number(latencyMs)} ms. Try another latency.`;
    },
    solution: { settings: { latencyMs: 70 }, deeds: [press("web", "Each of the six messages takes 70 ms.")] },
  },
  {
    id: "bandwidth",
    title: "Infinite?",
    text: "This camera believes that bandwidth is infinite, but its link needs 90 ms for each frame. Take four frames before the first is shown, and watch. Then fix the camera, so that no frame is late.",
    hint: "Press the button four times in a row. Then switch the precautions on, and do it again.",
    moral:
      "Without back-pressure, frames wait for each other, and each is later than the last. The careful camera skips frames while the link is busy, so its picture stays fresh.",
    ...mending(
      camera,
      ({ events }) =>
        events.filter(({ kind }) => kind === "call" || kind === "answer").findIndex(({ kind }) => kind === "answer") >=
        4,
      "The link kept up. Press Reset, and take four frames while the run is paused.",
    ),
    bans: [handsOff],
    solution: {
      settings: careful,
      deeds: [1, 2, 3, 4].map(() => press("camera", "The careful camera sends only the first and the newest frame.")),
    },
  },
  {
    id: "secure",
    title: "Secure?",
    text: "This bank believes that the network is secure. Make it book an amount that Bob never sent.",
    hint: "Let Bob pay. Then touch the message, and see what an attacker can do to it.",
    moral: "Every router on the way can change a message. A signature helps only if the receiver checks it.",
    settings: { program: bank, isCareful: false },
    breaks: "AL3",
    coach: (snapshot) =>
      hasAnswer(snapshot) ? "The bank booked $10, which Bob did send. Press Reset, and change the amount." : "",
    solution: {
      deeds: [press("Bob", "Bob pays $10, and we change the amount on the way."), { kind: "lie" }],
    },
  },
  {
    id: "topology",
    title: "Fixed?",
    text: "Bob's phone believes that the topology doesn't change. Make it ask for a page that it never gets, although the shop is running.",
    hint: "The phone remembers the first address that it learns. Let it learn one before the shop moves.",
    moral:
      "Once this phone has an address, it never asks DNS again. A careful phone looks the address up after each timeout.",
    settings: { program: service, isCareful: false },
    blocks: "TERM",
    coach: (snapshot) => {
      if (!hasAnswer(snapshot)) return "";
      return snapshot.state<{ readonly server: number }>(0, "").server === 2
        ? "The phone remembers the old host. What if the shop is elsewhere when it asks again?"
        : "The phone has learned the new address. Press Reset, and let it ask before the move.";
    },
    isAtRest: true,
    solution: {
      deeds: [
        press("Bob", "The phone looks the address up, and remembers it."),
        { kind: "wait", until: "gets the page" },
        press("old host", "The shop moves, and registers its new address."),
        { kind: "wait", until: 15 },
        press("Bob", "Every attempt goes to the old host."),
      ],
    },
  },
  {
    id: "administrator",
    title: "One admin?",
    text: "This firewall believes that there is one administrator. Let Ann and Cem both read the empty list, and watch. Then fix the firewall, so that both ports end up open.",
    hint: "Each admin reads the list, adds a port, and writes the list back. Let both read before either writes.",
    moral:
      "A write that is based on an outdated list erases the other one. This is called a lost update. The careful firewall rejects such a write, so its admin starts again from the new list.",
    ...mending(
      firewall,
      ({ events }) =>
        events.filter(
          ({ kind, data }) => kind === "send" && Object(data).kind === "current" && Object(data).version === 0,
        ).length === 2,
      "One admin wrote before the other read. Press Reset, and start both at once.",
    ),
    solution: {
      settings: careful,
      deeds: [
        press("Ann", "Both admins read the empty list, but the careful firewall rejects the second write."),
        { kind: "request", at: "Cem" },
      ],
    },
  },
  {
    id: "cost",
    title: "Free?",
    text: "Bob's app believes that transport costs nothing. Check the catalogue three times, and watch the bill. Then fix the app, so that three checks cost at most 2,500 bytes.",
    hint: "Switch the precautions on, and compare the cost of the second check with that of the first.",
    moral:
      "The careful app names its version, and pays only a few bytes for “unchanged”. A test of the answers alone can't show this saving.",
    ...mending(download, (snapshot) => argsOf("answer", snapshot).length >= 3, "Check the catalogue again."),
    solution: {
      settings: careful,
      deeds: [
        press("Bob", "The first check downloads the catalogue."),
        { kind: "wait", until: "pays" },
        ...[2, 3].map(() => press("Bob", "The later checks get only “unchanged”.")),
      ],
    },
  },
  {
    id: "homogeneous",
    title: "All alike?",
    text: "This laptop believes that the network is homogeneous. It sends the low byte first, but the server expects the high byte first. Find the number that the server misreads.",
    hint: "A number is 256 × its high byte + its low byte. When does swapping the two change nothing?",
    moral:
      "513 is 2 × 256 + 1, and the server read 1 × 256 + 2. The other three numbers have two equal bytes, so tests with them pass. Careful programs agree on one byte order.",
    settings: { program: numbers, isCareful: false },
    breaks: "PL3",
    coach: (snapshot) => (hasAnswer(snapshot) ? "The server read that number correctly. Compare its two bytes." : ""),
    solution: { deeds: [{ kind: "request", text: "Send 513", says: "The two bytes of 513 differ." }] },
  },
  {
    id: "careful",
    title: "Careful",
    text: "This bank checks the signature and the number of each payment. Make it book Bob's payment twice.",
    hint: "A duplicate has a valid signature, but what about its number? And what if you change the message?",
    moral:
      "The signature exposes a change, and the signed number exposes a replay. You can still drop the payment: cryptography does not make a network reliable.",
    settings: { program: bank },
    breaks: "AL2",
    isImpossible: true,
    solution: {
      deeds: [
        press("Bob", "We make two copies of the payment, and change the amount in one message."),
        { kind: "duplicate" },
        { kind: "duplicate" },
        { kind: "lie" },
        { kind: "wait", until: 20, says: "The bank books $10 once, and ignores the rest." },
      ],
    },
  },
  {
    id: "remedy",
    title: "Cut the bill",
    text: "Choose a remedy for Bob's bill. Then check the catalogue three times, for at most 2,500 bytes.",
    hint: "Bob pays for bytes, not for time. Which bytes does he get more than once?",
    moral: "The copy is a cache. The app names its version, and the shop answers only “unchanged”.",
    settings: { program: download, isCareful: false },
    unlocks: ["remedy"],
    isAtRest: true,
    reached: (snapshot) => argsOf("answer", snapshot).length >= 3,
    coach: (snapshot, { remedy }) => {
      if (remedy !== cache)
        return argsOf("answer", snapshot).length > 1
          ? "Each check still brings the whole catalogue. Try another remedy."
          : "";
      return snapshot.atFault.size > 0 ? "The phone had no copy yet. Press Reset, and wait for the first answer." : "";
    },
    solution: {
      settings: { remedy: cache },
      deeds: [
        press("Bob", "The first check downloads the catalogue."),
        { kind: "wait", until: "pays" },
        ...[2, 3].map(() => press("Bob", "The later checks get only “unchanged”.")),
      ],
    },
  },
];

export const fallaciesPlayground: Playground = {
  caption:
    "Choose a program, and switch its precautions off. Find the one thing that breaks it. Then switch them on, and try the same again.",
  view: "diagram",
  settings: [
    { kind: "choice", name: "program", text: "Program (and its fallacy's number)", options: Object.keys(programs) },
    { kind: "rule", name: "isCareful", text: "The program takes precautions" },
    {
      kind: "slider",
      name: "latencyMs",
      text: "Latency to the database",
      min: 10,
      max: 100,
      step: 10,
      initial: 10,
      unit: "ms",
    },
    { kind: "choice", name: "remedy", text: "Remedy for Bob's bill", options: ["none", faster, nearer, cache] },
  ],
  run: ({ program, isCareful, latencyMs, remedy }) => {
    const tried = program === download ? remedy : "none";
    const run = programs[String(program)]!(isCareful === true || tried === cache, Number(latencyMs));
    const link = (tried === faster || tried === nearer) && { delayMs: () => 4 };
    return { ...run, ...link, model: { timing: "asynchronous" }, bans: [noCrash, ...(run.bans ?? [])] };
  },
  goals,
};
