// A node that only makes traffic. `bounce` returns each message of its peer. `timed` sends messages at a steady rate, and
// logs how long those of its peers took.
const [, , mode] = process.argv;
const inFlight = 500;
/** Each of 25 nodes sends 120 a second: the 30 messages per operation that challenge 3d allows. */
const sendEveryMs = 1_000 / 120;

interface Message {
  readonly src: string;
  readonly body: { type: string; msg_id?: number; node_id?: string; node_ids?: string[]; echo?: string; at?: number };
}

let self = "";
let peers: readonly string[] = [];
let delays: string[] = [];
const nowMs = (): number => Number(process.hrtime.bigint() / 1_000n) / 1_000;
const line = (dest: string, body: object): string => `${JSON.stringify({ src: self, dest, body })}\n`;
const ball = { type: "ball", messages: [1, 2, 3, 4, 5, 6, 7, 8] };

const startTimers = (): void => {
  let sent = 0;
  const send = (): boolean => process.stdout.write(line(peers[sent++ % peers.length]!, { ...ball, at: nowMs() }));
  setInterval(send, sendEveryMs);
  setInterval(() => {
    console.error(delays.join(" "));
    delays = [];
  }, 1_000);
};

const answer = ({ src, body: { type, msg_id: id, node_id: name, node_ids: names, echo, at } }: Message): string => {
  if (at !== undefined) delays.push((nowMs() - at).toFixed(2));
  if (type === "ball") return at === undefined ? line(src, ball) : "";
  if (type === "init") [self, peers] = [name!, names!.filter((one) => one !== name)];
  if (type === "topology") startTimers();
  const reply = line(src, { type: `${type}_ok`, in_reply_to: id, echo, messages: type === "read" ? [] : undefined });
  return type === "init" && mode === "bounce" ? reply + line(peers[0]!, ball).repeat(inFlight) : reply;
};

let rest = "";
process.stdin.setEncoding("utf8").on("data", (chunk: string) => {
  const lines = (rest + chunk).split("\n");
  rest = lines.pop()!;
  const output = lines.map((one) => answer(JSON.parse(one))).join("");
  if (output !== "") process.stdout.write(output);
});
