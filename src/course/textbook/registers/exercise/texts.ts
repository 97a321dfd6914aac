export const task: string = `Build a register that every process can read and write. It must behave like a
single variable: each operation appears to take effect at one moment between its
request and its response. Operations must complete as long as a majority of the
processes is up. There is no failure detector.

Export a stack as \`protocol\`. Every process runs it, and has at most one
operation pending.

- Request \`write(value)\`, completed by the indication \`writeReturn()\`. Values
  are texts, and several processes may write at the same time.
- Request \`read()\`, completed by the indication \`readReturn(value)\`. The value
  is \`null\` before the first write.

Once a read has returned a value, no later read may return an older one, even if
the write is still pending or its process has crashed.`;

export const starter: string = `import { type Bound, type Links, type Module, network, type Port, stack } from "quorate";

export const exercise = "atomic-register";

/** The interface that is graded. Don't change it. */
interface Register extends Port {
  readonly requests: { readonly read: () => void; readonly write: (value: string) => void };
  readonly indications: { readonly readReturn: (value: string | null) => void; readonly writeReturn: () => void };
}

/** What your processes send to each other. */
type Message = { readonly kind: "store"; readonly value: string };

const atomicRegister: Module<{
  provides: Register;
  uses: { links: Links<Message> };
  state: { value: string | null };
}> = {
  name: "atomic register",
  source: "my solution",
  init: () => ({ value: null }),
  upon: {
    // To do: only this process knows the value.
    request: {
      write(s, io, value) {
        // io.nodes lists all processes, and io.links.send(to, message) sends to one.
        s.value = value;
        io.up.writeReturn();
      },
      read(s, io) {
        io.up.readReturn(s.value);
      },
    },
    links: {
      deliver(_s, io, from, message) {
        io.note("to do: receive", from, message);
      },
    },
  },
};

export const protocol: Bound<Register> = stack(atomicRegister, { links: network() });
`;
