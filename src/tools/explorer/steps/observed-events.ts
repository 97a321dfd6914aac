import type { Observed } from "../properties/monitor.ts";
import type { Effect, NodeEvent, NodeImage } from "../states/node-image.ts";
import type { StepOptions } from "./node-step.ts";

/** The events of a step that properties can observe. */
export const observedIn = (
  event: NodeEvent,
  image: NodeImage,
  after: Pick<NodeImage, "incarnation">,
  effects: readonly Effect[],
  options: StepOptions,
  observes: (path: string) => boolean,
): readonly Observed[] => {
  const { node } = image;
  const isEnd = event.kind === "crash" || event.kind === "leave";
  const { incarnation } = isEnd ? image : after;
  const seen: Observed[] = [];
  const see = (kind: Observed["kind"], path: string, name: string, args: readonly unknown[]): void => {
    seen.push({ kind, node, incarnation, path, name, args });
  };
  if (isEnd) see("crash", "", "", []);
  else if (event.kind === "boot" || event.kind === "join") see("boot", "", "", []);
  else if (event.kind === "recover") see("recover", "", "", []);
  else if (event.kind === "call" && observes("")) {
    const { script, next } = image.clients[event.client]!;
    const { request, args } = options.scripts[script]!.calls[next]!;
    see("request", "", request, args);
  }
  for (const happening of effects) {
    const { kind } = happening;
    if (kind === "answer" && observes("")) see("indication", "", happening.name, happening.args);
    else if ((kind === "request" || kind === "indication") && observes(happening.path))
      see(kind, happening.path, happening.name, happening.args);
  }
  return seen;
};
