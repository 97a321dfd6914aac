import { arrives, byStudent, calls, crashes, type Lesson, loses, type Playground } from "quorate/lesson";
import { findScenario } from "quorate/scenarios";

const playground: Playground = {
  caption: "Broadcast a message, and decide who gets it.",
  run: () => ({ requests: [{ text: "Broadcast", at: "p0", move: calls("p0", "broadcast", "hi") }] }),
  goals: [
    {
      id: "disagree",
      title: "Split the group",
      text: "Make p1 deliver the message, while p2 never does.",
      hint: "These links lose a message only if its sender has crashed.",
      moral: "Only p0 could have sent the message again.",
      blocks: "RB4",
      isAtRest: true,
      solution: {
        deeds: [
          { kind: "request", text: "Broadcast" },
          { kind: "deliver", to: "p1" },
          { kind: "crash", at: "p0" },
          { kind: "drop", to: "p2" },
        ],
      },
    },
  ],
};

export const lesson: Lesson = {
  id: "tasks",
  number: 1,
  title: "The student crashes the sender",
  problem: "A broadcast is many single sends. What if the sender crashes between them?",
  rule: "Best-effort broadcast promises nothing if the sender crashes.",
  scenario: findScenario("broadcast/best-effort")!,
  model: { network: "reliable" },
  parameters: { asReliable: true },
  property: { id: "RB4", name: "If one correct process delivers, all do" },
  picture: {
    map: ["##..", ".###"],
    place: (lane) => (lane === "p0" ? { as: "phone", at: [0, 0.5], area: "Home" } : { as: "server" }),
  },
  ring: {},
  playground,
  runs: [
    {
      steps: [
        {
          part: "break",
          title: "One copy arrives",
          caption: 'The sender has news. p1 receives ["hi"], and then p0 [crashes].',
          moves: [
            byStudent(calls("p0", "broadcast", "hi"), { text: "Tell the others.", hint: "Ask p0.", button: "Send" }),
            arrives("p0", "p1"),
            byStudent(crashes("p0"), {
              text: "Make sure that no one can send the message again.",
              hint: "Only the sender has it.",
              replies: { "crash p1": "p1 would never have sent it anyway." },
            }),
          ],
        },
        {
          part: "why",
          title: "The other copy is lost",
          caption: 'After the [lost "hi"], p1 and p2 disagree forever.',
          moves: [loses("p0", ["p2"])],
          verdict: "violated",
          goal: "disagree",
        },
      ],
    },
  ],
};
