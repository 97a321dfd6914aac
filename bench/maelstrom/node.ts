// A node that only makes traffic: it passes on each message of a peer. With `timed` it logs how long they took. It blocks
// on its pipes, since 25 event loops with streams and timers would keep two cores busy, and the bench would time those.
import { readSync, writeSync } from "node:fs";

const [, , mode] = process.argv;
/** With a latency of 100 ms, 12 for each of 25 nodes are the 30 messages per operation that challenge 3d allows. */
const inFlight = mode === "timed" ? 12 : 500;
const delaysPerLine = 100;

interface Message {
  readonly body: { type: string; msg_id?: number; node_id?: string; node_ids?: string[]; echo?: string; at?: number };
  readonly src: string;
}

let self = "";
let peers: readonly string[] = [];
const delays: string[] = [];
const nowMs = (): number => Number(process.hrtime.bigint() / 1_000n) / 1_000;
const line = (dest: string, body: object): string => `${JSON.stringify({ src: self, dest, body })}\n`;
const messages = [1, 2, 3, 4, 5, 6, 7, 8];
const ball = (): string =>
  line(peers[Math.floor(Math.random() * peers.length)]!, {
    type: "ball",
    messages,
    at: mode === "timed" ? nowMs() : undefined,
  });

let unsent = inFlight;

const answer = ({ src, body: { type, msg_id: id, node_id: name, node_ids: names, echo, at } }: Message): string => {
  if (at !== undefined && delays.push((nowMs() - at).toFixed(2)) === delaysPerLine)
    writeSync(2, `${delays.splice(0).join(" ")}\n`);
  if (type === "ball") return ball();
  if (type === "init") [self, peers] = [name!, names!.filter((one) => one !== name)];
  const reply = line(src, { type: `${type}_ok`, in_reply_to: id, echo, messages: type === "read" ? [] : undefined });
  // A timed node adds one message for each request, so that they are spread over time.
  const count = mode === "bounce" ? unsent : Math.min(unsent, type === "read" || type === "broadcast" ? 1 : 0);
  unsent -= count;
  return reply + Array.from({ length: count }, ball).join("");
};

const buffer = Buffer.alloc(1 << 16);
let rest = "";
for (let length = readSync(0, buffer); length > 0; length = readSync(0, buffer)) {
  const lines = (rest + buffer.toString("latin1", 0, length)).split("\n");
  rest = lines.pop()!;
  writeSync(1, lines.map((one) => answer(JSON.parse(one))).join(""));
}
