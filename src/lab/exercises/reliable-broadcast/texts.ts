export const task: string = `A process broadcasts a message, and may crash while it sends the copies. Make
sure that either every correct process delivers the message, or none does. Any
number of processes may crash, and there is no failure detector.

Export a stack as \`protocol\`. Every process runs it.

- Request \`broadcast(message)\`: send a text to all processes, including this
  one. No process broadcasts the same text twice.
- Indication \`deliver(origin, message)\`: \`origin\` is the process that broadcast
  the message, not the one that relayed it.

The links lose a message only if its sender or its receiver crashes. They don't
keep the order.`;

export const starter: string = `import { type Bound, type Links, type Module, type NodeId, network, type Port, stack } from "quorate";

export const exercise = "reliable-broadcast";

/** The interface that is graded. Don't change it. */
interface Broadcast extends Port {
  readonly requests: { readonly broadcast: (message: string) => void };
  readonly indications: { readonly deliver: (origin: NodeId, message: string) => void };
}

/** What your processes send to each other. */
type Message = { readonly kind: "data"; readonly text: string };

const reliableBroadcast: Module<{
  provides: Broadcast;
  uses: { links: Links<Message> };
  state: Record<never, never>;
}> = {
  name: "reliable broadcast",
  source: "my solution",
  init: () => ({}),
  upon: {
    request: {
      broadcast(_s, io, text) {
        // io.nodes lists all processes, and io.links.send(to, message) sends to one.
        io.note("to do: broadcast", text);
      },
    },
    links: {
      deliver(_s, io, from, message) {
        // io.up.deliver(origin, text) delivers a message.
        io.note("to do: receive", from, message);
      },
    },
  },
};

export const protocol: Bound<Broadcast> = stack(reliableBroadcast, { links: network() });
`;
