export const task: string = `Several processes propose values, and all must decide the same one. Messages are
lost, duplicated and delayed. Any process may crash and restart, and a minority
may stay down. Implement single-decree Paxos (Lamport 2001, Paxos Made Simple).

Export a stack as \`protocol\`. Every process runs it, as proposer, acceptor and
learner. The number of processes varies: read it from \`io.nodes\`.

- Request \`propose(value)\`: propose a text. Some processes never propose.
- Indication \`decide(value)\`: the value that was chosen.

Answer every \`propose\` with \`decide\`. A process gets its next proposal, with
another value, only after that answer or after a restart. If it knows the
decision by then, indicate it again at once. You may also indicate the decision
without a proposal.

The algorithm:

1. A proposer picks a ballot number that no proposer has used, and sends
   \`prepare\` to all.
2. An acceptor that has promised no higher ballot promises this one. Its reply
   has the last proposal that it accepted, if any.
3. With promises from a majority, the proposer sends \`accept\`. The value is that
   of the highest ballot in the replies, or its own if they have none.
4. An acceptor accepts unless it has promised a higher ballot. A value is chosen
   once a majority has accepted it in the same ballot.

Hints:

- Only \`io.disk\` survives a crash. A message leaves only after the earlier
  writes of its process are durable, so write first and then send.
- A reply may arrive twice, or belong to an earlier ballot.
- Retry with a higher ballot after a random time, so that two proposers stop
  interrupting each other. Once the network is timely, a message or a disk write
  takes at most 10 ms: \`set({ from: 100, to: 200 })\` works well. Wait at least
  as long as both phases take.`;

export const starter: string = `import { type Bound, type Links, type Module, network, type Port, stack } from "quorate";

export const exercise = "paxos";

/** The interface that is graded. Don't change it. */
interface Consensus extends Port {
  readonly requests: { readonly propose: (value: string) => void };
  readonly indications: { readonly decide: (value: string) => void };
}

/** What your processes send to each other. Add what you need. */
type Message = { readonly kind: "prepare"; readonly ballot: number };

const paxos: Module<{
  provides: Consensus;
  uses: { links: Links<Message> };
  state: { proposal: string | null };
  disk: { promised: number };
  timers: { retry: [] };
}> = {
  name: "Paxos",
  source: "my solution",
  // Read a record with io.disk.promised.value, and write it with io.disk.promised.set(…).
  disk: { promised: 0 },
  // The state is created anew after a crash.
  init: () => ({ proposal: null }),
  upon: {
    request: {
      propose(s, io, value) {
        // io.nodes lists all processes, including io.self. io.links.send(to, message) sends to one.
        s.proposal = value;
        io.note("to do: propose", value);
      },
    },
    links: {
      deliver(_s, io, from, message) {
        // io.up.decide(value) indicates the decision.
        io.note("to do: receive", from, message);
      },
    },
    timer: {
      // Runs once after io.timers.retry.set({ from: 100, to: 200 }), unless you cancel it.
      retry(_s, io) {
        io.note("to do: retry");
      },
    },
  },
};

export const protocol: Bound<Consensus> = stack(paxos, { links: network() });
`;
