import { testCrossed } from "../crossed.ts";

const retry = "io.timers.retry.set({ from: 100, to: 200 });";
const timers = "timer: { retry: prepare }";

const retransmitting = (from: number) =>
  [
    [retry, `s.current = ballot; io.timers.retry.set({ from: ${from}, to: ${2 * from} }); io.timers.resend.set(50);`],
    [
      timers,
      `timer: { retry: prepare, resend(s, io) {
        if (s.phase === "decided") return;
        const request = s.phase === "promise" ? { kind: "prepare" } : { kind: "accept", value: s.best.value };
        for (const to of io.nodes) if (!s.replies.includes(to)) io.links.send(to, { ...request, ballot: s.current });
        io.timers.resend.set(50);
      } }`,
    ],
  ] as const;

await testCrossed(
  "paxos",
  {
    "retransmits, and retries after 200 ms": retransmitting(200),
    "retransmits, and retries after 300 ms": retransmitting(300),
    "counts ticks": [
      [retry, 's.ticks = 15 + io.random("ticks", 16); io.timers.retry.set(20);'],
      [timers, "timer: { retry: (s, io) => (--s.ticks > 0 ? io.timers.retry.set(20) : prepare(s, io)) }"],
    ],
    "sends pings": [
      [retry, `${retry} io.timers.ping.set(30);`],
      ["deliver(s, io, from, m) {", 'deliver(s, io, from, m) { if (m.kind === "ping") return;'],
      [
        timers,
        `timer: { retry: prepare, ping(s, io) {
          for (const to of io.nodes) io.links.send(to, { kind: "ping" });
          if (s.phase !== "decided") io.timers.ping.set(30);
        } }`,
      ],
    ],
    "waits before its first ballot": [["        prepare(s, io);", "io.timers.retry.set({ from: 20, to: 40 });"]],
    "retries after seconds": [[retry, "io.timers.retry.set({ from: 2000, to: 4000 });"]],
    "retries quickly": [[retry, "io.timers.retry.set({ from: 80, to: 120 });"]],
  },
  [
    "keeps the acceptances of an earlier ballot when it retries",
    "keeps its ballot only in memory",
    "counts acceptances of an earlier ballot",
    "does not raise its promise when it accepts",
    "forgets its promise in a crash",
  ],
);
