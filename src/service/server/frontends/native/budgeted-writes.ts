import type { FrameSocket } from "../../../wire/frame-socket.ts";
import type { ReplicaRequest, ReplicaResponse } from "../../requests/request-handler.ts";
import type { Ticket } from "../admission/fair-queue.ts";
import { reservedBytes, type WriteBudget } from "../admission/write-budget.ts";

/** A run of commands that counts against the budget until its last command is answered. */
interface Sent {
  readonly session: number;
  readonly end: number;
  readonly bytes: number;
  readonly ticket: Ticket;
}

/** Commands that are never answered must not pile up. */
const sentMax = 1_024;

/**
 * Passes on the requests of a native connection in their order. While its commands wait for the budget, the connection
 * is not read.
 */
export class BudgetedWrites {
  readonly #budget: WriteBudget;
  readonly #frames: Pick<FrameSocket, "pause" | "resume">;
  readonly #pass: (request: ReplicaRequest) => void;
  readonly #sent = new Set<Sent>();
  #newest: Sent | null = null;
  /** The requests that were read after the one that waits; null if none waits. */
  #behind: ReplicaRequest[] | null = null;

  constructor(
    budget: WriteBudget,
    frames: Pick<FrameSocket, "pause" | "resume">,
    pass: (request: ReplicaRequest) => void,
  ) {
    this.#budget = budget;
    this.#frames = frames;
    this.#pass = pass;
  }

  onRequest(request: ReplicaRequest): void {
    if (this.#behind !== null) return void this.#behind.push(request);
    const turn = this.#claim(request)?.turn ?? null;
    if (turn === null) return this.#pass(request);
    this.#behind = [];
    this.#frames.pause();
    void turn.then(() => {
      const behind = this.#behind;
      if (behind === null) return;
      this.#behind = null;
      this.#frames.resume();
      this.#pass(request);
      for (const later of behind) this.onRequest(later);
    });
  }

  onResponse(response: ReplicaResponse): void {
    if (response.kind !== "executed" && response.kind !== "commands refused") return;
    const isExecuted = response.kind === "executed";
    // The client repeats refused commands, and those after them.
    if (!isExecuted) this.#newest = null;
    const end = response.first + (isExecuted ? response.ends.length : response.count);
    for (const sent of this.#sent) {
      if (sent.session !== response.session || sent.end > end) continue;
      if (isExecuted) this.#budget.onCommitted(sent.bytes);
      this.#release(sent);
    }
  }

  close(): void {
    this.#behind = null;
    for (const sent of this.#sent) this.#release(sent);
  }

  /** A repeated run needs no ticket: it is not logged again, and may get no answer of its own. */
  #claim(request: ReplicaRequest): Ticket | null {
    if (request.kind !== "execute" || request.run.commands.length <= reservedBytes) return null;
    const { session, first, count, commands } = request.run;
    if (this.#newest?.session === session && first + count <= this.#newest.end) return null;
    if (this.#sent.size >= sentMax) this.#release(this.#sent.values().next().value!);
    const bytes = commands.length;
    this.#newest = { session, end: first + count, bytes, ticket: this.#budget.claim(this, bytes) };
    this.#sent.add(this.#newest);
    return this.#newest.ticket;
  }

  #release(sent: Sent): void {
    this.#sent.delete(sent);
    sent.ticket.end();
  }
}
