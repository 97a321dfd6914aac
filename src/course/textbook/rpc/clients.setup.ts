import type { AnyBound, NodeId } from "../../../model/index.ts";
import type { Draw, Process, Script } from "../../../tools/simulator/index.ts";

/** The server in every RPC scenario: process 0. */
export const server: NodeId = 0;

/** The server and the given number of clients. */
export const serverAndClients = (clients: number, serverStack: AnyBound, clientStack: AnyBound): readonly Process[] => [
  { name: "server", stack: serverStack },
  ...Array.from({ length: clients }, (_, at) => ({ name: `client ${at + 1}`, stack: clientStack })),
];

/**
 * Every client makes the given number of calls, one after the other. `make` returns the method and the arguments after
 * the call number.
 */
export const everyClientCalls =
  (
    clients: number,
    calls: number,
    make: (client: number, call: number, draw: Draw) => readonly [string, ...unknown[]],
  ) =>
  (draw: Draw): readonly Script[] =>
    Array.from({ length: clients }, (_, client) => ({
      node: client + 1,
      resumes: true,
      calls: Array.from({ length: calls }, (_, call) => {
        const [request, ...args] = make(client + 1, call + 1, draw);
        return { request, args: [call + 1, ...args], afterMs: draw.pause("pause", 40), until: [request, "failed"] };
      }),
    }));

/**
 * Every client makes calls in two threads, so it may have two pending calls. The numbers within a thread are
 * consecutive.
 */
export const everyClientCallsTwice =
  (clients: number, calls: number, make: () => readonly [string, ...unknown[]]) =>
  (draw: Draw): readonly Script[] =>
    [0, calls].flatMap((before) =>
      everyClientCalls(
        clients,
        calls,
        make,
      )(draw).map((script) => ({
        ...script,
        calls: script.calls.map((call) => ({
          ...call,
          args: [before + (call.args[0] as number), ...call.args.slice(1)],
        })),
      })),
    );
