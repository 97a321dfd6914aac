import { promptReplyPath, storyPath, type Trace, type TraceEvent } from "../../model/index.ts";
import { storyFactsOf, storyMarks } from "../../tools/trace/view/story-facts.ts";
import { joinPieces } from "./join-pieces.ts";
import { joinStatements, promptMsMax } from "./join-statements.ts";
import { logLineText } from "./log-line.ts";

const isTold = ({ kind, path }: TraceEvent): boolean => path === storyPath || kind === "fault" || kind === "pause";

/** Whether two events are the starts of a request and of its response, and neither is marked as unfinished. */
const isResponseTo = (request: TraceEvent, reply: TraceEvent): boolean => {
  const asked = storyFactsOf(request);
  const answered = storyFactsOf(reply);
  const isStart = ({ name = "" }: TraceEvent): boolean => name.startsWith(asked.request!);
  return answered.isResponse === true && answered.request === asked.head && isStart(request) && isStart(reply);
};

/** The kernel closes the connections of a process that ends. The row of that end says enough. */
const withoutLastCloses = (events: readonly TraceEvent[]): readonly TraceEvent[] => {
  const ends = new Set(events.flatMap(({ kind, node, at }) => (kind === "crash" ? `${node} ${at}` : [])));
  return events.filter((event) => storyFactsOf(event).isClose !== true || !ends.has(`${event.node} ${event.at}`));
};

const withLogMessage = (event: TraceEvent): TraceEvent =>
  event.kind === "note" && event.name?.startsWith(`${storyMarks.output}{`)
    ? { ...event, name: storyMarks.output + logLineText(event.name.slice(storyMarks.output.length)) }
    : event;

/** Marks each HTTP response that directly follows its request, with at most the server's own remarks between them. */
const withPromptReplies = (events: readonly TraceEvent[]): readonly TraceEvent[] => {
  const steps = events.filter((event) => event.kind !== "note" || storyFactsOf(event).isClose);
  const replies = new Set(
    steps.flatMap((request, at) => {
      const send = steps[at + 1];
      const reply = steps[at + 2];
      const answers = request.kind === "deliver" && reply?.kind === "deliver" && reply.cause === send?.id;
      const isPrompt = answers && reply.at - request.at <= promptMsMax;
      return isPrompt && reply.node === request.peer && isResponseTo(request, reply) ? [send, reply] : [];
    }),
  );
  return events.map((event) => (replies.has(event) ? { ...event, path: promptReplyPath } : event));
};

/** Keeps of a run what the hosts have told, and the faults. Segments and timers are left out. */
export const storyOf = ({ header, events }: Trace): Trace => ({
  header,
  events: withPromptReplies(joinStatements(joinPieces(withoutLastCloses(events.filter(isTold).map(withLogMessage))))),
});
