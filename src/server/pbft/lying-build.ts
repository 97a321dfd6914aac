import type { Outcome, ReplicaMessage, ReplicaService, Reply } from "../../consensus/pbft/index.ts";
import { inventedCertificates, lyingLinks, twoBatches } from "../../consensus/pbft/lying-links.ts";
import { type Bound, type Links, type Module, stack } from "../../model/index.ts";
import type { KeyValueResult } from "../../store/index.ts";
import { bytesOfResult, type End, resultIn } from "../../wire/pbft/operation.ts";
import { digestOf } from "../../wire/pbft/request-proof.ts";

type Replica = ReplicaService<Uint8Array, Uint8Array>;

/** A replica that was changed for tests. */
export interface PbftBuild {
  /** Batches between two checkpoints; the same at all replicas. */
  readonly checkpointEvery?: number;
  /** Stands between the replica and the links to the others. */
  readonly peers?: (links: Bound<Links<ReplicaMessage<Uint8Array>>>) => Bound<Links<ReplicaMessage<Uint8Array>>>;
  /** Stands between the replica and its clients. */
  readonly replica?: (replica: Bound<Replica>) => Bound<Replica>;
}

/** Says that every key is missing, and that each write got a later revision. */
const lieOf = (end: End): End => {
  if (end.kind !== "answer") return end;
  const answer = end.answer as KeyValueResult;
  const revision = answer.revision + 1_000;
  if (answer.kind !== "done" || !("entries" in answer.response)) return { ...end, answer: { ...answer, revision } };
  return { ...end, answer: { ...answer, revision, response: { ...answer.response, entries: [], count: 0 } } };
};

const lieAbout = (outcome: Outcome<Uint8Array>): Outcome<Uint8Array> => {
  if (outcome.kind !== "result") return outcome;
  const { sequence, commands, queries } = resultIn(outcome.result);
  const result = bytesOfResult({ sequence, commands: commands.map(lieOf), queries: queries.map(lieOf) });
  return { kind: "result", result };
};

const lyingToClients = (
  welcomeAt: number | null,
): Module<{
  provides: Replica;
  uses: { replica: Replica };
  state: Record<never, never>;
}> => ({
  name: "desk of a liar",
  source: "Lamport, Shostak and Pease 1982: a traitor may say anything in its own name",
  marks: ["a wrong answer"],
  init: () => ({}),
  upon: {
    request: {
      greet: (_s, io, connection, hello) => io.replica.greet(connection, hello),
      request: (_s, io, request) => io.replica.request(request),
      askStatus: (_s, io) => io.replica.askStatus(),
    },
    replica: {
      welcome: (_s, io, connection, client, sequence) => io.up.welcome(connection, client, welcomeAt ?? sequence),
      reply(_s, io, { body }) {
        io.mark("a wrong answer");
        io.up.reply(io.sign<Reply<Uint8Array>>({ ...body, outcome: lieAbout(body.outcome) }));
      },
      status: (_s, io, status, application) => io.up.status(status, application),
    },
  },
});

/**
 * A replica that lies, with its real keys: as the primary it sends the others different batches, in a view change it invents
 * certificates, and clients get wrong answers. For tests only.
 */
export const lyingBuild: PbftBuild = {
  peers(links) {
    const equivocate = twoBatches(digestOf);
    const invent = inventedCertificates(digestOf);
    return stack(
      lyingLinks<ReplicaMessage<never>>((message, sign, to) => invent(equivocate(message, sign, to), sign, to)),
      { links: links as never },
    ) as never;
  },
  replica: (replica) => stack(lyingToClients(2 ** 50), { replica }),
};

/** A replica that lies to clients only: those of f + 1 such replicas believe it. */
export const wrongAnswersBuild: PbftBuild = { replica: (replica) => stack(lyingToClients(null), { replica }) };
