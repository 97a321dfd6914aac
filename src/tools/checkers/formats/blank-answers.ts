/*
 * A record may have its answer in one field, and a blank (zero, null or empty) in another field that can also hold
 * answers. The blank field may simply be unused, as in a Go struct. But it may also be the real answer, because a read
 * of lost data returns exactly such values. The only clues are the field's name and how other calls use the field.
 */

import { equalContent } from "../content-equality.ts";
import { isFilled } from "./completions.ts";
import type { Rival } from "./doubts.ts";
import { isQuery } from "./function-names.ts";
import type { HistoryEvent } from "./history-event.ts";
import { ignoreOption } from "./ignored-fields.ts";
import { type Fields, isMap, type Vocabulary } from "./record-fields.ts";

/** A call that was answered. `answer` is the value that was read from its record. */
export interface AnsweredCall {
  readonly event: HistoryEvent;
  readonly name: string;
  readonly argument: unknown;
  readonly answer: unknown;
}

interface Blank {
  readonly event: { rival?: Rival };
  readonly result: unknown;
}

/** How the calls of one function use one field. */
interface Usage {
  holdsAnswers: boolean;
  /**
   * True if the field's name suggests that it holds the answer (it is a synonym of `output`), but some query leaves it
   * blank and has its answer in another field.
   */
  isNamedAnswer: boolean;
  readonly blanks: Blank[];
}

/** Collects the blank fields that differ from the answer of their record. */
export class BlankAnswers {
  readonly #usages = new Map<string, Map<string, Usage>>();

  /** Records one call. Returns the names of its blank fields, which are not used for its answer. */
  add(fields: Fields, vocabulary: Vocabulary, { event, name, argument, answer }: AnsweredCall): readonly string[] {
    const names: string[] = [];
    if (event.type !== "ok" || answer === undefined) return names;
    for (const field in fields) {
      const kind = vocabulary.fieldOf(field);
      if (kind !== "output" && kind !== "value") continue;
      const held = fields[field];
      if (kind === "value" && !isQuery(name) && equalContent(held, argument)) continue;
      if (equalContent(held, answer)) {
        if (isFilled(held)) this.#usageOf(name, field).holdsAnswers = true;
      } else if (!isFilled(held)) {
        names.push(field);
        if (event.isAbsent === true) continue;
        const usage = this.#usageOf(name, field);
        usage.blanks.push({ event, result: held });
        usage.isNamedAnswer ||= kind === "output" && isQuery(name) && isFilled(answer) && !isMap(held);
      }
    }
    return names;
  }

  /**
   * For each field that may hold answers, marks its blanks as alternative answers (`Rival`) of their calls. Call this
   * after all files are read.
   */
  markRivals(): void {
    for (const [field, usage] of [...this.#usages.values()].flatMap((usages) => [...usages])) {
      if (!usage.holdsAnswers && !usage.isNamedAnswer) continue;
      const role = usage.holdsAnswers ? "holds the answer of other calls" : "names an answer";
      const cause = `"${field}" ${role}, but here it is zero or empty and another field differs`;
      const remedy = `ignore the field that is not the answer, such as with ${ignoreOption(field)}`;
      for (const { event, result } of usage.blanks) event.rival ??= { cause, remedy, result };
    }
  }

  #usageOf(name: string, field: string): Usage {
    const usages = this.#usages.getOrInsertComputed(name, () => new Map());
    return usages.getOrInsertComputed(field, () => ({ holdsAnswers: false, isNamedAnswer: false, blanks: [] }));
  }
}
