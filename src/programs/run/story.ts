import { promptReplyPath, storyPath, type Trace, type TraceEvent } from "../../model/index.ts";
import { storyFactsOf } from "../../tools/simulator/engine/black-box.ts";

const isTold = ({ kind, path }: TraceEvent): boolean => path === storyPath || kind === "fault" || kind === "pause";

const isResponseTo = (request: TraceEvent, reply: TraceEvent): boolean =>
  storyFactsOf(reply).isResponse === true && storyFactsOf(reply).request === request.name;

/** Marks each HTTP response that directly follows its request, with at most the server's own remarks between them. */
const withPromptReplies = (events: readonly TraceEvent[]): readonly TraceEvent[] => {
  const steps = events.filter(({ kind }) => kind !== "note");
  const replies = new Set(
    steps.flatMap((request, at) => {
      const [send, reply] = [steps[at + 1], steps[at + 2]];
      const answers = request.kind === "deliver" && reply?.kind === "deliver" && reply.cause === send?.id;
      return answers && reply.node === request.peer && isResponseTo(request, reply) ? [send, reply] : [];
    }),
  );
  return events.map((event) => (replies.has(event) ? { ...event, path: promptReplyPath } : event));
};

/** Keeps of a run what the hosts have told, and the faults. Segments and timers are left out. */
export const storyOf = ({ header, events }: Trace): Trace => ({
  header,
  events: withPromptReplies(events.filter(isTold)),
});
