import type { NodeId } from "../../model/index.ts";
import { type AnyProperty, property } from "../../tools/checkers/index.ts";

/** `responses` maps each request to the indication that completes it. A process has one request pending at a time. */
export const oneResponse = (id: string, responses: { readonly [request: string]: string }): AnyProperty =>
  property<{ readonly expected: Map<NodeId, string> }>({
    id,
    name: "One response",
    kind: "safety",
    text: "A process responds only to its pending request, and only once.",
    init: () => ({ expected: new Map() }),
    on({ expected }, { kind, node, name, event }, report) {
      if (kind === "request" && Object.hasOwn(responses, name)) expected.set(node, responses[name]!);
      else if (kind === "crash") expected.delete(node);
      else if (kind === "indication") {
        report.premise();
        if (expected.get(node) !== name)
          report.violated(`process ${node} indicates ${name}, but no request is waiting for that`, event);
        expected.delete(node);
      }
    },
  });
