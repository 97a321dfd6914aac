import type { Narration } from "../../trace/view/narration.ts";
import { layOut } from "./lay-out.ts";
import type { PerformedRun } from "./perform-run.ts";

const excerptIn = (run: PerformedRun): Pick<Narration, "excerpt"> => {
  if (run.excerpt === undefined) return {};
  const { messages, points, omitted } = layOut(run);
  // The page draws these as bands.
  const faults = run.trace.events.filter(({ kind }) => kind === "fault" || kind === "pause").map(({ id }) => id);
  const events = new Set([...messages.send, ...messages.end, ...points.event, ...faults]);
  return omitted === "" ? {} : { excerpt: { events, omitted } };
};

/** Adds the captions of an example to its trace, so that exports show what the page shows. */
export const narrated = (run: PerformedRun, title: string): PerformedRun => ({
  ...run,
  trace: { ...run.trace, narration: { title, captions: run.captions ?? [], ...excerptIn(run) } },
});
