import { contentText } from "../checkers/formats/key-names.ts";
import { Draws } from "./draws.ts";
import { exactText, type Fields } from "./exact-json.ts";

export const serviceNames: readonly string[] = ["lin-kv", "seq-kv", "lww-kv", "lin-tso"];

/** The characters of all keys and values that the services may hold. */
export const storedLengthMax: number = 128 * 1024 * 1024;
/** An estimate of what a key costs besides its text. */
const keyOverhead = 128;
/** How many states of `seq-kv` a request can see. */
const statesKept = 32;

export interface ServiceAnswer {
  readonly body: Fields;
  /** Present if the answer is stale: the key's value in the newest state. */
  readonly newest?: string;
}

/** The reply to a request, and the value that it stores. Values are canonical JSON. */
interface Effect {
  readonly body: Fields;
  readonly stored?: string;
}

const error = (code: number, text: string): Effect => ({ body: { type: "error", code, text } });
const unsupported = ({ type }: Fields): Effect => error(10, `the request type ${contentText(type)} is not supported`);
const written = (text: string): string => exactText(JSON.parse(text));

const effectOf = (request: Fields, value: string | undefined, mayCreate = true): Effect => {
  const { type } = request;
  if (type === "write") return { body: { type: "write_ok" }, stored: contentText(request["value"]) };
  if (type !== "read" && type !== "cas") return unsupported(request);
  const creates = type === "cas" && mayCreate && request["create_if_not_exists"] === true;
  if (value === undefined && !creates) return error(20, "key does not exist");
  if (type === "read") return { body: { type: "read_ok", value: JSON.parse(value!) } };
  const from = contentText(request["from"]);
  if (value === undefined || value === from) return { body: { type: "cas_ok" }, stored: contentText(request["to"]) };
  return error(22, `current value ${written(value)} is not ${written(from)}`);
};

/** What a write to `seq-kv` replaced. */
interface Overwritten {
  readonly key: string;
  readonly before: string | undefined;
}

/** The four services that nodes address by name. */
export class Services {
  readonly #draws: Draws;
  readonly #linearizable = new Map<string, string>();
  /**
   * The two replicas of `lww-kv`. As in Maelstrom, they never exchange their writes, since solutions were tested
   * against that.
   */
  readonly #replicas = [new Map<string, string>(), new Map<string, string>()];
  readonly #sequential = new Map<string, string>();
  /** The latest writes to `seq-kv`, oldest first. Undoing them gives the earlier states. */
  readonly #overwritten: Overwritten[] = [];
  readonly #positions = new Map<string, number>();
  #version = 0;
  #timestamp = 0;
  storedLength = 0;
  staleAnswers = 0;

  constructor(seed: number) {
    this.#draws = new Draws(seed, "services");
  }

  answer(service: string, caller: string, request: Fields): ServiceAnswer {
    if (service === "lin-tso")
      return request["type"] === "ts" ? { body: { type: "ts_ok", ts: this.#timestamp++ } } : unsupported(request);
    const key = contentText(request["key"]);
    if (service === "seq-kv") return this.#answerSequentially(caller, key, request);
    const store = service === "lin-kv" ? this.#linearizable : this.#replicas[this.#draws.below(2)]!;
    const { body, stored } = effectOf(request, store.get(key), service === "lin-kv");
    if (stored !== undefined) this.#store(store, key, stored);
    return { body };
  }

  #store(store: Map<string, string>, key: string, value: string): void {
    this.storedLength += value.length - (store.get(key)?.length ?? -key.length - keyOverhead);
    store.set(key, value);
  }

  /**
   * Answers a request to `seq-kv`. It may be answered from a past state, unless it would change that state. A caller
   * never sees an older state than it has seen before.
   */
  #answerSequentially(caller: string, key: string, request: Fields): ServiceAnswer {
    const behindMax = Math.min(this.#version - (this.#positions.get(caller) ?? 0), this.#overwritten.length);
    const behind = this.#draws.below(behindMax + 1);
    const newest = this.#sequential.get(key);
    const undone = this.#overwritten.slice(this.#overwritten.length - behind).find((write) => write.key === key);
    const past = undone === undefined ? newest : undone.before;
    const early = effectOf(request, past);
    if (early.stored === undefined || early.stored === past) {
      this.#positions.set(caller, this.#version - behind);
      if (past === newest) return { body: early.body };
      this.staleAnswers++;
      return { body: early.body, newest: written(newest!) };
    }
    const { body, stored } = effectOf(request, newest);
    if (stored !== undefined) {
      this.#store(this.#sequential, key, stored);
      this.#version++;
      this.#overwritten.push({ key, before: newest });
      if (this.#overwritten.length === statesKept) this.#overwritten.shift();
    }
    this.#positions.set(caller, this.#version);
    return { body };
  }
}
