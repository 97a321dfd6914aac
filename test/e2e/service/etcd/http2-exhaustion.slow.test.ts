// One replica with a capped heap gets each kind of client that misuses HTTP/2, while another client is served.
import { readFileSync } from "node:fs";
import { connect, type Socket } from "node:net";
import { setTimeout as sleep } from "node:timers/promises";
import { gzipSync } from "node:zlib";
import { afterEach, beforeEach, expect, it } from "vitest";
import { encodingOf, prefixOf } from "../../../../src/service/server/frontends/etcd/grpc/framing.ts";
import { codecOf } from "../../../../src/service/server/frontends/etcd/schema/codec.ts";
import { configureEtcd } from "../../../../src/service/server/local-cluster/local-etcd.ts";
import {
  credit,
  data,
  frame,
  framesIn,
  greeting,
  headers,
  hex,
  literals,
  ping,
  post,
  priority,
  repeated,
  request,
  reset,
  setting,
  textOf,
} from "../../../http2/raw-frames.ts";
import { EtcdClient, etcdUrlIn } from "../../../support/etcd-client.ts";
import { builtCommand, ServeProcess } from "../../../support/serve-process.ts";
import { ReplicaProcesses } from "../../processes/replica-processes.ts";

const heapMiBMax = 512;
const residentMiBMax = 1_024;
const starvedMsMin = 5_000;
const key = Buffer.from("a");

let replicas: ReplicaProcesses;
let replica: ServeProcess;
let honest: EtcdClient;

// A process keeps the memory that it has freed, so each test has its own.
beforeEach(async () => {
  replicas = await ReplicaProcesses.start({}, 1, { later: [0] });
  await configureEtcd(replicas.cluster, "plain");
  replica = new ServeProcess(replicas.fileOf(0), [`--max-old-space-size=${heapMiBMax}`, builtCommand]);
  await replica.serving();
  honest = EtcdClient.of(replicas.cluster);
  await honest.call("Put", { key: Buffer.from("L"), value: Buffer.alloc(1_000_000) });
});

afterEach(async () => {
  honest[Symbol.dispose]();
  await replica[Symbol.asyncDispose]();
  await replicas[Symbol.asyncDispose]();
});

/** A connection to the test's replica. It remembers the kinds of frames that it has received, such as "RST cancel". */
class RawClient {
  readonly socket: Socket = connect(Number(new URL(etcdUrlIn(replicas.cluster)).port), "127.0.0.1");
  readonly seen = new Set<string>();
  #rest: Buffer = Buffer.alloc(0);

