import { expect, it } from "vitest";
import { eventLevel, eventText, logText } from "./event-text.ts";

it("each event has its level and its log line, and `eventText` omits those of normal operation", async () => {
  const peer = 2;
  const bytes = 300;
  const finding = "FINDING";
  const error = new Error("CAUSE");
  const events: Parameters<typeof eventText>[0][] = [
    { kind: "session ended", peer, session: 1 },
    { kind: "certificates reloaded" },
    { kind: "disk recovered" },
    { kind: "notice", level: "info", text: "TEXT" },
    { kind: "notice", level: "warn", text: "TEXT" },
    { kind: "founding waits", missing: [1, 4] },
    { kind: "removed", peer },
    { kind: "client refused", error },
    { kind: "machine failed", error: "THROWN", untold: 0 },
    { kind: "machine failed", error: "THROWN", untold: 5 },
    { kind: "certificate expires", atMs: 86_400_000, remedy: "REMEDY" },
    { kind: "torn tail cut", file: "FILE", bytes },
    ...(["copy", "memory", "peers"] as const).map((source) => ({ kind: "disk damaged" as const, finding, source })),
    ...(["last write", "log", null] as const).map((repair) => ({ kind: "repairing" as const, repair })),
    { kind: "queue overflow", peer, bytes },
    { kind: "message too large", peer, bytes, bytesMax: 100 },
    { kind: "disk stuck", forMs: 1_500.4 },
    { kind: "space low", cause: error },
    { kind: "space back" },
    { kind: "certificates refused", error },
    { kind: "access control without tls" },
    { kind: "restarts for repair", finding },
    { kind: "disk damaged", finding, source: "none" },
    { kind: "entries lost", peer },
    { kind: "diverged", peer, index: 70 },
  ];
  const text = events.map((event) => `[${event.kind}] ${eventLevel(event)} ${logText(event)}\n`).join("");
  const omitted = events.filter((event) => eventText(event) !== logText(event)).map(({ kind }) => kind);
  expect(omitted).toEqual(["certificates reloaded", "disk recovered", "notice"]);
  await expect(text).toMatchFileSnapshot("golden/events.golden.txt");
});
