import { AssertionError, assert } from "../assert.ts";
import { editDistance } from "../text/edit-distance.ts";
import type { NodeId, Site } from "./ids.ts";
import type { Channel, Links, Many, Module, Port, Ports, Spec } from "./module.ts";

/**
 * A stack of modules that offers the port `P`. It is a description, from which hosts create instances. Covariant in its
 * requests and contravariant in its indications, so that a layer which ignores an indication of the layer below doesn't
 * compile.
 */
export interface Bound<P extends Port> {
  readonly provides?: P | undefined;
  /** Never set. Tells the compiler which indications a user must handle. */
  readonly hears?: ((all: P["indications"]) => void) | undefined;
}

/** Any stack, whatever port it offers. */
export interface AnyBound {
  readonly provides?: Port | undefined;
  /** Never set. Every stack is assignable. */
  readonly hears?: ((all: never) => void) | undefined;
}

type Handler = (s: object, io: object, ...args: readonly unknown[]) => void;

/** A module without its types, as used by the runtime. */
export interface ErasedModule {
  readonly name: string;
  readonly source: string;
  readonly marks?: readonly string[];
  readonly disk?: { readonly [name: string]: unknown };
  /** The records that survive damage to the disk. */
  readonly keptTwice?: readonly string[];
  /** The volatile state at boot, newly created at each call. */
  init(site: Site): object;
  start?: Handler;
  joined?: Handler;
  settled?: Handler;
  /** Whether it has nothing to send, so that `settled` isn't needed. */
  idle?(s: object, io: object): boolean;
  whenever?: Handler;
  /**
   * The names of the requests to forward to a family member. The member's indications are forwarded up. Only `byKey`
   * sets this.
   */
  readonly passesOn?: readonly string[];
  readonly upon: { readonly [table: string]: { readonly [name: string]: Handler } };
}

/** The actual content of a `Bound`. Only the runtime uses it. */
export type Blueprint =
  | { readonly kind: "module"; readonly module: ErasedModule; readonly below: { readonly [port: string]: Blueprint } }
  /**
   * A network port that receives on `channel` and sends on `sends`, or on `channel` too if `sends` is null. If
   * `channel` is null, the channel is named after the port's path in the stack.
   */
  | { readonly kind: "network"; readonly channel: string | null; readonly sends: string | null }
  | { readonly kind: "many"; readonly template: Blueprint }
  | { readonly kind: "shared"; readonly one: Blueprint }
  | { readonly kind: "among"; readonly members: readonly NodeId[] | "renumbered"; readonly one: Blueprint };

/** The description inside a stack. */
export const blueprintOf = (bound: AnyBound): Blueprint => {
  assert("kind" in bound, "not a stack: create one with stack(), network(), many(), shared() or among()");
  return bound as AnyBound & Blueprint;
};

const blueprintsOf = (below: { readonly [port: string]: AnyBound }): { readonly [port: string]: Blueprint } =>
  Object.fromEntries(Object.entries(below).map(([port, bound]) => [port, blueprintOf(bound)]));

/** Handler tables that belong to no port. */
const ownTables = ["request", "timer", "durable"];

/**
 * Throws if a module has handlers for a port that it doesn't use. The compiler reports this too, but the `quorate`
 * command loads a user's file without checking its types.
 */
const checkTables = ({ name, upon }: ErasedModule, ports: readonly string[]): void => {
  const known = [...ownTables, ...ports];
  const unknown = Object.keys(upon).find((table) => !known.includes(table));
  if (unknown === undefined) return;
  const near = known.find((table) => editDistance(table, unknown) <= 2);
  const hint = near === undefined ? "" : ` Did you mean "${near}"?`;
  throw new AssertionError(
    `the module ${name} has handlers for "${unknown}", which is not one of its ports: upon accepts ${known.join(", ")}.${hint}`,
  );
};

