// The builds that the system can run. Each host imports its own instance.
import { fileURLToPath } from "node:url";
import type * as Client from "../../../src/entries/client.ts";
import type * as Machines from "../../../src/entries/machines.ts";
import type * as Node from "../../../src/entries/node.ts";

type ReplicaOptions = Pick<Node.ReplicaServerOptions, "configuration" | "storage" | "onFailure"> & {
  readonly storage: object;
};

export interface Build {
  /** The path of the command. */
  readonly command: string;
  /** Whether a replica repairs a damaged disk. Otherwise it may stop. */
  readonly repairs: boolean;
  /** Whether it has an HTTP/2 server that can run under the simulator, and so a planned stop. */
  readonly hasGrpc: boolean;
  connect(options: Client.ConnectOptions): Promise<Client.KeyValueClient>;
  serve(options: ReplicaOptions): Promise<Pick<Node.ReplicaServer, "close">>;
}

/** Where the tests unpack release 0.3.0. */
export const releasedFolder: string = fileURLToPath(
  new URL("../../../node_modules/.cache/quorate-0.3.0", import.meta.url),
);

const load = <Exports>(specifier: string): Promise<Exports> => import(specifier);

const current: Build = {
  command: fileURLToPath(new URL("../../../dist/cli/main.js", import.meta.url)),
  repairs: true,
  hasGrpc: true,
  connect: async (options) => (await load<typeof Client>("quorate/client")).connect(options),
  async serve({ configuration, ...options }) {
    const { keyValueMachine, replicatedService } = await load<typeof Machines>("quorate/machines");
    const { serve } = await load<typeof Node>("quorate/node");
    return serve(replicatedService(keyValueMachine()), { ...options, config: configuration });
  },
};

/** The archive has no entry `quorate/node`, so this takes what `quorate serve` calls from its chunks. */
const released: Build = {
  command: `${releasedFolder}/dist/cli/main.js`,
  repairs: false,
  hasGrpc: false,
  connect: async (options) => (await load<typeof Client>(`${releasedFolder}/dist/client.js`)).connect(options),
  async serve(options) {
    const chunks = `${releasedFolder}/dist/chunks`;
    const { t: server } = await load<{ t: typeof Node.ReplicaServer }>(`${chunks}/replica-server.js`);
    const { t: loadService } = await load<{ t(of: object): Promise<Node.ServedService> }>(`${chunks}/load-machine.js`);
    const { n: eventText } = await load<{ n: typeof Node.eventText }>(`${chunks}/event-text2.js`);
    const onEvent: Node.ReplicaServerOptions["onEvent"] = (event) => console.error(eventText(event) ?? "");
    return server.start({ ...options, service: await loadService(options.configuration), onEvent });
  },
};

export const builds = { current, released } as const;

export type BuildName = keyof typeof builds;
