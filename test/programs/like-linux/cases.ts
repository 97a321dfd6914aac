// Pairs of small programs under scripted faults, and what they notice on Linux.

export type Side = "client" | "server";

/** A `cut` drops the packets that its host sends. A program does nothing more after a kill or a power loss. */
export interface ScriptedFault {
  readonly kind: "partition" | "cut" | "pause" | "kill" | "power loss";
  readonly host: Side;
  readonly seconds: readonly [from: number, until: number];
}

/** What a program prints, and after about how many seconds. Without a time, only the order counts. */
export type Line = readonly [text: string, seconds?: number];
export type Outcome = { readonly [side in Side]: readonly Line[] };

export interface Case {
  readonly name: string;
  /** Runs after half a second. */
  readonly client: string;
  /** Runs for each accepted `socket`, which is paused. By default, the server prints what it reads. */
  readonly server?: string;
  readonly faults: readonly ScriptedFault[];
  readonly seconds: number;
  readonly expected: Outcome;
  /** A part of each line that the verdict has under "Not tried". */
  readonly notTried?: readonly string[];
  /** A setting of the client's real kernel that shortens a long wait. The real times then don't count. */
  readonly shortened?: { readonly sysctl: string; readonly seconds: number };
}

/** Both programs start their clocks at SIGUSR2. The variable SERVER has the server's address. */
export const programOf = (one: Case, side: Side): string => `import net from "node:net";
import { once } from "node:events";
let startMs;
const log = (text) => console.log(JSON.stringify([text, (performance.now() - startMs) / 1_000]));
const at = (seconds, work) => setTimeout(work, startMs + seconds * 1_000 - performance.now());
const watch = (socket) => socket.on("error", ({ code }) => log(code)).on("end", () => log("end"));
const read = (socket) => socket.on("data", (data) => log(String(data)));
const connect = (options) => watch(net.connect({ host: process.env.SERVER, port: 80, ...options }, () => log("connect")));
const count = (socket, seconds, judge) => {
  let bytes = 0;
  socket.on("data", ({ length }) => { bytes += length; });
  at(seconds, () => log(judge(bytes)));
};
const accept = (socket) => { log("accept"); watch(socket); ${one.server ?? "read(socket);"} };
const server = net.createServer({ pauseOnConnect: ${one.server !== undefined} }, accept);
${side === "server" ? 'await once(server.listen(80, "0.0.0.0"), "listening");' : ""}
setInterval(() => {}, 1e6);
process.on("SIGUSR2", () => { startMs = performance.now(); ${side === "client" ? `at(0.5, () => { ${one.client} });` : ""} });
console.log("ready");`;

export const linesOf = (output: string): readonly Line[] =>
  output.split("\n").flatMap((line) => (line === "" || line === "ready" ? [] : [JSON.parse(line) as Line]));

/** The outcome, with each time replaced by the expected one if the two are near enough. */
export const rounded = (
  outcome: Outcome,
  expected: Outcome,
  isNear: (seen: number, wanted: number) => boolean,
): Outcome => {
  const round = (side: Side): readonly Line[] =>
    outcome[side].map(([text, seen], at) => {
      const wanted = expected[side][at]?.[1];
      return wanted === undefined ? [text] : [text, isNear(seen!, wanted) ? wanted : seen!];
    });
  return { client: round("client"), server: round("server") };
};

const fault = (kind: ScriptedFault["kind"], host: Side, from: number, until: number): ScriptedFault => ({
  kind,
  host,
  seconds: [from, until],
});

const [connect, accept]: readonly [Line, Line] = [["connect"], ["accept"]];
const probing = "connect({ keepAlive: true, keepAliveInitialDelay: 2_000 }).resume();";
const writes = (seconds: number): string => `const socket = read(connect()); at(${seconds}, () => socket.write("a"));`;
const backOff = "next retransmission";

