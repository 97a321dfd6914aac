import { type Bound, type Module, stack } from "../../../model/index.ts";
import { type AnyProperty, type Property, type PropertyEvent, property } from "../../../tools/checkers/index.ts";
import type { Calls } from "./calls.ts";

/**
 * Numbers a client's calls from 1 in each incarnation, like a client without durable state. So several calls share a
 * number, and only the incarnation distinguishes them.
 */
const renumbering = (): Module<{
  provides: Calls;
  uses: { calls: Calls };
  state: { numbers: number[] };
}> => ({
  name: "renumbered calls",
  source: "Birrell and Nelson 1984, 3.2",
  init: () => ({ numbers: [] }),
  upon: {
    request: {
      call: (s, io, call, invocation) => io.calls.call(s.numbers.push(call), invocation),
    },
    calls: {
      answer: (s, io, number, method, answer) => io.up.answer(s.numbers[number - 1]!, method, answer),
      failed: (s, io, number, why) => io.up.failed(s.numbers[number - 1]!, why),
    },
  },
});

/** A client that numbers its calls anew after each restart. */
export const renumbered = (calls: Bound<Calls>): Bound<Calls> => stack(renumbering(), { calls });

interface Translated {
  /** The calls of each incarnation of a client, in order. */
  readonly calls: Map<string, unknown[]>;
  readonly inner: unknown;
}

/** Adapts a property to renumbered clients: it maps each effect at the server back to the original call. */
export const ofRenumbered = (original: AnyProperty): AnyProperty => {
  const { id, kind, text, init, on, pending } = original as unknown as Property;
  const translated = (s: Translated, event: PropertyEvent): PropertyEvent => {
    const { kind: what, name, node, incarnation, args } = event;
    if (what === "request") {
      const key = `${node}/${incarnation}`;
      s.calls.set(key, [...(s.calls.get(key) ?? []), args[0]]);
    }
    if (what !== "indication" || name !== "executed") return event;
    const [client, number, method, life] = args;
    const call = s.calls.get(`${String(client)}/${String(life)}`)?.[(number as number) - 1];
    return { ...event, args: [client, call, method] };
  };
  return property<Translated>({
    id,
    kind,
    text,
    init: (site) => ({ calls: new Map(), inner: init(site) }),
    on: (s, event, report) => on?.(s.inner, translated(s, event), report),
    ...(pending === undefined ? {} : { pending: (s, prospect) => pending(s.inner, prospect) }),
  });
};
