import type { Consistency } from "../../../service/replication/service-messages.ts";
import type { Call, Draw, Script } from "../../../tools/simulator/index.ts";

/** A client's call: a command or a query. */
export type ServiceCall<Command, Query> =
  | { readonly kind: "execute"; readonly command: Command }
  | { readonly kind: "query"; readonly query: Query; readonly consistency?: Consistency };

/** Generates a call of a client. `client` and `call` count from 1. */
export type CallMaker<Command, Query> = (draw: Draw, client: number, call: number) => ServiceCall<Command, Query>;

/**
 * Says what a client waits for before it makes its next call. If `ahead` is 0, it waits until this call has ended.
 * Otherwise it makes the first `ahead` calls without waiting, and after each later call waits until any call ends.
 */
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

/** The size and pace of a workload. */
interface Clients {
  readonly replicas: number;
  readonly clients: number;
  readonly calls: number;
  readonly pauseMs: number;
  /** How many earlier calls may still be pending when a client starts a new one. With 0 it makes one call at a time. */
  readonly aheadMax: number;
}

/** The scripts of all clients. Their process ids follow those of the replicas. */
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
