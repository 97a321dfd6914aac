// The built package. Each host imports its own instance.
import { fileURLToPath } from "node:url";
import type * as Client from "../../../src/entries/client.ts";
import type * as Machines from "../../../src/entries/machines.ts";
import type * as Node from "../../../src/entries/node.ts";

/** The path of the command. */
export const command: string = fileURLToPath(new URL("../../../dist/cli/main.js", import.meta.url));

const load = <Exports>(specifier: string): Promise<Exports> => import(specifier);

export const connect = async (options: Client.ConnectOptions): Promise<Client.KeyValueClient> =>
  (await load<typeof Client>("quorate/client")).connect(options);

export const serveStore = async (options: Node.ServeOptions): Promise<Node.ReplicaServer> => {
  const { keyValueMachine, replicatedService } = await load<typeof Machines>("quorate/machines");
  const { serve } = await load<typeof Node>("quorate/node");
  return serve(replicatedService(keyValueMachine()), options);
};
