export const task: string = `Servers keep a replicated log of commands. Messages are lost, duplicated and
reordered. Any server may crash and restart, and a minority may stay down.
Implement figure 2 of the Raft paper (Ongaro and Ousterhout 2014, In Search of
an Understandable Consensus Algorithm), without snapshots or membership changes.

Export a stack as \`protocol\`. Every server runs it. The number of servers
varies: read it from \`io.nodes\`.

- Request \`submit(command)\`: a leader appends the text to its log. Any other
  server ignores it.
- Indication \`elected(term)\`: this server has just become the leader.
- Indication \`apply(command)\`: the next committed command, at every server.
  After a restart, apply the log from its beginning again. Don't indicate
  entries that you add yourself, such as a no-op.

The exercise runs a client above your stack at each server. Diagrams show its
\`execute\`, \`request\` and \`done\`. It submits a request to all servers, and
retries until its own server applies it. Most attempts get a new command:
\`a1x@2.3\` is the request \`a1x\`, as the third command that the client at server 2
submits. A command may be any string. If the same one is submitted again, append
it again: deduplication is the job of the service above.

The rules:

1. A server that sees a higher term adopts it, clears its vote and becomes a
   follower. A message of a lower term changes nothing.
2. After an election timeout, a server increments its term, votes for itself and
   requests votes. With the votes of a majority it becomes the leader.
3. A server votes once per term, and only for a candidate whose log is at least
   as up to date as its own: compare the last terms, and then the lengths.
4. The leader sends entries with the index and term of the entry before them. A
   follower that lacks that entry refuses, and the leader tries an earlier one.
5. A follower truncates its log only where an entry conflicts with a new one. It
   commits up to the leader's commit index, but not beyond the entries that the
   message confirms.
6. The leader commits an entry of its own term once a majority has it. Entries
   of earlier terms are committed only with such an entry. It counts only what
   followers have confirmed in this term.
7. The leader also sends heartbeats while it has no new entries. So no server
   starts an election as long as nothing fails.

Hints:

- Keep the term, the vote and the log in \`io.disk\`. A message leaves only after
  the earlier writes of its server are durable, so write first and then send.
- Use an election timeout of 150 to 300 ms, and a heartbeat every 50 ms. Other
  values work too: the tests time your elections, and stretch their faults to
  them. Keep the timeout between 50 ms and 5 s, and vary it among the servers.
- A reply may arrive twice or late. Let it say which index it confirms.
- Begin with rules 1 to 3 and 7, and an empty log. That passes the tests
  \`election\` and \`leader-fails\`.`;

export const starter: string = `import { type Bound, type Links, type Log, type Module, network, type Port, stack } from "quorate";

export const exercise = "raft";

/** The interface that is graded. Don't change it. */
interface ReplicatedLog extends Port {
  readonly requests: { readonly submit: (command: string) => void };
  readonly indications: {
    readonly elected: (term: number) => void;
    readonly apply: (command: string) => void;
  };
}

interface Entry {
  readonly term: number;
  readonly command: string;
}

/** What your servers send to each other. Add what you need. */
type Message = { readonly kind: "RequestVote"; readonly term: number };

const raft: Module<{
  provides: ReplicatedLog;
  uses: { links: Links<Message> };
  state: { role: "follower" | "candidate" | "leader" };
  disk: { term: number; log: Log<Entry> };
  timers: { election: []; heartbeat: [] };
}> = {
  name: "Raft",
  source: "my solution",
  // A record has value and set(…). A log has append(entry), at(index), cutFrom(index)
  // and end, the index after its last entry. Its first index is 0.
  disk: { term: 0, log: "log" },
  // The state is created anew after a crash.
  init: () => ({ role: "follower" }),
  // Runs at the first start and after each crash.
  start(_s, io) {
    io.timers.election.set({ from: 150, to: 300 });
  },
  upon: {
    request: {
      submit(s, io, command) {
        if (s.role === "leader") io.note("to do: append", command);
      },
    },
    links: {
      deliver(_s, io, from, message) {
        // io.up.elected(term) and io.up.apply(command) are the indications.
        io.note("to do: receive", from, message);
      },
    },
    timer: {
      // A timer fires once. Setting it again replaces it, and cancel() stops it.
      election(_s, io) {
        // io.nodes lists all servers, including io.self. io.links.send(to, message) sends to one.
        io.note("to do: start an election");
      },
      heartbeat(_s, io) {
        io.note("to do: send heartbeats");
      },
    },
  },
};

export const protocol: Bound<ReplicatedLog> = stack(raft, { links: network() });
`;