const powerLosses: readonly Case[] = [
  {
    name: "a power loss drops the data that a partition holds",
    client: writes(3),
    faults: [fault("partition", "client", 2, 7), fault("power loss", "client", 4, 5)],
    seconds: 12,
    expected: { client: [connect], server: [accept] },
  },
  {
    name: "a kill keeps the data that a partition holds",
    client: writes(3),
    faults: [fault("partition", "client", 2, 7), fault("kill", "client", 4, 5)],
    seconds: 13,
    expected: { client: [connect], server: [accept, ["a"], ["end"]] },
  },
  {
    name: "a power loss drops the data for which the peer has no room",
    client: `const socket = connect(); socket.write(Buffer.alloc(1e6));`,
    server: `at(5, () => count(socket.resume(), 7, (bytes) => (bytes > 0 && bytes < 3e5 ? "a part" : bytes)));`,
    faults: [fault("power loss", "client", 2, 60)],
    seconds: 9,
    expected: { client: [connect], server: [accept, ["a part"]] },
  },
  {
    name: "a machine resets a forgotten connection only once it has power again",
    client: `${writes(3)} at(6.5, () => log("waits"));`,
    faults: [fault("power loss", "server", 2, 7)],
    seconds: 20,
    expected: { client: [connect, ["waits"], ["ECONNRESET"]], server: [accept] },
  },
  {
    name: "an idle peer never notices a power loss",
    client: "connect().resume();",
    faults: [fault("power loss", "server", 2, 3)],
    seconds: 15,
    expected: { client: [connect], server: [accept] },
  },
  {
    name: "a probe reveals a rebooted peer",
    client: "connect({ keepAlive: true, keepAliveInitialDelay: 8_000 }).resume();",
    faults: [fault("power loss", "server", 2, 3)],
    seconds: 12,
    expected: { client: [connect, ["ECONNRESET", 8.5]], server: [accept] },
  },
  {
    name: "probes give up on a machine without power",
    client: probing,
    faults: [fault("power loss", "server", 3.5, 60)],
    seconds: 18,
    expected: { client: [connect, ["ETIMEDOUT", 14.5]], server: [accept] },
  },
  {
    name: "a connect waits for a machine without power",
    client: "at(3, connect);",
    faults: [fault("power loss", "server", 2, 60)],
    seconds: 10,
    expected: { client: [], server: [] },
    notTried: ["EHOSTUNREACH"],
  },
];

const partitions: readonly Case[] = [
  {
    name: "ten probes without an answer end a connection, and the peer learns that when it writes",
    client: probing,
    server: `socket.resume(); at(20, () => socket.write("a"));`,
    faults: [fault("partition", "client", 3.5, 18)],
    seconds: 23,
    expected: { client: [connect, ["ETIMEDOUT", 14.5]], server: [accept, ["ECONNRESET", 20]] },
  },
  {
    name: "a connection survives if its eighth probe is answered",
    client: probing,
    faults: [fault("partition", "client", 3.5, 11)],
    seconds: 18,
    expected: { client: [connect], server: [accept] },
  },
  {
    name: "a kernel that gives up probing sends a reset",
    client: probing,
    faults: [fault("cut", "server", 3.5, 60)],
    seconds: 18,
    expected: { client: [connect, ["ETIMEDOUT", 14.5]], server: [accept, ["ECONNRESET", 14.5]] },
  },
  {
    name: "probes begin after a minute if keep-alive is enabled before the socket exists, and else after two hours",
    client: `connect().setKeepAlive(true).resume(); at(1, () => connect({ keepAlive: true }).resume());`,
    faults: [fault("partition", "client", 3, 200)],
    seconds: 85,
    expected: { client: [connect, connect, ["ETIMEDOUT", 70.5]], server: [accept, accept] },
  },
  {
    name: "there are no probes while data is unacknowledged",
    client: `const socket = ${probing} at(4, () => socket.write("a"));`,
    faults: [fault("partition", "client", 3, 22)],
    seconds: 35,
    expected: { client: [connect], server: [accept, ["a"]] },
    notTried: [backOff],
  },
  {
    name: "retransmissions give up after a quarter of an hour",
    client: writes(3),
    faults: [fault("partition", "client", 2, 1_000)],
    seconds: 1_100,
    expected: { client: [connect, ["ETIMEDOUT", 927.6]], server: [accept] },
    shortened: { sysctl: "tcp_retries2=4", seconds: 20 },
  },
  {
    name: "a connect gives up after two minutes, and the server never learns of it",
    client: "at(3, connect);",
    faults: [fault("partition", "client", 2, 145)],
    seconds: 150,
    expected: { client: [["ETIMEDOUT", 134]], server: [] },
  },
  {
    name: "the kernel gives up the data of a closed socket after 100 seconds",
    client: `const socket = connect(); at(3, () => socket.write("a", () => socket.destroy()));`,
    faults: [fault("partition", "client", 2, 125)],
    seconds: 230,
    expected: { client: [connect], server: [accept] },
  },
  {
    name: "a reset is lost in a partition",
    client: "const socket = connect(); at(3, () => socket.resetAndDestroy());",
    faults: [fault("partition", "client", 2, 4)],
    seconds: 10,
    expected: { client: [connect], server: [accept] },
  },
  {
    name: "a server accepts nothing while its replies are lost",
    client: "at(3, () => { const socket = connect(); at(5, () => socket.destroy()); });",
    faults: [fault("cut", "server", 2, 7)],
    seconds: 12,
    expected: { client: [], server: [] },
  },
  {
    name: "only a little data arrives while its acknowledgements are lost",
    client: "const socket = connect(); at(3, () => socket.write(Buffer.alloc(1e6)));",
    server: `count(socket.resume(), 6, (bytes) => (bytes > 0 && bytes < 1e5 ? "a part" : bytes));`,
    faults: [fault("cut", "server", 2, 60)],
    seconds: 8,
    expected: { client: [connect], server: [accept, ["a part"]] },
  },
];

