import { type AnyBound, stack } from "../../../model/index.ts";
import type { AnyProperty } from "../../../tools/checkers/index.ts";
import {
  type AnyScenario,
  choice,
  integer,
  numbered,
  type ParameterValues,
  type Setup,
  scenario,
} from "../../../tools/simulator/index.ts";
import {
  authenticatedDataRegister,
  type ByzantineRegisterOptions,
  maskingQuorumRegister,
} from "./byzantine-registers.ts";
import { registerLabels } from "./labels.setup.ts";
import { operationTermination, regularValidity, safeValidity } from "./properties.ts";
import { maskingQuorums, type Quorums } from "./quorums.ts";
import { callToAll } from "./register-calls.ts";
import { oneWriter } from "./register-workload.setup.ts";

type Bug = Pick<ByzantineRegisterOptions, "bug">;

const model = { network: "reliable", nodes: "byzantine", timing: "asynchronous" } as const;
const clients = ["writer", "reader"];
const writer = 0;
const forged = { ts: 99, value: "forged" };

const size = {
  n: integer("processes; the first writes, the second reads, the others may lie", 5, 3, 13),
  f: integer("traitors that it must bear", 1, 0, 3),
  extraTraitors: integer("traitors beyond f", 0, 0, 3),
  writes: integer("writes", 2, 0, 20),
  reads: integer("reads", 3, 1, 20),
};

/** Traitors may answer each read with one of `lies`, write it, and acknowledge writes that they never stored. */
const lyingReplicas = (
  { n, f, extraTraitors, writes, reads }: ParameterValues<typeof size>,
  one: AnyBound,
  lies: readonly unknown[],
): Omit<Setup, "properties"> => {
  const answers = (channel: string, calls: number, answer: unknown): NonNullable<Setup["vocabulary"]> =>
    Array.from({ length: calls }, (_, at) => ({ channel, body: { call: { incarnation: 0, number: at + 1 }, answer } }));
  const nodes = Array.from({ length: n }, (_, node) => node);
  return {
    processes: nodes.map((node) => ({ name: clients[node] ?? numbered(node).name, stack: one })),
    workload: oneWriter({ n: clients.length, writes, reads }),
    f: f + extraTraitors,
    roundOf: null,
    // Only traitors with the behaviour `arbitrary` send whole entries of the vocabulary, so only they are likely to
    // tell the same lie.
    faults: {
      partitions: 3,
      candidates: nodes.slice(clients.length),
      ...(f > 0 && extraTraitors > 0 ? { behaviours: ["arbitrary"] } : {}),
    },
    windowMs: 120,
    patienceMs: 20_000,
    vocabulary: [
      ...lies.flatMap((lie) => answers("consult.links", reads, lie)),
      ...answers("impose.links", writes, "ack"),
      { channel: "impose.broadcast.links", body: { call: { incarnation: 0, number: 1 }, question: lies[0] } },
    ],
  };
};

const termination = (id: string): AnyProperty => ({ ...operationTermination(id), name: "Termination" });
const regular: AnyProperty = { ...regularValidity("BONRR2"), name: "Regular validity" };

export const maskingRegisterScenario: AnyScenario = scenario({
  id: "registers/byzantine-masking",
  title: "Byzantine safe register: outvote the liars",
  about:
    "A liar can invent a value with a high timestamp, so the reader believes only what f + 1 processes report. Quorums must overlap in 2f + 1 processes, which takes n > 4f. A read during a write may find no such value: the register is safe, not regular.",
  model,
  labels: registerLabels,
  parameters: { ...size, claim: choice("what the register is claimed to be", ["safe", "regular"]) },
  setup: (parameters, _model, { bug }: Bug) => {
    const { f, claim } = parameters;
    const { isRead, isWrite } = maskingQuorums(f);
    const one = stack(maskingQuorumRegister<string>({ writer, f, bug }), {
      consult: callToAll(isRead),
      impose: callToAll(isWrite),
    });
    return {
      ...lyingReplicas(parameters, one, [forged, { ts: 0, value: null }]),
      properties: [termination("BONSR1"), claim === "safe" ? safeValidity("BONSR2") : regular],
    };
  },
  counterexamples: [
    {
      change: "f + 1 traitors tell the same lie",
      parameters: { extraTraitors: 1, writes: 0, reads: 1 },
      violates: "BONSR2",
    },
    { change: "n = 4f: a quorum needs the silent traitor", parameters: { n: 4 }, violates: "BONSR1" },
    {
      change: "the register is expected to be regular: during a write no value has f + 1 reports",
      parameters: { claim: "regular", writes: 20, reads: 20 },
      violates: "BONRR2",
    },
  ],
});

export const signedRegisterScenario: AnyScenario = scenario({
  id: "registers/byzantine-signed",
  title: "Byzantine regular register: the writer signs its values",
  about:
    "The writer signs each value with its timestamp, so a liar can only return an old one. One correct process in the overlap of two quorums is enough, which takes n > 3f.",
  model,
  labels: registerLabels,
  parameters: { ...size, n: { ...size.n, default: 4 } },
  setup: (parameters, _model, { bug }: Bug) => {
    const isQuorum: Quorums["isRead"] = (members, all) => members.length > (all.length + parameters.f) / 2;
    const one = stack(authenticatedDataRegister<string>({ writer, bug }), {
      consult: callToAll(isQuorum),
      impose: callToAll(isQuorum),
    });
    const signedBy = (signer: number): unknown => ({ signer, body: forged });
    return {
      ...lyingReplicas(parameters, one, [signedBy(writer), signedBy(parameters.n - 1), null]),
      properties: [termination("BONRR1"), regular],
    };
  },
  counterexamples: [
    { change: "n = 3f: a quorum needs the silent traitor", parameters: { n: 3 }, violates: "BONRR1" },
    {
      change: "quorums are majorities, which may share only a traitor: it hides the write",
      parameters: { n: 3, f: 0, extraTraitors: 1, writes: 1, reads: 2 },
      violates: "BONRR2",
    },
  ],
});
