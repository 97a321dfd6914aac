import { expect, it } from "vitest";
import { permits } from "./permits.ts";

const spans = [{ from: "a", end: "c" }];
const users = {
  reader: { readable: spans, writable: [] },
  writer: { readable: [], writable: spans },
  both: { readable: spans, writable: spans },
  operator: { readable: [], writable: [], isOperator: true },
};
const transaction = { kind: "transaction", compare: [], success: [], failure: [] };

it.each([
  [{ kind: "range", key: "a", end: "c" }, "reader both"],
  [{ kind: "range", key: "a", end: "d" }, ""],
  [{ kind: "range", key: "a", end: "\0" }, ""],
  [{ kind: "range", key: "c" }, ""],
  [{ kind: "changes", keys: { key: "a" } }, "reader both"],
  [{ kind: "put", key: "a" }, "writer both"],
  [{ kind: "put", key: "a", previous: true }, "both"],
  [{ kind: "put", key: "a", ignoreValue: true }, "both"],
  [{ kind: "delete", key: "a", end: "c" }, "writer both"],
  [{ kind: "delete", key: "a", end: "d" }, ""],
  [{ kind: "delete", key: "a", previous: true }, "both"],
  [{ ...transaction, compare: [{ key: "a" }] }, "reader both"],
  [{ ...transaction, success: [{ kind: "put", key: "a" }] }, "writer both"],
  [{ ...transaction, failure: [{ kind: "range", key: "a" }] }, "reader both"],
  [{ kind: "compact" }, "operator"],
  [{ kind: "hash" }, "operator"],
  [{ kind: "unknown" }, ""],
])("permits %j to [%s]", (request, expected) => {
  const permitted = Object.entries(users).filter(([, rights]) => permits(request, rights as never, null as never));
  expect(permitted.map(([name]) => name).join(" ")).toBe(expected);
});
