/**
 * The type of a service: an object type whose members are methods, each from at most three plain arguments to one plain
 * answer. It is all that client and server share. Stub and skeleton types are derived from it.
 */
export type Methods<S> = { readonly [M in keyof S]: (...args: never) => unknown };

/** A method call, as sent over the network. */
export interface Invocation {
  readonly method: string;
  readonly args: readonly unknown[];
}

/** The effect of a method: the new state and the answer. */
export interface Outcome<State, Answer> {
  readonly state: State;
  readonly answer: Answer;
}

/**
 * A service as a deterministic state machine over plain data. Methods don't mutate the state but return the next one,
 * so that a server can replay them from its log.
 */
export interface Implementation<S extends Methods<S>, State> {
  /** The initial state. */
  init(): State;
  /** Deterministic: replaying a log must give the same states and answers. */
  readonly methods: {
    readonly [M in keyof S]: (state: State, ...args: Parameters<S[M]>) => Outcome<State, ReturnType<S[M]>>;
  };
}

/** The untyped form of a service that servers execute, with methods by name. */
export interface ServiceMachine<State> {
  /** The initial state. */
  init(): State;
  /** Undefined if the service has no such method: the caller has another version, or the message is forged. */
  apply(state: State, invocation: Invocation): Outcome<State, unknown> | undefined;
}

/** Prepares an implementation for a server. Only its own methods can be called, not inherited ones. */
export const serviceMachine = <S extends Methods<S>, State>(
  implementation: Implementation<S, State>,
): ServiceMachine<State> => {
  type Method = (state: State, ...args: readonly unknown[]) => Outcome<State, unknown>;
  const methods = new Map(Object.entries(implementation.methods as unknown as { readonly [name: string]: Method }));
  return {
    init: () => implementation.init(),
    apply: (state, { method, args }) => methods.get(method)?.(state, ...args),
  };
};
