import { type Links, type Module, network, type Port, stack } from "quorate";

export const exercise = "greeting";

interface Greeting extends Port {
  readonly requests: { readonly greet: () => void };
  readonly indications: { readonly greeted: (by: number) => void };
}

const greeter: Module<{
  provides: Greeting;
  uses: { links: Links<"hello"> };
  state: object;
  timers: { retry: [] };
}> = {
  name: "greeter",
  source: "my solution",
  init: () => ({}),
  upon: {
    request: { greet: (_s, io) => io.timers.retry.set(1) },
    links: { deliver: (_s, io, from) => io.up.greeted(from) },
    timer: {
      retry(_s, io) {
        for (const to of io.nodes) io.links.send(to, "hello");
      },
    },
  },
};

export const protocol = stack(greeter, { links: network() });