  constructor() {
    this.socket.on("error", () => undefined).on("data", (bytes: Buffer) => this.#add(bytes));
    this.socket.write(greeting);
  }

  /** Resolves when the kernel has taken the bytes, or the connection has ended. */
  send(...bytes: readonly Buffer[]): Promise<unknown> {
    return new Promise((resolve) => this.socket.write(Buffer.concat(bytes), resolve));
  }

  /** Sends `count` times what `make` returns for a new stream, unless the connection ends earlier. */
  async flood(count: number, make: (id: number) => Buffer | readonly Buffer[]): Promise<void> {
    for (let sent = 0; sent < count && this.socket.writable; sent += 100) {
      await this.send(repeated(100, make, 3 + 2 * sent));
      // Writes may complete at once, and the honest client runs in this process too.
      await new Promise(setImmediate);
    }
  }

  async sees(...kinds: readonly string[]): Promise<void> {
    await expect.poll(() => [...this.seen]).toEqual(expect.arrayContaining([expect.toBeOneOf([...kinds])]));
  }

  #add(chunk: Buffer): void {
    const bytes = Buffer.concat([this.#rest, chunk]);
    let end = 0;
    while (end + 9 <= bytes.length && end + 9 + bytes.readUIntBE(end, 3) <= bytes.length)
      end += 9 + bytes.readUIntBE(end, 3);
    for (const one of framesIn(bytes.subarray(0, end))) this.seen.add(textOf(one).replaceAll(/ \d+/g, ""));
    this.#rest = bytes.subarray(end);
  }
}

const calmed = "GOAWAY enhanceYourCalm";
const blockOf = (path: string): Buffer =>
  Buffer.concat([
    hex("83 86"),
    literals([
      [":authority", "localhost"],
      [":path", `/etcdserverpb.${path}`],
      ["content-type", "application/grpc"],
    ]),
  ]);
const [range, watch, unknown] = [blockOf("KV/Range"), blockOf("Watch/Watch"), blockOf("KV/Unknown")];
const get = (id: number, name: string): Buffer[] => [
  headers(id, range),
  frame(0, 1, id, Buffer.concat([prefixOf(3), hex("0a 01"), Buffer.from(name)])),
];
const inflating = gzipSync(encodingOf(codecOf("RangeRequest"), { key: Buffer.alloc(1_100_000) }));
const hurried = Buffer.concat([
  range,
  literals([
    ["grpc-encoding", "gzip"],
    ["grpc-timeout", "1m"],
  ]),
]);
const compressed = (id: number): Buffer[] => [
  headers(id, hurried),
  frame(0, 1, id, Buffer.concat([prefixOf(inflating.length).fill(1, 0, 1), inflating])),
];
const put = (id: number): Buffer[] => [headers(id, blockOf("KV/Put")), get(id, "b")[1]!];
const metrics = Buffer.concat([
  hex("82 86"),
  literals([
    [":authority", "localhost"],
    [":path", "/metrics"],
  ]),
]);
// The message ends with an unknown field of 2,000,000 bytes.
const padding = gzipSync(Buffer.concat([hex("0a 03 0a 01 7a 7a 80 89 7a"), Buffer.alloc(2_000_000)]));
const padded = (id: number): Buffer[] => [
  headers(id, Buffer.concat([watch, literals([["grpc-encoding", "gzip"]])])),
  frame(0, 0, id, Buffer.concat([prefixOf(padding.length).fill(1, 0, 1), padding])),
];
const token = Buffer.concat([range, literals([["token", "t".repeat(60_000)]])]);
const entry = Buffer.concat([unknown, literals([["a", "b".repeat(4_000)]], 0x40)]);
const expanding = (references: number): Buffer => Buffer.concat([unknown, Buffer.alloc(references, 0xbe)]);

type Misbehave = (client: RawClient) => Promise<void>;

/** On a busy machine, the allowance may refill as fast as the replica handles a flood of calls. */
const floods =
  (count: number, make: (id: number) => Buffer | readonly Buffer[], ...outcomes: readonly string[]): Misbehave =>
  async (client) => {
    await client.send(headers(1, watch));
    await client.flood(count, make);
    await client.send(ping("finished"));
    await client.sees(...(outcomes.length > 0 ? outcomes : [calmed]));
  };
const finished = "PING finished ack";

const stalls =
  (outcome: string, ...bytes: readonly Buffer[]): Misbehave =>
  async (client) => {
    await client.send(...bytes);
    await client.sees(outcome);
  };

const shut =
  (misbehave: Misbehave): Misbehave =>
  async (client) => {
    await client.send(setting(4, 0));
    await misbehave(client);
  };

const neverReads: Misbehave = async (client) => {
  client.socket.pause();
  // The replica stops reading, so this flood ends only when the replica closes the connection.
  await client.flood(Number.POSITIVE_INFINITY, (id) => request(id, unknown));
};

/** The CPU time of the replica's main thread. Unlike the time on a clock, it doesn't grow with the machine's load. */
const computedMs = (): number => {
  const { pid } = replica.child;
  const [user, system] = readFileSync(`/proc/${pid}/task/${pid}/stat`, "utf8").split(") ")[1]!.split(" ").slice(11);
  return 10 * (Number(user) + Number(system));
};

/** Runs the work. Meanwhile the honest client may not fail or starve, and the replica's memory is bounded. */
const whileServing = async (work: Promise<unknown>): Promise<void> => {
  let isOver = false;
  const serve = async (): Promise<void> => {
    do {
      const beforeMs = computedMs();
      await honest.call("Put", { key });
      await Promise.all(Array.from({ length: 20 }, () => honest.call("Range", { key })));
      expect(computedMs() - beforeMs).toBeLessThan(starvedMsMin);
      await sleep(20);
    } while (!isOver);
  };
  await Promise.all([
    serve(),
    work.finally(() => {
      isOver = true;
    }),
  ]);
  const [, peakKiB] = /VmHWM:\s*(\d+)/.exec(readFileSync(`/proc/${replica.child.pid}/status`, "utf8"))!;
  expect(Number(peakKiB) / 1_024).toBeLessThan(residentMiBMax);
};

it.each<[string, number, Misbehave]>([
  ["make one proper call", 1, stalls("DATA", ...get(1, "a"))],
  ["reset their calls at once", 2, floods(40_000, (id) => [...get(id, "a"), reset(id)], calmed, finished)],
  ["provoke resets", 2, floods(40_000, (id) => [...get(id, "a"), credit(id, 0)], calmed, finished)],
  ["send endless CONTINUATION frames", 50, floods(1e6, (id) => frame(id === 3 ? 1 : 9, 0, 3))],
  ["send fields that expand beyond the limit", 50, stalls(calmed, request(1, entry), request(3, expanding(16_000)))],
  [
    "send fields that expand to the limit",
    4,
    floods(20_000, (id) => request(id, id === 3 ? entry : expanding(16)), finished),
  ],
  ["flood with PING frames", 4, floods(1e7, () => ping())],
  ["flood with SETTINGS frames", 4, floods(1e7, (id) => setting(4, id))],
  ["flood with PRIORITY frames", 4, floods(1e7, (id) => priority(id, 0))],
  ["flood with empty frames", 4, floods(1e7, () => data(1, 0))],
  ["flood with tiny window updates", 4, floods(1e7, () => credit(1, 1))],
  ["never read", 2, neverReads],
  [
    "keep their windows shut",
    4,
    stalls(
      "RST internal",
      setting(4, 0),
      repeated(200, (id) => get(id, "L")),
    ),
  ],
  [
    "never finish a frame",
    500,
    stalls(calmed, frame(1, 0, 1, post), frame(9, 0, 1, Buffer.alloc(16_384)).subarray(0, -1)),
  ],
  ["open too many streams", 2, floods(11_000, (id) => headers(id, watch), "RST refusedStream")],
  ["open streams with large fields", 12, floods(400, (id) => headers(id, token), calmed, finished)],
  ["open streams with large fields on one connection", 1, floods(4_000, (id) => headers(id, token))],
  ["leave the answers to their writes unread", 6, shut(floods(9_000, put, finished))],
  ["leave pages of metrics unread", 1, shut(floods(2_000, (id) => request(id, metrics), finished))],
  ["pad the requests of idle watches", 1, floods(700, padded, "HEADERS end")],
  ["let compressed requests time out", 1, floods(60_000, compressed, finished)],
])("serves a client beside those that %s", async (_, count, misbehave) => {
  const clients = Array.from({ length: count }, () => new RawClient());
  try {
    await whileServing(Promise.all(clients.map(misbehave)));
  } finally {
    for (const { socket } of clients) socket.destroy();
  }
});

it("never limits a client that calls and cancels as fast as it can", async () => {
  using fast = EtcdClient.of(replicas.cluster);
  const caller = async (): Promise<void> => {
    for (let left = 40; left > 0; left--) {
      await fast.call("Range", { key: left === 1 ? Buffer.from("L") : key });
      const watching = fast.open("Watch").send({ create_request: { key } });
      await watching.next();
      watching.cancel();
    }
  };
  await whileServing(Promise.all(Array.from({ length: 256 }, caller)));
});
