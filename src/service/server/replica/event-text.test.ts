import { expect, it } from "vitest";
import { eventText } from "./event-text.ts";

it("each event of a replica has its log line, and normal operation has none", async () => {
  const [peer, bytes, finding, error] = [2, 300, "FINDING", new Error("CAUSE")];
  const events: Parameters<typeof eventText>[0][] = [
    { kind: "session ended", peer, session: 1 },
    { kind: "certificates reloaded" },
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
    { kind: "diverged", peer, index: 70 },
  ];
  const text = events.map((event) => `[${event.kind}] ${eventText(event)}\n`).join("");
  await expect(text).toMatchFileSnapshot("golden/events.golden.txt");
});