/**
 * Combines a module with the stacks for its ports. A wrong binding (another abstraction, a missing or misspelt port,
 * another message type, an unhandled indication) is a compile error.
 */
export const stack = <P extends Port, U extends Ports>(
  module: {
    readonly name: string;
    readonly port?: P | undefined;
    readonly needs?: U | undefined;
  },
  below: { readonly [K in keyof U]: Bound<U[K]> },
): Bound<P> => {
  const erased = module as unknown as ErasedModule;
  checkTables(erased, Object.keys(below));
  const description: Blueprint = {
    kind: "module",
    module: erased,
    below: blueprintsOf(below as { readonly [port: string]: AnyBound }),
  };
  return description as Bound<P>;
};

/**
 * The network itself: the raw links of the system model. By default, its channel is named after its path in the stack.
 * An explicit name connects processes with different stacks (a client and a server).
 */
export const network = <Message>(channel?: string): Bound<Links<Message>> =>
  ({ kind: "network", channel: channel ?? null, sends: null }) satisfies Blueprint as Bound<Links<Message>>;

/** The two ends of a channel, each for the module of one role. */
export interface Ends<Question, Reply> {
  readonly caller: Bound<Channel<Question, Reply>>;
  readonly callee: Bound<Channel<Reply, Question>>;
}

/**
 * A network channel between two roles (proposer and acceptor, client and server): messages of a caller arrive at the
 * callee in the other process, and vice versa. So each role can be a separate module, whether they run in one process
 * or in two. With plain links, a module would have to forward messages meant for the other role.
 */
export const channel = <Question, Reply>(name: string): Ends<Question, Reply> => {
  const end = (hears: string, sends: string): Blueprint => ({ kind: "network", channel: hears, sends });
  const toCaller = `${name}/caller`;
  const toCallee = `${name}/callee`;
  return {
    caller: end(toCaller, toCallee) as Bound<Channel<Question, Reply>>,
    callee: end(toCallee, toCaller) as Bound<Channel<Reply, Question>>,
  };
};

/**
 * A family of instances of one stack, identified by a number. A member is created by its first request, its first
 * message, or its record on disk at boot.
 */
export const many = <P extends Port>(template: Bound<P>): Bound<Many<P>> =>
  ({ kind: "many", template: blueprintOf(template as AnyBound) }) satisfies Blueprint as unknown as Bound<Many<P>>;

/**
 * Shares one instance per process among all modules that use this stack, such as one failure detector for ten consensus
 * slots. Every indication goes to all users. So the module should announce facts, and not deliver messages that are
 * meant for one user. To route such messages, use a separate module as a demultiplexer.
 */
export const shared = <P extends Port>(one: Bound<P>): Bound<P> =>
  ({ kind: "shared", one: blueprintOf(one as AnyBound) }) satisfies Blueprint as Bound<P>;

/** The same stack, with `io.nodes` restricted to these processes: for example servers without their clients. */
export const among = <P extends Port>(members: readonly NodeId[], one: Bound<P>): Bound<P> =>
  ({ kind: "among", members, one: blueprintOf(one as AnyBound) }) satisfies Blueprint as Bound<P>;

/**
 * The same stack, in which the processes of `io.nodes` have the ids 0, 1, 2 and so on. Use it to run a protocol that
 * indexes arrays by id in a group such as processes 4, 5 and 6. Its links reach only that group. Ids in messages,
 * requests, indications and signatures are not translated.
 */
export const renumbered = <P extends Port>(one: Bound<P>): Bound<P> =>
  ({ kind: "among", members: "renumbered", one: blueprintOf(one as AnyBound) }) satisfies Blueprint as Bound<P>;

/** A module without its types, for wrappers that work on any module. */
export const erase = <S extends Spec>(module: Module<S>): ErasedModule => module as unknown as ErasedModule;

/** Restores the types of a module after a wrapper changed its tables. */
export const typed = <S extends Spec>(module: ErasedModule): Module<S> => module as unknown as Module<S>;
