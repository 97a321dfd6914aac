import { broadcastStarter } from "../../reliable/exercise/broadcasting.ts";

export const task: string = `A process delivers a question and broadcasts a reply. The reply may overtake the
question on its way to a third process, which must still deliver the question
first. In general, m1 potentially caused m2 if the sender of m2 had broadcast or
delivered m1 before the request to broadcast m2, or if a chain of such steps
leads from m1 to m2.

The broadcast must also be reliable: either every correct process delivers a
message, or none does. Any number of processes may crash, and a message in
transit may be lost if its sender crashes. You can copy your solution of the
exercise \`reliable-broadcast\` into the file, as a lower module of the stack.

Export a stack as \`protocol\`. Every process runs it.

- Request \`broadcast(message)\`: send a text to all processes, including this
  one. No two requests of a run have the same text. The next request may come
  before the process has delivered its previous message.
- Indication \`deliver(origin, message)\`: \`origin\` is the process that broadcast
  the message, not the one that relayed it.`;

export const starter: string = broadcastStarter("causal-broadcast", "causalBroadcast");
