import type { Call, Draw, Script } from "../../simulate/index.ts";
import type { Consistency } from "../service-messages.ts";

/** What a client asks of a service. */
export type ServiceCall<Command, Query> =
  | { readonly kind: "execute"; readonly command: Command }
  | { readonly kind: "query"; readonly query: Query; readonly consistency?: Consistency };

/** Makes the calls of a client: `client` and `call` count from 1. */
export type CallMaker<Command, Query> = (draw: Draw, client: number, call: number) => ServiceCall<Command, Query>;

/** What ends a call: of a client that makes calls ahead the end of any of them, and nothing while it may make more. */
const untilOf = ({ kind }: ServiceCall<unknown, unknown>, at: number, ahead: number): Pick<Call, "until"> => {
  if (at < ahead) return {};
  const ownEnd = kind === "execute" ? "outcome" : "result";
  return { until: ahead === 0 ? [ownEnd] : ["outcome", "result"] };
};

const callOf = (made: ServiceCall<unknown, unknown>, call: number, afterMs: number): Call => {
  const { kind } = made;
  const args = kind === "execute" ? [call, made.command] : [call, made.query, made.consistency ?? "linearizable"];
  return { request: kind, args, afterMs };
};

/** How much clients do. */
interface Clients {
  readonly replicas: number;
  readonly clients: number;
  readonly calls: number;
  readonly pauseMs: number;
  /**
   * How many calls a client makes at most before it waits for the end of one. It then has one more than this pending at a
   * time. With 0 it waits for each call.
   */
  readonly aheadMax: number;
}

/** So many clients, behind so many replicas, each with so many calls. */
export const clientsOf =
  ({ replicas, clients, calls, pauseMs, aheadMax }: Clients, make: CallMaker<unknown, unknown>) =>
  (draw: Draw): readonly Script[] =>
    Array.from({ length: clients }, (_, client) => {
      const ahead = aheadMax > 0 && aheadMax < calls ? draw.between("calls ahead", 0, aheadMax) : aheadMax;
      return {
        node: replicas + client,
        calls: [
          ...Array.from({ length: calls }, (_one, at) => {
            const made = make(draw, client + 1, at + 1);
            return { ...callOf(made, at + 1, draw.pause("pause", pauseMs)), ...untilOf(made, at, ahead) };
          }),
          { request: "leave", args: [] },
        ],
      };
    });
