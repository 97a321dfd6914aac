import { type Bound, type Links, network, stack } from "../../../model/index.ts";
import { fifoLink } from "./fifo-link.ts";

/** FIFO links on a reliable network, or the bare network, to show why a protocol needs the order. */
export const orderedNetwork = <M>(isFifo = true): Bound<Links<M>> =>
  isFifo ? stack(fifoLink<M>(), { perfect: network() }) : network();
