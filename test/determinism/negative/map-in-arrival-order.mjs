// This Map outlives a run, so the values sent depend on which runs came before.
import { chatter } from "./chatter.mjs";

const met = new Map();
export const scenario = chatter("negative/map-in-arrival-order", (io, s) => {
  met.set(`${io.self}/${s.seen}/${met.size}`, met.size);
  return [...met.keys()].length;
});
