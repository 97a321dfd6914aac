import { channel, network, stack } from "../../../../model/index.ts";
import {
  type AnyScenario,
  type Call,
  choice,
  type Draw,
  integer,
  type Process,
  scenario,
} from "../../../../tools/simulator/index.ts";
import { operationTermination } from "../../registers/properties.ts";
import { convergenceLabels } from "../labels.setup.ts";
import { sessionProperty } from "./session.properties.ts";
import { sessionStories } from "./session.story.ts";
import {
  type SessionGuarantee,
  type SessionOptions,
  type SessionReply,
  type SessionRequest,
  sessionClient,
  sessionServer,
} from "./session-guarantees.ts";

const all: readonly SessionGuarantee[] = [
  "read-your-writes",
  "monotonic-reads",
  "monotonic-writes",
  "writes-follow-reads",
];

const enforcedBy = (enforce: string, own: SessionGuarantee): readonly SessionGuarantee[] =>
  all.filter((one) => enforce === "all" || enforce === (one === own ? "this" : "others"));

const serversAndClients = (
  servers: number,
  clients: number,
  guarantees: readonly SessionGuarantee[],
  options: SessionOptions,
): readonly Process[] => {
  const { caller, callee } = channel<SessionRequest<string>, SessionReply<string>>("session");
  const server = stack(sessionServer<string>(options), { clients: callee, peers: network() });
  const client = stack(sessionClient<string>(guarantees, options), { servers: caller });
  const knows = Array.from({ length: servers }, (_, node) => node);
  return [
    ...knows.map((node) => ({ name: `s${node}`, stack: server, knows })),
    ...Array.from({ length: clients }, (_, at) => ({ name: `c${at + 1}`, stack: client })),
  ];
};

const atAnyServer = (draw: Draw, servers: number, value: string): Call => {
  const args = [draw.below("server", servers), draw.chance("other key", 0.25) ? "y" : "x"];
  const afterMs = draw.pause("pause", 10);
  return draw.chance("writes", 0.45)
    ? { request: "write", args: [...args, value], afterMs, until: ["writeReturn"] }
    : { request: "read", args, afterMs, until: ["readReturn"] };
};

const sessionScenario = (guarantee: SessionGuarantee, title: string, rule: string): AnyScenario => {
  const violates = sessionProperty(guarantee).id;
  return scenario({
    id: `convergence/${guarantee}`,
    title,
    about: `Servers propagate writes lazily, and clients move between them. ${rule} The price is availability: the server may have to wait for one that is down.`,
    model: { network: "reliable", nodes: "crash-stop", timing: "asynchronous" },
    labels: convergenceLabels,
    parameters: {
      enforce: choice("guarantees that clients ask for; with all, all are checked", ["this", "none", "others", "all"]),
      servers: integer("servers", 2, 1, 5),
      clients: integer("clients", 2, 1, 5),
      operations: integer("operations of each client", 6, 1, 30),
    },
    setup: ({ enforce, servers, clients, operations }, _model, options: SessionOptions) => ({
      processes: serversAndClients(servers, clients, enforcedBy(enforce, guarantee), options),
      workload: (draw) =>
        Array.from({ length: clients }, (_, client) => ({
          node: servers + client,
          calls: Array.from({ length: operations }, (_one, at) =>
            atAnyServer(draw, servers, `v${client + 1}.${at + 1}`),
          ),
        })),
      properties: [
        ...(enforce === "all" ? all : [guarantee]).map((one) => sessionProperty(one)),
        { ...operationTermination("SG1"), name: "Termination" },
      ],
      windowMs: 300,
      patienceMs: 60_000,
    }),
    tellingRun: sessionStories[guarantee],
    counterexamples: [
      {
        change: "the client asks for no guarantee, and moves to a server that lags",
        parameters: { enforce: "none" },
        violates,
      },
      { change: "the other three guarantees don't imply this one", parameters: { enforce: "others" }, violates },
    ],
  });
};

/** One scenario for each session guarantee. */
export const sessionScenarios: readonly AnyScenario[] = [
  sessionScenario(
    "read-your-writes",
    "Read your writes: a client sees its own changes at every server",
    "A server answers a read once it has the client's writes.",
  ),
  sessionScenario(
    "monotonic-reads",
    "Monotonic reads: a client never goes back in time",
    "A server answers a read once it has the writes that the client has read.",
  ),
  sessionScenario(
    "monotonic-writes",
    "Monotonic writes: a client's writes keep their order",
    "A server accepts a write once it has the client's earlier writes.",
  ),
  sessionScenario(
    "writes-follow-reads",
    "Writes follow reads: no reply without its question",
    "A server accepts a write once it has the writes that the client has read.",
  ),
];
