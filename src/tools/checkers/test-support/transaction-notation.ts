import type { ListAppendTransaction, RegisterTransaction, Transaction } from "../transactions/transaction.ts";

/*
 * A compact notation for transactions:
 * - `x+1` appends 1 to x, and `x=1` writes it.
 * - `x?` reads the initial value, `x?1,2` a list and `x?1` a register. `x??` is a read with an unknown result.
 * - A leading `!` means aborted, and a leading `~` indeterminate.
 * - `@3` sets the process, and `4-6` the times of invocation and response. By default each transaction has its own
 * process, and all overlap.
 */

const valuesOf = (text: string): number[] => text.split(",").map(Number);

const parsed = <Operation>(
  text: string,
  at: number,
  operationOf: (key: string, sign: string, values: string) => Operation,
): Transaction<Operation> => {
  const words = text.replace(/^[!~]/, "").split(" ");
  const operations: Operation[] = [];
  let process = at;
  let invokedAt = 0;
  let returnedAt = 1000;
  for (const word of words) {
    const operation = /^([a-z])([+=?])(.*)$/.exec(word);
    const times = /^(\d+)-(\d+)$/.exec(word);
    if (operation !== null) operations.push(operationOf(operation[1]!, operation[2]!, operation[3]!));
    else if (times !== null) {
      invokedAt = Number(times[1]);
      returnedAt = Number(times[2]);
    } else process = Number(word.slice(1));
  }
  const status = text.startsWith("!") ? "fail" : text.startsWith("~") ? "info" : "ok";
  return { process, operations, invokedAt, status, ...(status === "info" ? {} : { returnedAt }) };
};

/** Parses list-append transactions. */
export const lists = (...texts: readonly string[]): ListAppendTransaction[] =>
  texts.map((text, at) =>
    parsed(text, at, (key, sign, values) => {
      if (sign === "+") return { kind: "append", key, value: Number(values) };
      if (values === "?") return { kind: "read", key };
      return { kind: "read", key, value: values === "" ? [] : valuesOf(values) };
    }),
  );

/** Parses register transactions. */
export const registers = (...texts: readonly string[]): RegisterTransaction[] =>
  texts.map((text, at) =>
    parsed(text, at, (key, sign, values) => {
      if (sign === "=") return { kind: "write", key, value: Number(values) };
      if (values === "?") return { kind: "read", key };
      return { kind: "read", key, value: values === "" ? null : Number(values) };
    }),
  );
