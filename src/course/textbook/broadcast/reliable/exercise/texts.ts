import { broadcastStarter } from "./broadcasting.ts";

export const task: string = `A process broadcasts a message, and may crash while it sends the copies. Make
sure that either every correct process delivers the message, or none does. Any
number of processes may crash, and there is no failure detector.

Export a stack as \`protocol\`. Every process runs it.

- Request \`broadcast(message)\`: send a text to all processes, including this
  one. No two requests of a run have the same text.
- Indication \`deliver(origin, message)\`: \`origin\` is the process that broadcast
  the message, not the one that relayed it.

A message in transit may be lost if its sender crashes.`;

export const starter: string = broadcastStarter("reliable-broadcast", "reliableBroadcast");
