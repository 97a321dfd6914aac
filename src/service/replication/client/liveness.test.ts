import { it } from "vitest";
import { ensure, ensureEqual, forSeeds, takeAction } from "../../../../test/support/for-seeds.ts";
import type { Draw } from "../../../tools/simulator/index.ts";
import type { CommandEnd } from "../entry.ts";
import type { LeaderHint, ToClient } from "../service-messages.ts";
import { PlayedServers, type Request, servers, tickMs } from "../test-support/played-servers.ts";
import { runBytesMax } from "./client-state.ts";

type Reply = ToClient<unknown, unknown>;
type Refusal = LeaderHint & { readonly why: "not leader" | "overloaded" };

const resendTicks = 10;
const large = new Uint8Array(runBytesMax);
const answered: CommandEnd<unknown> = { kind: "answer", answer: null };

/** A client with `resendMs`. Its session is the token of the request that opened it. */
class Run {
  readonly client = new PlayedServers({ resendMs: resendTicks * tickMs, timeoutMs: 4 * tickMs });
  readonly commands: number[] = [];
  #last = 0;

  constructor() {
    for (const server of servers) this.client.connect(server);
  }

  execute(command: unknown, waits: boolean): void {
    this.commands.push(++this.#last);
    this.client.node.request("execute", this.#last, command, waits);
  }

  query(): void {
    this.client.node.request("query", ++this.#last, null, "serializable");
  }

  tick(): void {
    if (this.client.node.timerNamed("tick") !== undefined) this.client.node.fireNext(Number.MAX_VALUE);
  }

  /** Passes each new request to a server. Every server answers queries. */
  serve(replyTo: (request: Request) => Reply | null): void {
    this.client.node.machine.settle();
    for (const request of this.client.requests.splice(0)) {
      const { to, message } = request;
      const reply: Reply | null =
        message.kind === "query"
          ? { kind: "results", index: 1, ids: message.ids, results: message.queries }
          : replyTo(request);
      if (reply !== null) this.client.reply(to, reply);
    }
  }
}

const answerTo = ({ message }: Request, end: CommandEnd<unknown>): Reply | null => {
  if (message.kind === "open") return { kind: "opened", token: message.token, session: message.token, commandsMax: 8 };
  if (message.kind !== "execute") return null;
  const { session, first, count } = message.run;
  return { kind: "executed", session, first, ends: new Array(count).fill(end) };
};

const refusalOf = ({ message }: Request, refusal: Refusal): Reply | null => {
  if (message.kind === "open") return { kind: "open refused", token: message.token, ...refusal };
  if (message.kind !== "execute") return null;
  const { session, first, count } = message.run;
  return { kind: "commands refused", session, first, count, ...refusal };
};

const drawHint = (draw: Draw): LeaderHint => ({
  leader: draw.pick("leader", [null, ...servers]),
  forwards: draw.chance("forwards", 0.5),
});

const drawReply = (draw: Draw, request: Request): Reply | null => {
  const how = draw.pick("reply", ["none", "none", "answer", "session expired", "not leader", "overloaded"] as const);
  if (how === "none") return null;
  if (how === "not leader") return refusalOf(request, { why: how, ...drawHint(draw) });
  if (how === "overloaded") return refusalOf(request, { why: how, leader: null });
  return answerTo(request, how === "answer" ? answered : { kind: "refused", why: how });
};

const disturb = (run: Run, draw: Draw): void => {
  const { client } = run;
  const actions = [
    [6, () => run.execute(draw.chance("is large", 0.5) ? large : null, draw.chance("waits", 0.5))],
    [1, () => run.query()],
    [6, () => run.serve((request) => drawReply(draw, request))],
    [6, () => run.tick()],
    [1, () => client.node.request("cancel", draw.pick("cancelled", [0, ...client.s.commands.keys()]))],
    [1, () => client.reply(draw.pick("server", servers), { kind: "redirect", ...drawHint(draw) })],
    [1, () => client.connect(draw.pick("server", servers))],
  ] as const;
  for (let steps = draw.between("steps", 1, 60); steps > 0; steps--) takeAction(draw, actions);
};

it("whatever servers dropped or rejected before, a client with `resendMs` gets every command to the leader", () => {
  forSeeds(100, (draw) => {
    const run = new Run();
    const { s, ends } = run.client;
    disturb(run, draw);
    const leader = draw.pick("leader", servers);
    const refusal: Refusal = { why: "not leader", leader: draw.pick("hint", [leader, null]) };
    const isReading = draw.chance("reads", 0.8);
    const replyTo = (request: Request) =>
      request.to === leader ? answerTo(request, answered) : refusalOf(request, refusal);
    run.execute(null, true);
    for (let ticks = 0; s.commands.size > 0; ticks++) {
      ensure(ticks < 3 * resendTicks, "every command ends");
      if (isReading) run.query();
      for (let round = 0; round < 4; round++) run.serve(replyTo);
      run.tick();
    }
    const ended = ends.map(([call]) => call).filter((call) => run.commands.includes(call));
    ensureEqual(ended.sort(), [...run.commands].sort(), "the commands with an outcome");
    ensureEqual(new Map(ends).get(run.commands.at(-1)!), answered, "the outcome of the last command");
  });
});
