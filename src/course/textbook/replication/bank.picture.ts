import type { NodeId, TraceEvent } from "../../../model/index.ts";
import type { EventLabel, LessonProperty, Picture } from "../../../tools/lesson-engine/index.ts";
import type { Sequenced } from "../broadcast/ordered/fifo-broadcast.ts";
import type { Ordered, Submitted } from "../broadcast/ordered/sequencer-broadcast.ts";
import type { Relayed } from "../broadcast/reliable/eager-reliable-broadcast.ts";
import type { AccountCommand } from "./account.setup.ts";
import { accountViews, commandLabel, dollarsText, numberedLabel } from "./bank.views.ts";

export const deposit: AccountCommand = { kind: "deposit", dollars: 500 };
export const interest: AccountCommand = { kind: "interest", percent: 10 };

export const sameOrder: LessonProperty = {
  id: "RSM1",
  name: "All replicas apply the commands in the same order",
  violated: "Two branches applied the commands in different orders.",
  holds: "All branches applied the commands in the same order.",
};

type Message = Submitted<AccountCommand> | Relayed<Sequenced<AccountCommand> | Ordered<AccountCommand>>;

/** In the playground, broadcasts are not forwarded, so they lack the envelope that names their origin. */
const sentOf = ({ node, data }: TraceEvent): Message => {
  const isBare = "place" in Object(data) || ("sequence" in Object(data) && !("origin" in Object(data)));
  return (isBare ? { origin: node, message: data } : data) as Message;
};

const labelOf = (sent: Message): ReturnType<typeof commandLabel> => {
  if (!("origin" in sent)) return commandLabel(sent.message);
  return "place" in sent.message ? numberedLabel(sent.message) : commandLabel(sent.message.message);
};

const arrivalLabel = (sent: Message, effects: readonly TraceEvent[]): EventLabel => {
  const { tone } = labelOf(sent);
  if (!("origin" in sent)) {
    const numbered = sentOf(effects.find(({ kind }) => kind === "send")!) as Relayed<Ordered<AccountCommand>>;
    return { text: `number it #${numbered.message.place + 1}`, tone };
  }
  const applied = effects.filter(({ kind, name }) => kind === "answer" && name === "applied");
  const results = applied.map(({ data }) => data as [AccountCommand, number]);
  if (results.length === 0) return { text: "hold back", tone };
  const commands = results.map(([command]) => commandLabel(command).text);
  return { text: `apply ${commands.join(", ")}`, detail: `= ${dollarsText(results.at(-1)![1])}`, tone };
};

const eventLabel = (
  event: TraceEvent,
  before: readonly TraceEvent[],
  after: readonly TraceEvent[],
): EventLabel | null => {
  const { kind, id, cause, data } = event;
  if (kind === "call") {
    const [command] = data as [AccountCommand];
    return { text: command.kind, tone: commandLabel(command).tone };
  }
  if (kind !== "deliver") return null;
  const sent = sentOf(before.findLast((send) => send.id === cause)!);
  return arrivalLabel(
    sent,
    after.filter((one) => one.cause === id),
  );
};

/** Branches of a bank, each with a replica of one account. `nodes` are their processes from left to right. */
const branchesPicture = (lanes: readonly string[], nodes: readonly NodeId[]): Picture => ({
  lanes,
  legend:
    "+$500 is a deposit, and +10% is interest. Receivers forward each message, in case its sender crashes. Those copies are not drawn.",
  message: (send) => {
    const [{ node, peer }, sent] = [send, sentOf(send)];
    if ("origin" in sent && sent.origin !== node) return null;
    return { ...labelOf(sent), from: nodes.indexOf(node!), to: nodes.indexOf(peer!) };
  },
  event: (event, before, after) => {
    const label = eventLabel(event, before, after);
    return label && { ...label, lane: nodes.indexOf(event.node!) };
  },
  views: (snapshot) =>
    accountViews({
      ...snapshot,
      names: lanes,
      events: snapshot.events.map((event) => ({ ...event, node: nodes.indexOf(event.node ?? -1) })),
      state: (lane, module) => snapshot.state(nodes[lane]!, module),
    }),
});

export const twoBranchesPicture: Picture = branchesPicture(["Paris", "Rome"], [0, 1]);

export const threeBranchesPicture: Picture = branchesPicture(["Paris", "London", "Rome"], [1, 0, 2]);

/**
 * The sequencer has the middle lane, so that its broadcasts cross no other lane. Its own results are not labelled,
 * because the labels would cover those broadcasts.
 */
export const sequencerPicture: Picture = {
  ...threeBranchesPicture,
  legend: `${threeBranchesPicture.legend} London applies the commands too: see its balance.`,
  event: (event, before, after) =>
    event.node === 0 && event.peer === 0 ? null : threeBranchesPicture.event!(event, before, after),
  role: (lane) => (lane === 1 ? { text: "sequencer", tone: "amber" } : null),
};
