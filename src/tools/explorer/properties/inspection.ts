import { applyFrame, copyImage, type LogImage, type NodeId } from "../../../model/index.ts";
import type { Inspection } from "../../checkers/index.ts";
import { noSuchProcess } from "../../checkers/properties/property.ts";
import type { NodeImage } from "../states/node-image.ts";

export const inspectNode = (image: NodeImage): Inspection => {
  const images: NodeImage[] = [];
  images[image.node] = image;
  return inspect(images);
};

const stateAt = ({ life, volatile }: NodeImage, path: string): unknown =>
  life !== "up"
    ? undefined
    : (volatile as { readonly states: readonly (readonly [string, unknown])[] }).states.find(
        ([at]) => at === path,
      )?.[1];

/** A record as the node reads it: the latest write wins, even if it is not durable yet. */
const recordAt = ({ durable, frames }: NodeImage, path: string, name: string): unknown => {
  for (const frame of frames.toReversed()) {
    const write = frame.findLast((each) => each.path === path && each.kind === "set" && each.name === name);
    if (write?.kind === "set") return write.value;
  }
  return durable.get(path)?.records.get(name);
};

/** A log as the node reads it: the durable entries with the unsynced writes applied. */
const logAt = ({ durable, frames }: NodeImage, path: string, name: string): LogImage | undefined => {
  const module = durable.get(path);
  const writes = frames.flatMap((frame) => frame.filter((write) => write.path === path));
  if (writes.length === 0) return module?.logs.get(name);
  const seen = copyImage(module === undefined ? new Map() : new Map([[path, module]]));
  applyFrame(seen, writes);
  return seen.get(path)?.logs.get(name);
};

const imageOf = (images: readonly NodeImage[], node: NodeId): NodeImage => images[node] ?? noSuchProcess(node);

export const inspect = (images: readonly NodeImage[]): Inspection => ({
  state: (node, path) => stateAt(imageOf(images, node), path),
  record: (node, path, name) => recordAt(imageOf(images, node), path, name),
  log: (node, path, name) => logAt(imageOf(images, node), path, name),
  event: 0,
  at: 0,
});
