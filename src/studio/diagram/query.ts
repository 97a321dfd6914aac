import type { Scene } from "../../tools/trace/scene/scene.ts";
import { nameIn } from "../../tools/trace/view/event-text.ts";
import type { Entry } from "./entries.ts";

type Test = (entry: Entry) => boolean;

const comparisonOf = (field: string, relation: string, bound: number): Test => {
  const pattern = new RegExp(`\\b${field}:? (-?[\\d.]+)`, "i");
  return ({ text }) => {
    const value = Number(pattern.exec(text)?.[1]);
    return !Number.isNaN(value) && relation.includes(value < bound ? "<" : value > bound ? ">" : "=");
  };
};

const testOf = ({ messages, processes, labels }: Scene, word: string): Test => {
  const [, field, relation, bound] = /^(\w+)([<>]=?|=)(-?[\d.]+)$/.exec(word) ?? [];
  if (field !== undefined) return comparisonOf(field, relation!, Number(bound));
  const [, key, value] = /^(from|to|type):(.+)$/.exec(word) ?? [];
  if (key === undefined) return ({ text }) => text.toLowerCase().includes(word);
  const textOf = (row: number): string =>
    key === "from" || key === "to" ? processes[messages[key][row]!]! : nameIn(labels[messages.label[row]!]!);
  return ({ message }) => message !== null && textOf(message).toLowerCase() === value;
};

/** The test for a query such as `type:AppendEntries term>=4 from:s1 !dropped`. All of its words must apply. */
export const matcherOf = (scene: Scene, query: string): Test => {
  const words = query.toLowerCase().match(/\S+/g) ?? [];
  const tests = words.map((word) => ({ test: testOf(scene, word.replace(/^!/, "")), wanted: !word.startsWith("!") }));
  return (entry) => tests.every(({ test, wanted }) => test(entry) === wanted);
};
