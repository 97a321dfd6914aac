import { afterEach, expect, it, vi } from "vitest";
import { talking } from "../../../../test/support/talk.ts";
import { property } from "../../checkers/index.ts";
import { prepare } from "./prepare.ts";

const model = { network: "reliable", nodes: "crash-stop", timing: "asynchronous" } as const;
const check = (): null => null;
const prepareWith = (fields: object, setup: object = {}) =>
  prepare(talking(model, [], setup, [property({ id: "M", kind: "safety", text: "", init: () => ({}), ...fields })]));
const spyOnWarnings = () => vi.spyOn(process, "emitWarning").mockImplementation(() => undefined);

afterEach(() => void vi.restoreAllMocks());

it.each([
  [{ kind: "liveness", on: check, pendng: check }, 'property M has no field "pendng"; write "pending"'],
  [{ onn: check, end: check }, 'write "on"'],
  [{ on: check, edn: check }, 'write "end"'],
  [{ on: check, Inspect: check }, 'write "inspect"'],
  [{ on: check, prot: "links" }, 'write "port"'],
  [{ kind: "liveness", pending: check, lastng: true }, 'write "lasting"'],
  [{ kind: "liveness", on: check, waiting: check }, '"waiting" is never called; name it pending'],
  [{ kind: "livenes", pending: check }, 'must be "safety" or "liveness"'],
  [{ kind: undefined, pending: check }, 'must be "safety" or "liveness"'],
  [{ onEvent: check }, '"onEvent" is never called'],
])("refuses a property with %o", (fields, text) => {
  expect(() => prepareWith(fields)).toThrow(text);
});

it.each([
  [{ on: check, send: check }, "send"],
  [{ inspect: check, ok: check }, "ok"],
  [{ on: check, sending: check }, "sending"],
  [{ on: check, inspects: "the log" }, "inspects"],
  [{ on: check, onn: check }, "onn"],
])("only warns of the custom field in %o", (fields, name) => {
  const warnings = spyOnWarnings();
  prepareWith(fields);
  expect(warnings.mock.calls[0]![0]).toContain(`property M: the unknown option "${name}"`);
});

it("accepts a liveness property that reports a missed deadline itself", () => {
  expect(prepareWith({ kind: "liveness", on: check }).setup.properties).toHaveLength(1);
});

it("says where `views` belongs if the setup returns it", () => {
  const warnings = spyOnWarnings();
  prepareWith({}, { views: () => [] });
  expect(warnings.mock.calls[0]![0]).toContain('"views" is ignored. Move it into scenario({ … }), beside `setup`.');
});
