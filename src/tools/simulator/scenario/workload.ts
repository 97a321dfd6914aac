import { type Choices, editDistance, type NodeId } from "../../../model/index.ts";
import type { Call, Draw, Script } from "./scenario.ts";

/** Creates a `Draw` whose decisions are named `concern/name` and counted separately for each name and `which`. */
export const drawFrom = (choices: Choices, concern = "workload", which = 0): Draw => {
  const counts = new Map<string, number>();
  const next = (name: string): number => {
    const count = counts.get(name) ?? 0;
    counts.set(name, count + 1);
    return count;
  };
  const below = (name: string, alternatives: number): number =>
    alternatives <= 1 ? 0 : choices.below(`${concern}/${name}`, which, next(name), alternatives);
  return {
    below,
    between: (name, from, to) => from + below(name, to - from + 1),
    chance: (name, probability) => choices.chance(`${concern}/${name}`, which, next(name), probability),
    pick: (name, from) => from[below(name, from.length)]!,
    pause: below,
  };
};

/** Maximum edit distance at which a name counts as a misspelling of another. */
const misspellingDistanceMax = 2;

/** A client's progress through its script. */
export interface ClientState {
  readonly number: number;
  readonly node: NodeId;
  readonly script: Script;
  /** For each call, its index before the shrinker omitted others. */
  readonly origins: readonly number[];
  /** Index of the next call. */
  next: number;
  /** The indications that complete the outstanding call; null if no call is outstanding. */
  waits: readonly string[] | null;
  over: boolean;
}

/**
 * Removes the omitted calls. Their delays are added to the next remaining call, which keeps roughly its original time.
 */
const withoutOmitted = (calls: readonly Call[], isOmitted: (at: number) => boolean): readonly Call[] => {
  const left: Call[] = [];
  let waitedMs = 0;
  for (const [at, call] of calls.entries()) {
    waitedMs += call.afterMs ?? 0;
    if (isOmitted(at)) continue;
    left.push(waitedMs === (call.afterMs ?? 0) ? call : { ...call, afterMs: waitedMs });
    waitedMs = 0;
  }
  return left;
};

/** The clients of a run. Each works through its script, with at most one outstanding call. */
export class Workload {
  readonly #clients: ClientState[];
  readonly #seenIndications = new Set<string>();

  constructor(scripts: readonly Script[], choices: Choices) {
    this.#clients = scripts.map((script, number) => {
      // Only the shrinker omits calls; a seed never does.
      const omitted = script.calls.map((_, at) => choices.forced("omit-call", number, at) !== 0);
      return {
        number,
        node: script.node,
        script: { ...script, calls: withoutOmitted(script.calls, (at) => omitted[at]!) },
        origins: omitted.flatMap((isOmitted, at) => (isOmitted ? [] : [at])),
        next: 0,
        waits: null,
        over: script.calls.length === 0,
      };
    });
  }

  get scripts(): readonly ClientState[] {
    return this.#clients;
  }

  /** Whether every client has finished. */
  get done(): boolean {
    return this.#clients.every(({ over }) => over);
  }

  /** A client's next call; undefined if it has finished or is waiting for a response. */
  peek(client: ClientState): Call | undefined {
    return client.over || client.waits !== null ? undefined : client.script.calls[client.next];
  }

  /** Advances a client past its next call and returns that call. */
  made(client: ClientState): Call {
    const call = client.script.calls[client.next++]!;
    client.waits = call.until ?? null;
    if (client.waits === null && client.next >= client.script.calls.length) client.over = true;
    return call;
  }

  /** Completes the calls that wait for this indication at this node, and returns their clients. */
  answered(node: NodeId, name: string): readonly ClientState[] {
    this.#seenIndications.add(name);
    return this.#clients.filter((client) => {
      if (client.node !== node || client.waits === null || !client.waits.includes(name)) return false;
      client.waits = null;
      if (client.next >= client.script.calls.length) client.over = true;
      return true;
    });
  }

  /**
   * Returns an error message if a name in a call's `until` looks misspelt. That is the case if the indication never
   * occurred, while another with a similar name did occur and no call waits for it. Only a run can detect this, because
   * indications are declared only as types.
   */
  findMisspelling(): string | undefined {
    const awaited = new Set(this.#clients.flatMap(({ script }) => script.calls.flatMap(({ until = [] }) => until)));
    for (const { waits, script, next } of this.#clients) {
      if (waits === null || waits.some((name) => this.#seenIndications.has(name))) continue;
      const near = [...this.#seenIndications].some(
        (name) => !awaited.has(name) && waits.some((wanted) => editDistance(name, wanted) <= misspellingDistanceMax),
      );
      if (near)
        return `the call ${script.calls[next - 1]!.request} waits until ${JSON.stringify(waits)}, but no process emits that; the indications seen are ${[...this.#seenIndications].sort().join(", ")}`;
    }
    return undefined;
  }

  /** Ends the clients of a node that has failed permanently. */
  abandoned(node: NodeId): void {
    for (const client of this.#clients) if (client.node === node) client.over = true;
  }

  /** Aborts the outstanding calls at a crashed node. Only clients with `resumes` continue after the recovery. */
  crashed(node: NodeId): void {
    for (const client of this.#clients) {
      if (client.node !== node) continue;
      client.waits = null;
      if (client.script.resumes !== true || client.next >= client.script.calls.length) client.over = true;
    }
  }
}
