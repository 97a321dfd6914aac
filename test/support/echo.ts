import type { Links, Module, Port } from "../../src/model/index.ts";

/** A port with one request and one indication, both with text. */
export interface Echo extends Port {
  readonly requests: { readonly say: (text: string) => void };
  readonly indications: { readonly said: (text: string) => void };
}

/** Sends requested text to process 1, and indicates received text. */
export const echo = (): Module<{ provides: Echo; uses: { links: Links<string> }; state: Record<never, never> }> => ({
  name: "echo",
  source: "a test",
  init: () => ({}),
  upon: {
    request: { say: (_s, io, text) => io.links.send(1, text) },
    links: { deliver: (_s, io, _from, text) => io.up.said(text) },
  },
});
