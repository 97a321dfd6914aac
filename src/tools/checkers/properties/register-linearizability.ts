import { type CasRegisterInput, type CasRegisterOutput, casRegister } from "../specifications/cas-register.ts";
import { type RegisterInput, register } from "../specifications/register.ts";
import { linearizable } from "./linearizability-properties.ts";
import type { AnyProperty } from "./property.ts";

const inputOf = (name: string, args: readonly unknown[]): CasRegisterInput<unknown> | undefined => {
  if (name === "read") return { kind: "read" };
  if (name === "write") return { kind: "write", value: args[0] };
  return name === "cas" ? { kind: "cas", expected: args[0], value: args[1] } : undefined;
};

/**
 * Linearizability of a read/write register that reads null before the first write. The textbook calls this property
 * atomicity (NNAR2).
 */
export const linearizableRegister = (id = "LIN"): AnyProperty =>
  linearizable<unknown, RegisterInput<unknown>, unknown>(id, register<unknown>(null), {
    input: (name, args) => (name === "cas" ? undefined : (inputOf(name, args) as RegisterInput<unknown> | undefined)),
    output: (name, args) =>
      name === "readReturn" ? { output: args[0] } : name === "writeReturn" ? { output: undefined } : undefined,
  });

/** Linearizability of a register with compare-and-set (LIN): Herlihy 1991. */
export const linearizableCasRegister = (id = "LIN"): AnyProperty =>
  linearizable<unknown, CasRegisterInput<unknown>, CasRegisterOutput<unknown>>(id, casRegister<unknown>(null), {
    input: inputOf,
    output: (name, args) =>
      name === "readReturn" || name === "casReturn"
        ? { output: args[0] as CasRegisterOutput<unknown> }
        : name === "writeReturn"
          ? { output: undefined }
          : undefined,
  });
