import type { Module, Port } from "../../../model/index.ts";
import type { Calls, Failure } from "./calls.ts";
import type { Methods } from "./service.ts";

/**
 * The client's interface of a service, derived from the service's type. Each method becomes a request with a call
 * number and the arguments, and an indication of the same name with the number and the answer. Unlike a local call, a
 * remote call has a third outcome: `failed`.
 */
export interface Stub<S extends Methods<S>> extends Port {
  /** One request per method: a call number chosen by the caller, then the arguments. */
  readonly requests: { readonly [M in keyof S]: (call: number, ...args: Parameters<S[M]>) => void };
  /** One indication per method with its answer, and `failed` for calls without an answer. */
  readonly indications: { readonly [M in keyof S]: (call: number, answer: ReturnType<S[M]>) => void } & {
    /** No answer arrived. The call may have been executed nevertheless. */
    readonly failed: (call: number, why: Failure) => void;
  };
}

/**
 * Drops trailing `undefined` arguments. A handler gets a fixed number of arguments, even if the caller passed fewer.
 */
const withoutMissing = (args: readonly unknown[]): readonly unknown[] =>
  args.slice(0, args.findLastIndex((arg) => arg !== undefined) + 1);

/**
 * The typed stub of a service, over calls of any semantics. The method names are passed as data, because types don't
 * exist at run time. An unknown name is a compile error.
 *
 * Source: Birrell and Nelson 1984, Implementing Remote Procedure Calls, section 2.1 (there a generator writes it).
 */
export const stub = <S extends Methods<S>>(
  ...methods: readonly (keyof S & string)[]
): Module<{
  provides: Stub<S>;
  uses: { calls: Calls };
  state: Record<never, never>;
}> => {
  type Handler = (s: object, io: { readonly calls: Calls["requests"] }, call: number, ...args: unknown[]) => void;
  type Answers = { readonly [method: string]: (call: number, answer: unknown) => void };
  const request: { [method: string]: Handler } = {};
  for (const method of methods)
    request[method] = (_s, io, call, ...args) => io.calls.call(call, { method, args: withoutMissing(args) });
  const rules = {
    name: "stub",
    source: "Birrell and Nelson 1984, 2.1",
    init: () => ({}),
    upon: {
      request,
      calls: {
        answer(_s: object, io: { readonly up: Answers }, call: number, method: string, answer: unknown) {
          io.up[method]!(call, answer);
        },
        failed(_s: object, io: { readonly up: Stub<S>["indications"] }, call: number, why: Failure) {
          io.up.failed(call, why);
        },
      },
    },
  };
  // The compiler can't infer the type of a table built in a loop. The mapped types above describe it.
  return rules as unknown as Module<{ provides: Stub<S>; uses: { calls: Calls }; state: Record<never, never> }>;
};
