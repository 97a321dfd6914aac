/*
 * Names the steps of hosts, so that faults can reach the rare ones. A step is named after its *effect*: the host has got
 * or sent some words, or has changed a file. Its occasion is the arrival of those words, or the first moment afterwards.
 */
import { Buffer } from "node:buffer";
import type { NodeId } from "../../model/index.ts";
import type { Connection } from "../network/connection.ts";
import type { Trigger } from "./fault-plan.ts";

/** The steps of one host that have the same effect. */
export interface StepKind {
  readonly key: string;
  readonly trigger: Trigger;
  readonly node: NodeId;
  readonly count: number;
}

const bytesReadMax = 64;
const wordsMax = 3;
/** Names with random words would otherwise fill the memory. */
const kindsMax = 4_096;

/** Leaves out ids, numbers and binary data. */
const wordsOf = (text: string): string => (text.match(/\b[A-Za-z]{3,}\b/g) ?? []).slice(0, wordsMax).join(" ");

/** The steps that don't recur from run to run, such as those with random words, are one kind for each host. */
export const otherKeyOf = ({ trigger, node }: Pick<StepKind, "trigger" | "node">): string => `${trigger} ${node}`;

/** The kinds of step in one run. */
export class Steps {
  readonly kinds: Map<string, StepKind> = new Map();
  /** The keys of the kinds that recur. Undefined while they are being learnt. */
  readonly #recurring: ReadonlySet<string> | undefined;
  /** By host: its effect since its last moment. */
  readonly #effects: (string | undefined)[] = [];
  /** By end of a connection: the words of its latest write. */
  readonly #writes = new Map<number, string>();

  constructor(recurring: ReadonlySet<string> | undefined) {
    this.#recurring = recurring;
  }

  wrote(node: NodeId, { key, side }: Connection, { buffer, byteOffset, length }: Uint8Array): void {
    const own = wordsOf(Buffer.from(buffer, byteOffset, length).toString("latin1", 0, bytesReadMax));
    // Replies look alike, so each is named after its request too.
    const words = side === 0 ? own : `${this.#writes.get(key ^ 1)}: ${own}`;
    this.#writes.set(key, words);
    this.#effects[node] = `sent ${words}`;
  }

  /** Returns the effect of data that is about to arrive. */
  arrives(node: NodeId, { key }: Connection): string {
    const effect = `got ${this.#writes.get(key ^ 1)}`;
    this.#effects[node] = effect;
    return effect;
  }

  /** Returns the effect that precedes a moment. `change` names the change of a file that follows it. */
  passMoment(node: NodeId, change: string | undefined): string | undefined {
    const effect = this.#effects[node];
    this.#effects[node] = change && wordsOf(change);
    return effect;
  }

  /** Counts a step, and returns its kind. */
  count(trigger: Trigger, node: NodeId, effect: string): StepKind {
    const own = `${trigger} ${node} ${effect}`;
    const key = this.#recurring?.has(own) === false ? otherKeyOf({ trigger, node }) : own;
    const count = (this.kinds.get(key)?.count ?? 0) + 1;
    const kind = { key, trigger, node, count };
    if (count > 1 || this.kinds.size < kindsMax) this.kinds.set(key, kind);
    return kind;
  }
}
