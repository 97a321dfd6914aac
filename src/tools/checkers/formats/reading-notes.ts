import { counted } from "../../../model/text/numbers.ts";
import { equalContent } from "../content-equality.ts";
import { isZero, readsIn } from "./completions.ts";
import { isQuery } from "./function-names.ts";
import type { RecordedOperation } from "./recorded-operation.ts";

/** Collects notes on calls. Each note is reported once per function, with the number of calls that it applies to. */
export class CallNotes {
  readonly #counts = new Map<string, Map<string, number>>();

  add({ name = "txn" }: RecordedOperation, remark: string): void {
    const counts = this.#counts.get(name) ?? new Map<string, number>();
    this.#counts.set(name, counts.set(remark, (counts.get(remark) ?? 0) + 1));
  }

  get sentences(): readonly string[] {
    return [...this.#counts].flatMap(([name, counts]) =>
      [...counts].map(([remark, count]) => `${counted(count, "call")} of ${name}: ${remark}`),
    );
  }
}

const mixedKeysNote = (operations: readonly RecordedOperation[]): readonly string[] => {
  const keys = new Set(operations.map(({ key }) => key));
  const mixed = [...keys].find((key) => typeof key === "number" && keys.has(`${key}`));
  return mixed === undefined ? [] : [`the number ${mixed} and the text "${mixed}" are different keys`];
};

/** Says where a value was assumed or left out, or where a record can be read in two ways. */
export const readingNotes = (operations: readonly RecordedOperation[]): readonly string[] => {
  const notes = new CallNotes();
  for (const operation of operations) {
    const { name = "txn", outcome, argument, result, doubt, rival, hasNoResult, isAbsent } = operation;
    if (argument === null && operation.isIncrement === true)
      notes.add(operation, "it has no argument, so a counter adds 1");
    if (rival !== undefined) notes.add(operation, rival.cause);
    if (doubt !== undefined) notes.add(operation, doubt.cause);
    else if (outcome === "ok") {
      if (hasNoResult === true && isAbsent !== true && isQuery(name))
        notes.add(operation, "the answer has no value, and is read as null");
    } else if (outcome !== "refused" && result !== null && result !== "" && !equalContent(result, argument)) {
      notes.add(operation, "the call did not succeed, so the value of its completion is not checked");
    } else if (name === "txn" && readsIn(argument).some(([, , value]) => !isZero(value))) {
      notes.add(operation, "the call did not succeed, so the values of its reads are not checked");
    }
  }
  return [...notes.sentences, ...mixedKeysNote(operations)];
};
