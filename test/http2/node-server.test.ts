// Our state machine and Node's server get the same frames, step by step, and must react alike.
import { createServer, type ServerHttp2Stream } from "node:http2";
import { expect, it } from "vitest";
import type { Frame } from "../../src/service/server/frontends/etcd/http2/frames.ts";
import type { Draw } from "../../src/tools/simulator/index.ts";
import { allowedDifferences, byName, type Reaction, type Step, StepReader } from "./allowed-differences.ts";
import { DrawnClient } from "./drawn-frames.ts";
import { fuzz, iterations } from "./fuzz.ts";
import { memorySockets } from "./memory-sockets.ts";
import { errorAt, type Fields, frame, framesIn, greeting, textOf } from "./raw-frames.ts";
import { ok, SteppedConnection } from "./stepped-connection.ts";

/** Half of the requests are answered when they end, so that their streams close. */
const isAnswered = (id: number): boolean => id % 4 === 1;

/** What a server's application sees. */
class Application {
  #events: string[] = [];
  #request: Reaction["request"] = null;

  onRequest(id: number, fields: Fields): void {
    this.#events.push(`request ${id}`);
    this.#request = byName(fields);
  }

  onData(id: number, bytes: Buffer): void {
    this.#events.push(`data ${id} ${bytes.toString("hex")}`);
  }

  onEnd(id: number): void {
    this.#events.push(`end ${id}`);
  }

  /** The reaction since the last call. How a server grants credit and frames its responses is up to it. */
  reaction(output: readonly Frame[], isClosed: boolean): Reaction {
    const [events, request] = [this.#events.splice(0), this.#request];
    const goAway = output.find(({ type }) => type === 7);
    this.#request = null;
    if (goAway !== undefined || isClosed)
      return { kind: "closed", error: goAway ? errorAt(goAway.payload, 4) : "internal", events: [], request: null };
    const reset = output.find(({ type }) => type === 3);
    if (reset !== undefined)
      return { kind: "reset", error: errorAt(reset.payload, 0), events: [`${reset.streamId}`], request: null };
    const replies = output.filter(({ type }) => type === 4 || type === 6).map(textOf);
    return { kind: "served", error: "", events: [...events, ...replies], request };
  }
}

const ourServer = (draw: Draw): ((bytes: Buffer) => Reaction) => {
  const application = new Application();
  const server = new SteppedConnection({
    greets: false,
    onStream: (stream, headers) => {
      application.onRequest(stream.id, Object.entries(headers) as [string, string][]);
      stream.read(
        (bytes) => application.onData(stream.id, bytes),
        () => {
          application.onEnd(stream.id);
          if (isAnswered(stream.id)) stream.end(ok);
        },
      );
    },
  });
  return (bytes) => {
    const cut = draw.below("split", bytes.length);
    const output = [...server.exchange(bytes.subarray(0, cut)), ...server.exchange(bytes.subarray(cut))];
    return application.reaction(output, server.connection.isClosed);
  };
};

const nodeServer = (): { readonly react: (bytes: Buffer) => Promise<Reaction> } & Disposable => {
  const [application, [near, far], output] = [new Application(), memorySockets(), [] as Buffer[]];
  const onStream = (stream: ServerHttp2Stream, _headers: object, _flags: number, raw: readonly string[]): void => {
    const id = stream.id!;
    application.onRequest(
      id,
      raw.flatMap((name, at) => (at % 2 === 0 ? [[name, raw[at + 1]!] as const] : [])),
    );
    stream.on("error", () => undefined).on("data", (bytes: Buffer) => application.onData(id, bytes));
    stream.on("end", () => {
      if (stream.closed) return;
      application.onEnd(id);
      if (isAnswered(id)) stream.respond({ ":status": 200 }, { endStream: true });
    });
  };
  createServer({ maxHeaderListPairs: 10_000 })
    .on("stream", onStream as () => void)
    .emit("connection", far);
  near.on("error", () => undefined).on("data", (bytes: Buffer) => output.push(bytes));
  return {
    react: async (bytes) => {
      near.write(bytes);
      await iterations(5);
      return application.reaction(framesIn(Buffer.concat(output.splice(0))), far.destroyed);
    },
    [Symbol.dispose]: () => void near.destroy(),
  };
};

const bytesOf = ({ type, flags, streamId, payload }: Frame): Buffer => frame(type, flags, streamId, payload);

const describeStep = ({ frames, state, fields, ours, node }: Step): string =>
  `the servers disagree\n${JSON.stringify({ state, fields })}\nours: ${JSON.stringify(ours)}\nNode: ${JSON.stringify(node)}\n${frames.map((one) => bytesOf(one).toString("hex")).join("\n")}`;

it("our server and Node's react alike to drawn and mutated frames", async () => {
  const counts = new Map<string, number>();
  const count = (what: string): unknown => counts.set(what, (counts.get(what) ?? 0) + 1);
  await fuzz(120, async (draw) => {
    const [client, reader, ours] = [new DrawnClient(draw), new StepReader(), ourServer(draw)];
    using node = nodeServer();
    ours(greeting);
    await node.react(greeting);
    for (let left = 40; left > 0; left--) {
      const frames = client.next();
      const bytes = Buffer.concat(frames.map(bytesOf));
      const step = reader.read(frames, ours(bytes), await node.react(bytes));
      if (JSON.stringify(step.ours) !== JSON.stringify(step.node)) {
        const allowed = allowedDifferences.find(({ applies }) => applies(step));
        if (allowed === undefined) throw new Error(describeStep(step));
        count(`${allowed.section}: ${allowed.why}`);
        // From here on, the servers' states may differ.
        if (step.ours.kind !== step.node.kind) return;
      } else count(`both ${step.ours.kind}`);
      if (step.ours.kind === "closed") return;
    }
  });
  if (process.env["QUORATE_FUZZ_SECONDS"] !== undefined) console.log(counts);
  // A generator that draws only errors, or none, would test little.
  expect(counts.get("both served")).toBeGreaterThan(500);
  for (const kind of ["reset", "closed"]) expect(counts.get(`both ${kind}`)).toBeGreaterThan(10);
});
