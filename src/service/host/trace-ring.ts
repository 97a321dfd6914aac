import {
  type NodeId,
  type TraceEvent,
  type TraceHeader,
  type TraceKind,
  traceFormat,
  traceVersion,
} from "../../model/index.ts";

/**
 * A ring buffer of the latest events of a node, stored in columns to avoid garbage. It holds no message bodies and no
 * user data. Ids keep increasing when old events are overwritten.
 */
export class TraceRing {
  readonly #size: number;
  readonly #kinds: TraceKind[];
  readonly #paths: string[];
  readonly #names: string[];
  readonly #monotonic: Float64Array;
  readonly #wall: Float64Array;
  readonly #causes: Float64Array;
  readonly #peers: Float64Array;
  #next = 0;

  constructor(size: number) {
    this.#size = size;
    this.#kinds = new Array<TraceKind>(size).fill("note");
    this.#paths = new Array<string>(size).fill("");
    this.#names = new Array<string>(size).fill("");
    this.#monotonic = new Float64Array(size);
    this.#wall = new Float64Array(size);
    this.#causes = new Float64Array(size);
    this.#peers = new Float64Array(size);
  }

  /** Adds an event and returns its id. Overwrites the oldest one. A cause or peer of -1 means none. */
  add(
    kind: TraceKind,
    monotonic: number,
    wall: number,
    cause: number,
    peer: number,
    path: string,
    name: string,
  ): number {
    const id = this.#next++;
    if (this.#size === 0) return id;
    const at = id % this.#size;
    this.#kinds[at] = kind;
    this.#paths[at] = path;
    this.#names[at] = name;
    this.#monotonic[at] = monotonic;
    this.#wall[at] = wall;
    this.#causes[at] = cause;
    this.#peers[at] = peer;
    return id;
  }

  /** The stored events, oldest first. A cause that was overwritten is omitted. */
  events(node: NodeId, incarnation: number): TraceEvent[] {
    const first = Math.max(0, this.#next - this.#size);
    return Array.from({ length: this.#next - first }, (_, count) =>
      this.#event(first + count, first, node, incarnation),
    );
  }

  #event(id: number, first: number, node: NodeId, incarnation: number): TraceEvent {
    const at = id % this.#size;
    const cause = this.#causes[at]!;
    const peer = this.#peers[at]!;
    return {
      id,
      kind: this.#kinds[at]!,
      node,
      incarnation,
      at: this.#monotonic[at]!,
      monotonic: this.#monotonic[at]!,
      wall: this.#wall[at]!,
      ...(cause >= first ? { cause } : {}),
      ...(peer >= 0 ? { peer } : {}),
      ...(this.#paths[at] === "" ? {} : { path: this.#paths[at] }),
      ...(this.#names[at] === "" ? {} : { name: this.#names[at] }),
    };
  }
}

/** The header for the trace of a running node. */
export const traceHeaderOf = (cluster: string, members: Iterable<NodeId>): TraceHeader => ({
  format: traceFormat,
  version: traceVersion,
  scenario: `cluster ${cluster}`,
  model: { network: "fair-loss", nodes: "crash-recovery", timing: "eventually-synchronous" },
  parameters: {},
  seed: 0,
  code: "node host",
  nodes: [...new Set(members)].sort((one, other) => one - other).map((id) => ({ id, name: `member ${id}` })),
});
