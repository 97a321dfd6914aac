import type { Trace } from "../../../model/index.ts";
import { viewOf } from "../../trace/index.ts";
import { localEventsOf } from "../../trace/scene/local-events.ts";
import { transmissionsOf } from "../../trace/scene/transmissions.ts";
import type { NarratedTrace, Narration } from "../../trace/view/narration.ts";
import { type Excerpt, excerptOf } from "./excerpt.ts";

const excerptIn = (trace: Trace, excerpt: Excerpt): Pick<Narration, "excerpt"> => {
  const view = viewOf(trace);
  const all = { arrows: transmissionsOf(view), locals: localEventsOf(view, true) };
  const { arrows, locals, omitted = "" } = excerptOf(view, all, excerpt);
  // Keep faults and pauses too, because the page draws them as bands.
  const faults = trace.events.filter(({ kind }) => kind === "fault" || kind === "pause");
  const shown = [...arrows.flatMap(({ send, end = send }) => [send, end]), ...locals, ...faults];
  return omitted === "" ? {} : { excerpt: { events: new Set(shown.map(({ id }) => id)), omitted } };
};

/** Adds the captions of an example to its trace, so that the terminal and the exports show what the page shows. */
export const narrated = (
  trace: Trace,
  title: string,
  { captions = [], excerpt }: { readonly captions?: Narration["captions"]; readonly excerpt?: Excerpt },
): NarratedTrace => ({ ...trace, narration: { title, captions, ...(excerpt && excerptIn(trace, excerpt)) } });
