import { type AnyBound, type Bound, type Port, stack } from "../../model/index.ts";
import { NodeHost, type NodeHostOptions } from "./index.ts";

// Type tests: a host's requests and indications are inferred from its stack. This file is compiled, never run.

interface Tally extends Port {
  readonly requests: { readonly add: (text: string) => void };
  readonly indications: { readonly added: (text: string, count: number) => void };
}

declare const tally: Bound<Tally>;
declare const unknownStack: AnyBound;
declare const rest: Omit<NodeHostOptions, "stack" | "on" | "onIndication">;

const host: NodeHost<Tally> = await NodeHost.start({
  ...rest,
  stack: tally,
  on: {
    added(text, count) {
      text.toUpperCase();
      count.toFixed();
      // @ts-expect-error a count is not a string
      count.toUpperCase();
    },
  },
});

host.requests.add("text");
// @ts-expect-error the request takes a text
host.requests.add(1);
// @ts-expect-error there is no such request
host.requests.subtract("text");

// @ts-expect-error there is no such indication
await NodeHost.start({ ...rest, stack: tally, on: { removed: () => undefined } });

// A program may use `NodeHost` without a type argument.
const any: NodeHost = host;
const byName: NodeHost = await NodeHost.start({
  ...rest,
  stack: unknownStack,
  onIndication: (name, args) => void [name, args],
});
byName.request("add", "text");
export const used: readonly unknown[] = [any, stack];
