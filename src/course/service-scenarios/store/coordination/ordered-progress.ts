import type { EventId } from "../../../../model/index.ts";
import type { ServiceMessage } from "../../../../service/replication/service-messages.ts";
import type { StoreAnswer, StoreQuery, StoreResult } from "../../../../service/store/index.ts";
import { type AnyProperty, at, property } from "../../../../tools/checkers/index.ts";

/** For each followed query of a client, the last progress report that covered it. */
type Feed = Map<number, { readonly position: number; readonly event: EventId } | null>;

/**
 * A replica reports progress only after the events up to that revision. The property checks the messages that replicas
 * send, so it finds a violation even if the client would drop the late event.
 */
export const orderedProgress = (id: string): AnyProperty =>
  at(
    "replica",
    property<Map<string, Feed>>({
      id,
      name: "Ordered progress",
      kind: "safety",
      text: "A replica never reports progress to a revision before it has sent the watch's events of that revision.",
      init: () => new Map(),
      on(feeds, { name, node, incarnation, args, event }, report) {
        const key = `${node} ${incarnation} ${args[0]}`;
        if (name === "left") feeds.delete(key);
        if (name !== "reply" && name !== "receive") return;
        const message = args[1] as ServiceMessage<StoreAnswer, StoreQuery, StoreResult>;
        const feed: Feed = feeds.getOrInsertComputed(key, () => new Map());
        // Forget a query when it ends, because a retry may start it again from its first revision.
        if (message.kind === "unfollow") for (const call of message.ids) feed.delete(call);
        if (message.kind === "unfollowed") feed.delete(message.id);
        if (message.kind === "progress")
          for (const call of feed.keys())
            if (!message.behind.includes(call)) feed.set(call, { position: message.position, event });
        if (message.kind !== "pushed") return;
        message.ids.forEach((call, place) => {
          const result = message.results[place]!;
          const last = feed.getOrInsert(call, null);
          const [first] = result.kind === "changes" ? result.events : [];
          if (last === null || first === undefined) return;
          report.premise();
          if (first.revision <= last.position)
            report.violated(
              `an event of revision ${first.revision} follows progress to revision ${last.position}`,
              last.event,
              event,
            );
        });
      },
    }),
  );
