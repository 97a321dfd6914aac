import {
  encode,
  type NodeHost,
  NodeMachine,
  OutputGate,
  programOf,
  stack,
  type TimerBox,
} from "../../src/model/index.ts";
import {
  replicatedService,
  type ServiceOptions,
  type StateMachine,
  type ToClient,
} from "../../src/service/replication/index.ts";
import { logOfOne } from "./log-of-one.ts";

/** A single replica whose timers fire only when the test calls `fire`. */
export class SteppedReplica<State, Command, Answer, Query, Result> {
  readonly #replies = new Map<number, ToClient<Answer, Result>[]>();
  readonly #armed = new Map<TimerBox, number>();
  readonly #process: NodeMachine;
  readonly #sessions = new Map<number, { readonly session: number; next: number }>();

  constructor(machine: StateMachine<State, Command, Answer, Query, Result>, options: ServiceOptions = {}) {
    const gate = new OutputGate((output) => {
      if (output.kind === "answer" && output.name === "reply")
        this.repliesTo(output.args[0] as number).push(output.args[1] as ToClient<Answer, Result>);
    });
    const host = {
      arm: (box: TimerBox, delayMs: number) => this.#armed.set(box, delayMs),
      disarm: (box: TimerBox) => this.#armed.delete(box),
      wantSettled: () => undefined,
      clock: () => 0,
      random: () => 0,
    } as unknown as NodeHost;
    const program = programOf(replicatedService(machine, options).replica(stack(logOfOne(), {})));
    this.#process = new NodeMachine(program, host, {
      self: 0,
      nodes: [0],
      incarnation: 0,
      disk: new Map(),
      gate,
      freeze: false,
    });
    this.#process.boot();
  }

  repliesTo(client: number): ToClient<Answer, Result>[] {
    if (!this.#replies.has(client)) this.#replies.set(client, []);
    return this.#replies.get(client)!;
  }

  /** The query results that a client has received. */
  resultsOf(client: number): Result[] {
    return this.repliesTo(client).flatMap((reply) => (reply.kind === "results" ? reply.results : []));
  }

  request(name: string, ...args: readonly unknown[]): void {
    this.#process.request(name, args);
    this.#process.settle();
  }

  query(client: number, queries: readonly Query[]): void {
    this.request("receive", client, { kind: "query", ids: [...queries.keys()], queries, consistency: "linearizable" });
  }

  /** Sends commands, numbered from `first` if given. Returns each outcome's kind, or its reason if it was refused. */
  execute(
    client: number,
    commands: readonly Command[],
    first?: number,
    doneBelow: number | undefined = first,
  ): string[] {
    if (!this.#sessions.has(client)) {
      this.request("receive", client, { kind: "open", token: 1 });
      const { session } = this.repliesTo(client).pop() as { readonly session: number };
      this.#sessions.set(client, { session, next: 0 });
    }
    const own = this.#sessions.get(client)!;
    const numbers = { session: own.session, doneBelow: doneBelow ?? own.next, first: first ?? own.next };
    own.next += commands.length;
    this.request("receive", client, {
      kind: "execute",
      run: { ...numbers, count: commands.length, commands: encode(commands) },
    });
    const reply = this.repliesTo(client).pop()!;
    return reply.kind === "executed" ? reply.ends.map((end) => (end.kind === "refused" ? end.why : end.kind)) : [];
  }

  /** Fires the timers that were set to at most this delay. Returns how many there were. */
  fire(delayMsMax = 0): number {
    const due: TimerBox[] = [];
    for (const [box, delayMs] of this.#armed) if (delayMs <= delayMsMax) due.push(box);
    for (const box of due) {
      this.#armed.delete(box);
      box.armed = false;
      this.#process.fire(box);
    }
    this.#process.settle();
    return due.length;
  }
}