const pauses: readonly Case[] = [
  {
    name: "the kernel of a paused process accepts a connection, takes its data and answers its probes",
    client: `at(3, () => { const socket = ${probing} socket.write("a"); });`,
    faults: [fault("pause", "server", 2, 20)],
    seconds: 23,
    expected: {
      client: [["connect", 3]],
      server: [
        ["accept", 20],
        ["a", 20],
      ],
    },
  },
  {
    name: "a large write to a paused process waits",
    client: `const socket = connect(); at(3, () => socket.write(Buffer.alloc(1e7), () => log("written")));
      at(6, () => log("waits"));`,
    server: "count(socket.resume(), 20, String);",
    faults: [fault("pause", "server", 2, 8)],
    seconds: 22,
    expected: { client: [connect, ["waits"], ["written"]], server: [accept, ["10000000"]] },
  },
  {
    name: "a paused process doesn't go on with its large write",
    client: `connect().write(Buffer.alloc(1e7));`,
    server: `at(3, () => count(socket.resume(), 6, (bytes) => (bytes > 0 && bytes < 9e6 ? "a part" : bytes)));`,
    faults: [fault("pause", "client", 2, 60)],
    seconds: 8,
    expected: { client: [connect], server: [accept, ["a part"]] },
  },
  {
    name: "after a pause, a timer comes before the data that arrived earlier",
    client: writes(3),
    server: `read(socket.resume()); at(5, () => log("timer"));`,
    faults: [fault("pause", "server", 2, 7)],
    seconds: 10,
    expected: { client: [connect], server: [accept, ["timer", 7], ["a", 7]] },
  },
  {
    name: "a kill resets the connections that a paused process has not accepted",
    client: "at(3, () => connect().resume());",
    faults: [fault("pause", "server", 2, 60), fault("kill", "server", 6, 7)],
    seconds: 10,
    expected: {
      client: [
        ["connect", 3],
        ["ECONNRESET", 6],
      ],
      server: [],
    },
  },
  {
    name: "a kill resets a peer that waits for room, although that peer doesn't read",
    client: "connect().write(Buffer.alloc(1e7));",
    server: "socket.write(Buffer.alloc(1e7));",
    faults: [fault("kill", "server", 3, 4)],
    seconds: 7,
    expected: { client: [connect, ["ECONNRESET", 3]], server: [accept] },
  },
];

export const cases: readonly Case[] = [...powerLosses, ...partitions, ...pauses];
