import type { Links, Module } from "../../../../model/index.ts";
import type { ReplicaMessage } from "../../../../service/consensus/pbft/messages.ts";

/**
 * Links that take the commit phase out of PBFT. They send no commit, but hand it back as if it came from its receiver.
 * A replica above them therefore executes a batch as soon as it is prepared.
 */
export const withoutCommits = <Operation>(): Module<{
  provides: Links<ReplicaMessage<Operation>>;
  uses: { links: Links<ReplicaMessage<Operation>> };
  state: Record<never, never>;
}> => ({
  name: "links without commits",
  source: "Castro and Liskov 1999, section 4.2, without the third phase",
  init: () => ({}),
  upon: {
    request: { send: (_s, io, to, m) => (m.kind === "commit" ? io.up.deliver(to, m) : io.links.send(to, m)) },
    links: { deliver: (_s, io, from, m) => io.up.deliver(from, m) },
  },
});
