export const task: string = `One transaction has changed data at several participants. Either all of them
commit it, or all abort it, although messages are lost and processes crash and
restart.

Export two stacks. Process 0 runs \`coordinator\`. All other processes in
\`io.nodes\` run \`participant\`.

- Request \`commit()\`, at the coordinator: try to commit the transaction.
- Request \`vote("yes" | "no")\`, at a participant: whether it is able to commit.
  The vote may come before or after the coordinator's first message.
- Indication \`decide("commit" | "abort")\`, at every process: the outcome.
- Indication \`gaveUp()\`, at any process: it has waited too long. Indicate this
  before a timeout makes you abort.

Answer every request with \`decide\`. A process gets its next request only after
that answer, or after a restart. If it knows the outcome by then, indicate it
again at once. You may also indicate the outcome without a request.

After a restart, a participant may get another vote than before: the crash may
have destroyed its work. If it has already sent a yes, that promise still holds.

Hints:

- Only \`io.disk\` survives a crash. A message or an indication leaves only after
  the earlier writes of its process are durable, so write first and then send.
- Retransmit with a timer, about every 100 ms.
- The coordinator must not wait forever for a vote. Without faults, all first
  requests come within 20 ms, and a message or a disk write takes at most 10 ms.
  A timeout between 200 and 500 ms works well. One below 100 ms may abort
  without a reason, which fails. Keep it below 20 s.
- A participant that has sent a yes is in doubt. It may block while the
  coordinator is down, but it must learn the outcome afterwards.`;

export const starter: string = `import { type Bound, type Links, type Module, network, type Port, stack } from "quorate";

export const exercise = "two-phase-commit";

type Vote = "yes" | "no";
type Outcome = "commit" | "abort";

interface Indications {
  readonly decide: (outcome: Outcome) => void;
  readonly gaveUp: () => void;
}

/** The interfaces that are graded. Don't change them. */
interface Coordinator extends Port {
  readonly requests: { readonly commit: () => void };
  readonly indications: Indications;
}
interface Participant extends Port {
  readonly requests: { readonly vote: (vote: Vote) => void };
  readonly indications: Indications;
}

/** What your processes send to each other. Add what you need. */
type Message = { readonly kind: "prepare" } | { readonly kind: "vote"; readonly vote: Vote };

const coordinating: Module<{
  provides: Coordinator;
  uses: { links: Links<Message> };
  state: Record<never, never>;
  disk: { outcome: Outcome | null };
  timers: { retry: [] };
}> = {
  name: "coordinator",
  source: "my solution",
  // Read a record with io.disk.outcome.value, and write it with io.disk.outcome.set(…).
  disk: { outcome: null },
  // The state is created anew after a crash.
  init: () => ({}),
  upon: {
    request: {
      commit(_s, io) {
        // io.links.send(to, message) sends, and io.up.decide(outcome) answers.
        io.note("to do: commit");
      },
    },
    links: {
      deliver(_s, io, from, message) {
        io.note("to do: receive", from, message);
      },
    },
    timer: {
      // Runs once, 100 ms after io.timers.retry.set(100).
      retry(_s, io) {
        io.note("to do: retry");
      },
    },
  },
};

const participating: Module<{
  provides: Participant;
  uses: { links: Links<Message> };
  state: Record<never, never>;
}> = {
  name: "participant",
  source: "my solution",
  init: () => ({}),
  upon: {
    request: {
      vote(_s, io, vote) {
        io.note("to do: vote", vote);
      },
    },
    links: {
      deliver(_s, io, from, message) {
        io.note("to do: receive", from, message);
      },
    },
  },
};

export const coordinator: Bound<Coordinator> = stack(coordinating, { links: network() });
export const participant: Bound<Participant> = stack(participating, { links: network() });
`;
